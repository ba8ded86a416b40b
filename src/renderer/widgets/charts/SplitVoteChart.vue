<script setup lang="ts">
import { computed, ref } from 'vue';
import { splitRateFigure } from '../../../shared/figures/splitRateFigure';
import { count, interval, percent, rate } from '../../basics/format';
import { madeWord, type Measurement } from '../../state/measurement/measurement';
import type { Tested } from '../../../shared/settings/columns';
import ChartCard from './ChartCard.vue';
import PlotCanvas from './PlotCanvas.vue';

const props = defineProps<{
  current: Measurement | null;
  /** The settings of `current`. */
  tested: Tested;
  before: Measurement | null;
  /** Predicted split-vote rate, 0 to 1, or null if there is no prediction. */
  predicted: number | null;
  empty: string;
}>();

const hoverN = ref<number | null>(null);
// A separate computed avoids redrawing the chart on progress updates that bring no new trials.
const rates = computed(() => props.current?.rates);
const trials = computed(() => props.current?.total ?? 100);
const name = computed(() => `${madeWord(props.current)}, 95% CI`);
const chart = computed(() =>
  splitRateFigure({
    name: name.value,
    tested: props.tested,
    rates: rates.value ?? [],
    trials: trials.value,
    predicted: props.predicted,
    before: props.before?.rates ?? [],
  }),
);
const last = computed(() =>
  props.current?.summary.splitVoteRate.n ? props.current.summary.splitVoteRate : null,
);
const reading = computed(() => {
  const at = hoverN.value;
  const point = at === null ? undefined : (rates.value?.findLast(({ n }) => n <= at) ?? rates.value?.[0]);
  return point === undefined ? null : `after ${count(point.n)}: ${rate(point)}`;
});
</script>

<template>
  <ChartCard
    :chart="chart"
    :empty="last === null ? empty : ''"
    :empty-at="(predicted ?? 0) > chart.y.max / 2 ? 'bottom' : 'top'"
    file-name="split-votes"
  >
    <template #reading>
      <span v-if="reading" class="hovered">{{ reading }}</span>
      <template v-else-if="last !== null">
        <strong class="large">{{ percent(last.value) }}</strong>
        <span class="more"
          >{{ last.successes === 0 ? `at most ${percent(last.high)}` : interval(last) }}, n
          {{ count(last.n) }}</span
        >
      </template>
      <template v-else>per leader crash</template>
    </template>
    <PlotCanvas :plot="chart" @point="hoverN = $event" />
  </ChartCard>
</template>
