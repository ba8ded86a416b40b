<script setup lang="ts">
import { computed } from 'vue';
import type { Remark } from '../../../shared/cluster/remarks';
import { splitCauseRemark } from '../../../shared/predict/splitCause';
import { SYSTEMS } from '../../../shared/systems';
import { plural } from '../../basics/format';
import { useImprovementStore } from '../../state/subject/improvementStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import RemarkLine from './RemarkLine.vue';

/** This component offers a required restart, or else shows the remarks on the settings. */
const enlarged = defineModel<boolean>('enlarged', { required: true });
const tuning = useTuningStore();
const improvements = useImprovementStore();

const DURABILITIES = { fsync: 'fsync', os: 'OS writes', memory: 'no disk' };

const onSettings = computed(() => {
  const { splitCauses } = improvements;
  const cause = splitCauses && splitCauseRemark(tuning.settings, splitCauses, tuning.roundTripMs);
  const at = (level: Remark['level']) => tuning.remarks.filter((remark) => remark.level === level);
  return [...at('warning'), ...at('note'), cause].filter((remark) => remark !== null);
});

const remarks = computed((): readonly Remark[] =>
  tuning.waitingFor === null || tuning.isStarting
    ? onSettings.value
    : [
        {
          level: 'note',
          brief: 'Your change applies later.',
          text: `Your change applies when ${tuning.waitingFor}.`,
        },
      ],
);

const restartLabel = computed(() => {
  const { system, settings } = tuning;
  if (system !== undefined) return `Start ${plural(settings.nodes, 'member')} of ${SYSTEMS[system].name}`;
  const durability =
    settings.durability === tuning.running?.durability ? '' : ` with ${DURABILITIES[settings.durability]}`;
  return `Start ${plural(settings.nodes, 'new node')}${durability}`;
});
</script>

<template>
  <div v-if="tuning.needsRestart" class="foot restart flex-row">
    <button type="button" class="button small-button apply" @click="tuning.restart()">
      {{ restartLabel }}
    </button>
    <button type="button" class="button small-button quiet" @click="tuning.keep()">Cancel</button>
  </div>
  <RemarkLine
    v-else
    v-model:enlarged="enlarged"
    class="foot"
    :class="{ line: !enlarged }"
    :remarks="remarks"
  />
</template>

<style scoped>
/* The line keeps its room, because a remark can come and go with the machine's load. */
.line {
  height: 18px;
  overflow: hidden auto;
}

.restart {
  flex: none;
  gap: 6px;
}

.restart .button {
  height: 18px;
}

.restart .apply {
  flex: 1;
  border-color: currentcolor;
  color: var(--warn);
}
</style>
