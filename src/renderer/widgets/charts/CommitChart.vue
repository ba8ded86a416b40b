<script setup lang="ts">
import { computed, ref } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { colourOf, faded, type Colours } from '../ui/colours';
import { count, duration, UNKNOWN } from '../../basics/format';
import { SYSTEMS } from '../../../shared/systems';
import { linesFigure } from '../../../shared/figures/linesFigure';
import { useLabStore } from '../../state/cluster/labStore';
import { SHOWN_MS } from '../../state/cluster/liveBuffers';
import type { ChartPoints, TableData } from '../../state/export/chartFile';
import SegmentedField from '../ui/SegmentedField.vue';
import { rangeOf } from './bucket';
import ChartCard from './ChartCard.vue';
import { COMMIT_MODES, commitLines, type CommitLine, type CommitMode } from './commitLines';
import { secondsAgo, TABLE_SECONDS, timePoints, valuesAt } from './timeReadings';
import { marksOf, timeCursor } from './timeMarks';
import type { TimePicture } from './timePlot';
import TimePlot from './TimePlot.vue';

const FROM_ZERO = { points: [{ x: 0, y: 0 }] };

/** Clients' commands: the commit index, the rate, and the latency. */
const lab = useLabStore();
const chosen = ref<CommitMode>('index');
/** Why commit indexes cannot be shown: null where they can. */
const blocked = computed(() => {
  const system = lab.cluster?.system;
  return system === undefined ? null : `${SYSTEMS[system].name} does not report its members’ commit indexes.`;
});
const modes = computed(() =>
  COMMIT_MODES.map((one) => ({ ...one, blocked: one.ofNodes ? blocked.value : null })),
);
const mode = computed({
  get: () =>
    modes.value.some((one) => one.value === chosen.value && one.blocked !== null) ? 'rate' : chosen.value,
  set: (value) => (chosen.value = value),
});
const about = computed(() => COMMIT_MODES.find(({ value }) => value === mode.value));

function linesAt(nowMs: number): readonly CommitLine[] {
  return commitLines(mode.value, lab.buffers, nowMs - SHOWN_MS, nowMs);
}

function picture(nowMs: number, c: Colours): Omit<TimePicture, 'marks' | 'cursor'> {
  const lines = linesAt(nowMs);
  const index = mode.value === 'index';
  const { low, high } = rangeOf(index ? lines : [...lines, FROM_ZERO]) ?? { low: 0, high: 1 };
  const pad = Math.max(index ? 1 : 0, (high - low) * 0.08);
  const min = index ? Math.max(0, low - pad) : 0;
  const max = Math.max(high + pad, min + (mode.value === 'latency' ? 0.1 : 1));
  return {
    lines: lines.map(({ node, dash, points }) => ({
      points,
      colour: node === null ? c.accent : colourOf(c, node),
      dash,
      fill: mode.value === 'rate' ? faded(c.accent, 0.12) : null,
      asidePx: 0,
    })),
    y: { min, max, whole: mode.value !== 'latency', tick },
    stepped: false,
  };
}

const hovered = computed(() => {
  const nowMs = lab.buffers.clock.at(performance.now());
  if (timeCursor.value === null || nowMs === null) return null;
  return valuesAt(lab.buffers.nodes, 'commit', nowMs + timeCursor.value * 1000, 2);
});
/** In figures, as it is now. */
const now = computed(() => {
  if (lab.cluster === null) return '';
  const { commitsPerSecond, commitLatencyMs } = lab.cluster;
  const latency =
    commitLatencyMs === null
      ? ''
      : ` · p50 ${duration(commitLatencyMs.p50)}, p99 ${duration(commitLatencyMs.p99)}`;
  return `${count(commitsPerSecond)}/s${latency}`;
});
const label = computed(() =>
  lab.cluster === null
    ? 'Committed: no cluster is running.'
    : `Committed: ${about.value?.label ?? ''} over the last minute; ${count(lab.cluster.commitsPerSecond)} commits per second now.`,
);
/** Latencies of a millisecond need their fractions; entries have none. */
function tick(value: number): string {
  if (mode.value === 'latency') return String(Number(value.toPrecision(3)));
  return Number.isInteger(value) ? count(value) : '';
}

function nowOnAxis(): number {
  return lab.buffers.clock.at(performance.now()) ?? 0;
}

function figure(): string {
  const nowMs = nowOnAxis();
  const label = about.value?.label ?? '';
  return linesFigure({
    heading: { title: 'Committed', about: `${label}, the last minute` },
    description: `${label} over the last minute.`,
    x: { label: 'seconds before now', min: -SHOWN_MS / 1000, max: 0, tick: String },
    y: { label, tick, whole: mode.value !== 'latency' },
    lines: linesAt(nowMs),
    stepped: mode.value === 'index',
    marks: marksOf(lab.events, nowMs, SHOWN_MS),
  });
}

function points(): ChartPoints {
  return timePoints(about.value?.column ?? '', linesAt(nowOnAxis()));
}

function table(): TableData {
  const nowMs = nowOnAxis();
  const nodes = [...lab.buffers.nodes];
  const words = (value: number | null) => (value === null ? UNKNOWN : count(value));
  return {
    head: ['time', ...nodes.map(([id]) => nodeLetter(id)), 'per second'],
    rows: TABLE_SECONDS.map((s) => [
      secondsAgo(s),
      ...nodes.map(([, series]) => words(series.commit.at(nowMs + s * 1000))),
      words(lab.buffers.commitsPerSecond.at(nowMs + s * 1000)),
    ]),
  };
}
</script>

<template>
  <ChartCard
    title="Committed"
    about="The commit index of each node and commits per second over the last minute, every five seconds."
    :label="label"
    :table="table"
    :figure="figure"
    :points="points"
    :file-name="`committed-${mode}`"
  >
    <template #tools>
      <SegmentedField v-model="mode" class="modes" label="Values to show" :options="modes" />
    </template>
    <template #key>
      <p v-if="lab.cluster !== null" class="now">{{ hovered ?? now }}</p>
    </template>
    <TimePlot :picture="picture" />
    <p v-if="lab.cluster === null" class="empty">Commits appear once a cluster is running.</p>
  </ChartCard>
</template>

<style scoped src="./measured.css"></style>

<style scoped>
.now {
  overflow: hidden;
  padding-bottom: 3px;
  color: var(--text-faint);
  font-size: 10.5px;
  text-overflow: ellipsis;
  white-space: nowrap;
}

.modes :deep(.segment) {
  height: 19px;
  padding: 0 6px;
  font-size: 10.5px;
}

@container chart (width < 240px) {
  .modes {
    order: 1;
  }
}
</style>
