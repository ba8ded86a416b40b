<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue';
import type { Proportion } from '../../../shared/basics/estimates';
import { faded } from '../ui/colours';
import { splitRateFigure } from '../../../shared/figures/splitRateFigure';
import { count, interval, percent, percentTick, plural, rate } from '../../basics/format';
import { madeWord, type Measurement } from '../../state/measurement/measurement';
import type { ChartPoints, TableData } from '../../state/export/chartFile';
import { thin, type Point } from './bucket';
import ChartCard from './ChartCard.vue';
import { axis, baseOptions, type LabDataset } from './chartjs';
import { rateBand, rateCeiling, rateLine } from './splitVotes';
import { useChart } from './useChart';

/** The split-vote rate as trials come in, with its 95% Wilson interval, over what is predicted. */
const props = defineProps<{
  current: Measurement | null;
  before: Measurement | null;
  /** 0 to 1, or null when it is not predicted. */
  predicted: number | null;
  empty: string;
}>();

const TABLE_ROWS = 40;
const FIGURE_POINTS = 400;
const NONE: readonly Proportion[] = [];
const canvas = useTemplateRef<HTMLCanvasElement>('canvas');
const hoverN = ref<number | null>(null);
const rates = computed(() => props.current?.rates ?? NONE);
const total = computed(() => props.current?.total ?? 100);
const state = computed(() => ({
  rates: rates.value,
  before: props.before,
  predicted: props.predicted,
  total: total.value,
}));
const last = computed(() => props.current?.summary.splitVoteRate ?? null);
const ceiling = computed(() => rateCeiling(last.value?.n ? last.value.high : null, props.predicted));
const isEmpty = computed(() => last.value === null || last.value.n === 0);
let drawn: unknown = null;

const { chart } = useChart({
  canvas,
  intervalMs: 80,
  options: (c) => {
    drawn = null;
    return baseOptions({
      x: axis(c, {
        min: 0,
        grid: false,
        ticks: { precision: 0, maxTicksLimit: 5, callback: (value) => count(Number(value)) },
      }),
      y: axis(c, { min: 0, ticks: { maxTicksLimit: 5, callback: (value) => percentTick(Number(value)) } }),
    });
  },
  data: (options, c) => {
    if (drawn === state.value) return null;
    drawn = state.value;
    const end = Math.max(state.value.total, 1);
    const { x, y } = options.scales ?? {};
    if (x !== undefined) x.max = end;
    if (y !== undefined) y.max = ceiling.value;
    const band = rateBand(rates.value);
    const share = props.predicted;
    return [
      line(rateLine(rates.value), c.accent, 2),
      line(share === null ? [] : [0, end].map((n) => ({ x: n, y: share })), c.soft, 1.4, [4, 3]),
      line(rateLine(props.before?.rates ?? NONE), faded(c.faint, 0.75), 1.2),
      line(band.low, 'transparent', 0),
      { ...line(band.high, 'transparent', 0), backgroundColor: faded(c.accent, 0.16), fill: '-1' },
    ];
  },
});

function line(
  data: Point[],
  borderColor: string,
  borderWidth: number,
  borderDash: number[] = [],
): LabDataset {
  return { type: 'line', data, borderColor, borderWidth, borderDash };
}

const reading = computed(() => {
  const at = hoverN.value;
  if (at === null) return null;
  const point = rates.value.findLast(({ n }) => n <= at) ?? rates.value[0];
  return point === undefined ? null : `after ${count(point.n)}: ${rate(point)}`;
});

function hover(event: PointerEvent): void {
  const x = chart()?.scales['x'];
  if (x !== undefined) hoverN.value = x.getValueForPixel(event.offsetX) ?? null;
}

function figure(): string {
  const before = props.before === null ? [] : rateLine(props.before.rates);
  return splitRateFigure({
    rates: thin(rates.value, FIGURE_POINTS).flatMap(({ n, value, low, high }) =>
      value === null ? [] : [{ n, value, interval: { low, high } }],
    ),
    predicted: props.predicted,
    predictedName: 'predicted',
    before: before.map(({ x, y }) => ({ n: x, value: y })),
    heading: { title: 'Split votes', about: last.value === null ? '' : rate(last.value) },
  });
}

function points(): ChartPoints {
  return {
    columns: ['trials', 'split', 'split_vote_rate', 'low_95', 'high_95'],
    rows: rates.value.map(({ n, successes, value, low, high }) => [n, successes, value, low, high]),
  };
}

function table(): TableData {
  return {
    head: ['trials', 'split', 'rate', '95% interval'],
    rows: thin(rates.value, TABLE_ROWS).map((point) => [
      count(point.n),
      count(point.successes),
      percent(point.value),
      interval(point),
    ]),
  };
}
</script>

<template>
  <ChartCard
    title="Split votes"
    about="The split-vote rate as trials are added, with its 95% Wilson interval."
    :label="
      last === null || isEmpty
        ? 'Split-vote rate: nothing measured yet.'
        : `Split-vote rate ${rate(last)} after ${plural(last.n, 'trial')}.`
    "
    :table="table"
    :figure="figure"
    :points="points"
    file-name="split-votes"
  >
    <template #reading>
      <span v-if="reading" class="hovered">{{ reading }}</span>
      <template v-else-if="last !== null && !isEmpty">
        <strong class="large">{{ percent(last.value) }}</strong>
        <span class="more"
          >{{ last.successes === 0 ? `at most ${percent(last.high)}` : interval(last) }}, n
          {{ count(last.n) }}</span
        >
      </template>
      <template v-else>per leader crash</template>
    </template>
    <template #key>
      <ul v-if="!isEmpty || predicted !== null">
        <li v-if="!isEmpty" class="measured">{{ madeWord(current) }}, 95% CI</li>
        <li v-if="predicted !== null" class="predicted">predicted</li>
        <li v-if="before !== null && before.rates.length > 0" class="before">previous run</li>
      </ul>
    </template>
    <canvas ref="canvas" @pointermove="hover" @pointerleave="hoverN = null"></canvas>
    <p v-if="isEmpty" class="empty" :class="{ below: (predicted ?? 0) > ceiling / 2 }">{{ empty }}</p>
  </ChartCard>
</template>

<style scoped src="./measured.css"></style>

<style scoped>
/* Clear of the line of what is predicted. */
.empty {
  top: 22%;
  left: 57%;
  max-width: 80%;
}

.empty.below {
  top: 66%;
}
</style>
