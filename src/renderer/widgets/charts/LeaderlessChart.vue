<script setup lang="ts">
import { computed, ref } from 'vue';
import { histogram } from '../../../shared/basics/histogram';
import { lengthInWords } from '../../../shared/diagnosis/words';
import { spreadFigure } from '../../../shared/figures/downtimeFigure';
import { NO_SPREAD, spreadOf } from '../../../shared/results/spread';
import { count, percent, plural } from '../../basics/format';
import type { ElectionHistory } from '../../state/diagnosis/electionHistory';
import type { TableData } from '../../state/export/chartFile';
import { downtimeView, shareAt } from '../../state/measurement/downtime';
import ChartCard from './ChartCard.vue';
import { binRows } from './downtimeExport';
import DowntimePlot from './DowntimePlot.vue';

/** How long the elections of logs or of a watch took. */
const props = defineProps<{ title: string; history: ElectionHistory; empty: string }>();

const BINS = 20;
const SHORTEST_AXIS_MS = 20;

const hoverMs = ref<number | null>(null);
/** From 0: logs often have one or two elections, whose own range would be a hairline. */
const spread = computed(() => {
  const { gapsMs } = props.history;
  const bins = histogram([0, ...gapsMs, Math.max(SHORTEST_AXIS_MS, gapsMs.at(-1) ?? 0)], BINS);
  const counts = bins?.counts.map((n, i, { length }) => n - Number(i === 0) - Number(i === length - 1)) ?? [];
  return { ...spreadOf(gapsMs, gapsMs.length), bins: bins && { ...bins, counts } };
});
const view = computed(() => {
  const { bins } = spread.value;
  const maxMs = bins === null ? SHORTEST_AXIS_MS : bins.width * (bins.counts.length + 1);
  return { ...downtimeView(spread.value, NO_SPREAD, []), minMs: 0, maxMs };
});
const longest = computed(() => {
  const { gapsMs, lowerBounds } = props.history;
  const ms = gapsMs.at(-1);
  return ms === undefined ? null : `${lowerBounds > 0 ? '≥ ' : ''}${lengthInWords(ms)}`;
});
const basis = computed(() => {
  const { gapsMs, lowerBounds, unknownGaps } = props.history;
  return [
    plural(gapsMs.length, 'election'),
    ...(lowerBounds > 0 ? [plural(lowerBounds, 'is a lower bound', 'are lower bounds')] : []),
    ...(unknownGaps > 0 ? [`${count(unknownGaps)} more of unknown length`] : []),
  ].join(' · ');
});

const table = (): TableData => ({ head: ['time', 'elections', 'cumulative'], rows: binRows(view.value) });
const points = () => ({ columns: ['time_ms'], rows: props.history.gapsMs.map((ms) => [ms]) });

function figure(): string {
  return spreadFigure({
    spread: spread.value,
    fromMs: view.value.minMs,
    toMs: view.value.maxMs,
    predictedMs: [],
    bandHalfWidth: null,
    words: { time: props.title.toLowerCase(), counted: 'election' },
    heading: { title: props.title, about: basis.value },
  });
}
</script>

<template>
  <ChartCard
    :title="title"
    about="Histogram and cumulative distribution of election durations."
    :label="longest === null ? empty : `${title}: ${basis}; the longest is ${longest}.`"
    :table="table"
    :figure="figure"
    :points="points"
    :file-name="title"
  >
    <template #reading>
      <span v-if="hoverMs !== null && longest !== null" class="hovered"
        >≤ {{ lengthInWords(hoverMs) }}: {{ history.lowerBounds > 0 ? 'at most' : '' }}
        {{ percent(shareAt(view.measured, hoverMs)) }}</span
      >
      <span v-else-if="longest !== null">longest <strong>{{ longest }}</strong></span>
    </template>
    <template #key>
      <ul v-if="longest !== null">
        <li class="basis">{{ basis }}</li>
        <li>cumulative % by time, ms</li>
      </ul>
    </template>
    <DowntimePlot v-if="longest !== null" v-model:hover-ms="hoverMs" :view="view" />
    <p v-else class="empty">{{ empty }}</p>
  </ChartCard>
</template>

<style scoped src="./measured.css"></style>

<style scoped>
.key .basis::before {
  width: 8px;
  height: 8px;
  border: 0;
  background: color-mix(in srgb, var(--accent) 34%, transparent);
}
</style>
