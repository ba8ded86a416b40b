<script setup lang="ts">
import { Info, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import type { Remark } from '../../../shared/cluster/remarks';
import { SYSTEMS } from '../../../shared/systems';
import { plural } from '../../basics/format';
import { useTuningStore } from '../../state/tuning/tuningStore';

/** This component offers a required restart, or else shows the most severe remark, or all if enlarged. */
const enlarged = defineModel<boolean>('enlarged', { required: true });
const tuning = useTuningStore();

const DURABILITIES = { fsync: 'fsync', os: 'OS writes', memory: 'no disk' };
const ICONS = { warning: TriangleAlert, note: Info };

const remarks = computed((): readonly Remark[] =>
  tuning.waitingFor === null || tuning.isStarting
    ? tuning.remarks
    : [{ level: 'note', text: `Your change applies when ${tuning.waitingFor}.` }],
);
const othersLabel = computed(() => `+${plural(remarks.value.length - 1, 'remark')}: show all`);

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
  <div
    v-else
    class="foot"
    :class="{ all: enlarged }"
    role="status"
    :tabindex="remarks.length > 0 ? 0 : undefined"
  >
    <p
      v-for="remark in enlarged ? remarks : remarks.slice(0, 1)"
      :key="remark.text"
      class="remark"
      :class="remark.level"
    >
      <component :is="ICONS[remark.level]" :size="14" aria-hidden="true" /><span>{{ remark.text }}</span>
    </p>
    <button
      v-if="!enlarged && remarks.length > 1"
      type="button"
      class="others"
      :aria-label="othersLabel"
      :title="othersLabel"
      @click="enlarged = true"
    >
      +{{ remarks.length - 1 }}
    </button>
  </div>
</template>

<style scoped>
/* Room for the longest remark is reserved, because a remark can come and go with the machine's load. */
.foot {
  position: relative;
  flex: none;
  height: 3lh;
  margin: calc(-1 * var(--row-gap)) 0 3px;
  overflow: hidden auto;
  font-size: var(--size-small);
  line-height: 16px;
}

@media (width < 1420px) {
  .foot {
    height: 4lh;
  }
}

.all {
  height: auto;
}

.others {
  position: absolute;
  top: 1lh;
  width: 21px;
  height: 24px;
  outline-offset: -2px;
  color: var(--accent);
  font-weight: 560;
  text-align: left;
}

.restart {
  display: flex;
  align-items: center;
  gap: 6px;
  overflow: visible;
}

.restart .apply {
  flex: 1;
  border-color: currentcolor;
  color: var(--warn);
}

.remark {
  display: flex;
  gap: 7px;
}

.remark + .remark {
  margin-top: 3px;
}

.remark svg {
  margin-top: 1px;
}

.warning {
  color: var(--warn);
}

.note {
  color: var(--text-soft);
}
</style>
