<script setup lang="ts">
import { computed } from 'vue';
import type { Remark } from '../../../shared/cluster/remarks';
import { SYSTEMS } from '../../../shared/systems';
import { plural } from '../../basics/format';
import { useTuningStore } from '../../state/tuning/tuningStore';
import RemarkLine from './RemarkLine.vue';

/** This component offers a required restart, or else shows the remarks on the settings. */
const enlarged = defineModel<boolean>('enlarged', { required: true });
const tuning = useTuningStore();

const DURABILITIES = { fsync: 'fsync', os: 'OS writes', memory: 'no disk' };

const remarks = computed((): readonly Remark[] =>
  tuning.waitingFor === null || tuning.isStarting
    ? tuning.remarks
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
  <div v-if="tuning.needsRestart" class="foot restart">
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
  display: flex;
  flex: none;
  align-items: center;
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
