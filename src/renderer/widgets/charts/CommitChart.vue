<script setup lang="ts">
import { computed } from 'vue';
import type { Chart } from '../../../shared/figures/plot';
import { SYSTEMS } from '../../../shared/systems';
import { count, duration, threeDigits } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { SHOWN_MS } from '../../state/cluster/liveBuffers';
import { COMMIT_MODE_NAMES, useViewStore } from '../../state/view/viewStore';
import MenuChoices from '../ui/MenuChoices.vue';
import ChartCard from './ChartCard.vue';
import { COMMIT_MODES, commitLines } from './commitLines';
import { LAST_MINUTE, marksOf, timeData, timeFigure, valuesAt } from './timeFigure';
import { timeCursor } from './timePlot';
import TimePlot from './TimePlot.vue';

const lab = useLabStore();
const view = useViewStore();
/** Reason why commit indexes cannot be shown, or null if they can. */
const blocked = computed(() => {
  const system = lab.cluster?.system;
  return system === undefined ? null : `${SYSTEMS[system].name} does not report its members’ commit indexes.`;
});
const modes = computed(() =>
  COMMIT_MODE_NAMES.map((value) => ({
    value,
    name: COMMIT_MODES[value].label,
    blocked: COMMIT_MODES[value].ofNodes ? blocked.value : null,
  })),
);
const mode = computed({
  get: () => (COMMIT_MODES[view.commitMode].ofNodes && blocked.value !== null ? 'rate' : view.commitMode),
  set: (value) => (view.commitMode = value),
});

function chart(): Chart {
  const nowMs = lab.buffers.clock.at(performance.now()) ?? 0;
  const { label, column, leastSpan } = COMMIT_MODES[mode.value];
  const whole = mode.value !== 'latency';
  const y = { label, leastSpan, whole, tick: whole ? count : threeDigits, fromZero: mode.value !== 'index' };
  const lines = commitLines(mode.value, lab.buffers, nowMs - SHOWN_MS, nowMs);
  return {
    ...timeFigure(LAST_MINUTE, y, lines, marksOf(lab.following ? [] : lab.events, nowMs)),
    title: 'Committed',
    about: `${label}, the last minute`,
    description: `${label} over the last minute.`,
    isSampled: true,
    data: () => timeData(column, lines),
  };
}

const hovered = computed(() => {
  const nowMs = lab.buffers.clock.at(performance.now());
  if (timeCursor.value === null || nowMs === null) return null;
  return valuesAt(lab.buffers.nodes, 'commit', nowMs + timeCursor.value * 1000, 2);
});
const now = computed(() => {
  if (lab.cluster === null) return '';
  const { commitsPerSecond, commitLatencyMs } = lab.cluster;
  const latency =
    commitLatencyMs === null
      ? ''
      : ` · p50 ${duration(commitLatencyMs.p50)}, p99 ${duration(commitLatencyMs.p99)}`;
  return `${lab.following ? 'measured cluster: ' : ''}${count(commitsPerSecond)}/s${latency}`;
});
const label = computed(() =>
  lab.cluster === null
    ? 'Committed: no cluster is running.'
    : `Committed: ${COMMIT_MODES[mode.value].label} over the last minute; ${count(lab.cluster.commitsPerSecond)} commits per second now.`,
);
</script>

<template>
  <ChartCard
    title="Committed"
    :label="label"
    :chart="chart"
    :empty="lab.cluster === null ? 'Commits appear once a cluster is running.' : ''"
    :file-name="`committed-${mode}`"
  >
    <template #reading>{{ COMMIT_MODES[mode].label }}</template>
    <template #menu><MenuChoices v-model="mode" label="Values to show" :options="modes" /></template>
    <template #key>
      <p class="now">{{ hovered ?? now }}</p>
    </template>
    <TimePlot v-show="lab.cluster !== null" :plot="chart" />
  </ChartCard>
</template>

<style scoped>
.now {
  overflow: hidden;
  padding-bottom: 3px;
  color: var(--text-faint);
  font-size: 10.5px;
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>
