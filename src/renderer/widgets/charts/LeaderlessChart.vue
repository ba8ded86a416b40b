<script setup lang="ts">
import { computed, ref } from 'vue';
import { histogram, shareAt } from '../../../shared/basics/histogram';
import { edgeOf } from '../../../shared/figures/distributionData';
import { downtimeFigure } from '../../../shared/figures/downtimeFigure';
import { spreadOf } from '../../../shared/results/spread';
import { count, duration, percent, plural } from '../../basics/format';
import type { ElectionHistory } from '../../state/diagnosis/electionHistory';
import ChartCard from './ChartCard.vue';
import PlotCanvas from './PlotCanvas.vue';

const props = defineProps<{ title: string; history: ElectionHistory; empty: string }>();

const BINS = 20;
const SHORTEST_AXIS_MS = 20;

const hoverMs = ref<number | null>(null);
/** Distribution of election durations. Bins start at 0, since the range of just one or two elections is too narrow. */
const spread = computed(() => {
  const { gapsMs } = props.history;
  const bins = histogram([0, ...gapsMs, Math.max(SHORTEST_AXIS_MS, gapsMs.at(-1) ?? 0)], BINS);
  const counts = bins?.counts.map((n, i, { length }) => n - Number(i === 0) - Number(i === length - 1)) ?? [];
  return { ...spreadOf(gapsMs, gapsMs.length), bins: bins && { ...bins, counts } };
});
const longest = computed(() => {
  const { gapsMs, lowerBounds } = props.history;
  const ms = gapsMs.at(-1);
  return ms === undefined ? null : `${lowerBounds > 0 ? '≥ ' : ''}${duration(ms, 'rough')}`;
});
const basis = computed(() => {
  const { gapsMs, lowerBounds, unknownGaps } = props.history;
  return [
    plural(gapsMs.length, 'election'),
    ...(lowerBounds > 0 ? [plural(lowerBounds, 'is a lower bound', 'are lower bounds')] : []),
    ...(unknownGaps > 0 ? [`${count(unknownGaps)} more of unknown length`] : []),
  ].join(' · ');
});

function binAround(ms: number): number[] {
  const { bins } = spread.value;
  if (bins === null) return [];
  const bin = Math.floor((ms - bins.start) / bins.width);
  return [edgeOf(bins, bin), edgeOf(bins, bin + 1)];
}

const chart = computed(() => ({
  ...downtimeFigure({
    name: basis.value,
    spread: spread.value,
    includedMs: [0, Math.max(SHORTEST_AXIS_MS, 1.1 * (props.history.gapsMs.at(-1) ?? 0))],
    words: { time: props.title.toLowerCase(), counted: 'election' },
  }),
  data: () => ({
    columns: { time_ms: (ms: number) => duration(ms, 'rough'), bin_from_ms: duration, bin_to_ms: duration },
    rows: props.history.gapsMs.map((ms) => [ms, ...binAround(ms)]),
  }),
}));
</script>

<template>
  <ChartCard
    :chart="chart"
    :label="longest === null ? empty : `${title}: ${basis}; the longest is ${longest}.`"
    :empty="longest === null ? empty : ''"
    :file-name="title"
  >
    <template #reading>
      <span v-if="hoverMs !== null && longest !== null" class="hovered"
        >≤ {{ duration(hoverMs, 'rough') }}: {{ history.lowerBounds > 0 ? 'at most' : '' }}
        {{ percent(shareAt(spread.steps, hoverMs)) }}</span
      >
      <span v-else v-show="longest !== null">longest <strong>{{ longest }}</strong></span>
    </template>
    <PlotCanvas v-show="longest !== null" :plot="chart" titled="x" @point="hoverMs = $event" />
  </ChartCard>
</template>
