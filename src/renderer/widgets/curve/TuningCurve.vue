<script setup lang="ts">
import { computed } from 'vue';
import type { CurveSample } from '../../../shared/predict/curve';
import { predictedPercent } from '../../../shared/predict/predictedRate';
import { useActions } from '../../actions/useActions';
import { count, duration, rangeInWords } from '../../basics/format';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { MAXIMUM, useCurveStore } from '../../state/subject/curveStore';
import { useWhyPending } from '../../state/subject/useLabAnswer';
import ChartCard from '../charts/ChartCard.vue';
import PlotKey from '../charts/PlotKey.vue';
import PlotPair from '../charts/PlotPair.vue';
import ActionButton from '../ui/ActionButton.vue';
import ActionItem from '../ui/ActionItem.vue';
import ProgressLine from '../ui/ProgressLine.vue';

const curve = useCurveStore();
const sweeps = useSweepStore();
const actions = useActions();
const whyPending = useWhyPending();

const axis = computed(() => curve.axis ?? MAXIMUM);
const chart = computed(() => curve.chart);

const empty = computed(() => {
  if (curve.axis === null) return curve.seriesBlocked ?? '';
  if (curve.line.some(({ p99Ms }) => p99Ms !== null)) return '';
  if (!curve.isPending) return curve.points.length > 0 ? '' : 'No curves without a recommended range.';
  return whyPending.value;
});

function sampleNear(ms: number): CurveSample | undefined {
  const distance = (sample: CurveSample): number => Math.abs(axis.value.of(sample) - ms);
  const visible = curve.line.filter((sample) => axis.value.of(sample) <= chart.value.x.max);
  return visible.toSorted((a, b) => distance(a) - distance(b))[0];
}
function choose(ms: number): void {
  const sample = sampleNear(ms);
  if (sample !== undefined) void curve.apply(sample);
}

function snap(ms: number): number | undefined {
  const sample = sampleNear(ms);
  return sample && axis.value.of(sample);
}
const figuresOf = ({ splitVotes, crashes, p99Ms }: CurveSample): string =>
  `${predictedPercent(splitVotes.value, crashes)} split, p99 ${duration(p99Ms)}`;
/** The legend omits the marked ranges, whose colours the table explains. */
const key = computed(() => {
  const { description, height, x, y, layers } = chart.value;
  return { description, height, x, y, layers: layers.filter(({ kind }) => kind !== 'marks') };
});

const progress = computed(() => {
  if (!sweeps.measuring || sweeps.latest === null) return null;
  const { trialsDone, trialsTotal, remainingMs } = sweeps.latest;
  const total = Math.max(1, trialsDone, trialsTotal ?? 0);
  const left = remainingMs === null ? '' : ` · ${duration(remainingMs, 'coarse')} left`;
  return { share: trialsDone / total, words: `${count(trialsDone)} of ${count(total)}${left}` };
});
</script>

<template>
  <ChartCard :chart="chart" :empty="empty" file-name="tuning-curve-chart" nested>
    <template #menu><ActionItem :action="actions.measureSeries" /></template>
    <template #key><PlotKey v-if="curve.axis !== null && !empty" :plot="key" /></template>
    <div v-show="curve.axis !== null" class="pair" :class="{ clickable: curve.line.length > 0 }">
      <PlotPair
        v-slot="{ x }"
        :plot="chart"
        :snap="snap"
        :remarks="[chart.held.join(', '), '']"
        compact
        @choose="choose"
      >
        <template v-for="sample in [sampleNear(x) ?? []].flat()" :key="sample.maxMs">
          <strong>{{ rangeInWords(sample) }}</strong>, predicted<br />{{ figuresOf(sample) }}<br />Click to
          apply
        </template>
      </PlotPair>
    </div>
    <template #footer>
      <footer v-if="progress !== null" class="flex-row">
        <ProgressLine class="space" label="Sweep" v-bind="progress" />
        <ActionButton :action="actions.stopSweep" label="Stop" small />
      </footer>
    </template>
  </ChartCard>
</template>

<style scoped>
.pair {
  position: absolute;
  inset: 0;
}

.clickable :deep(canvas) {
  cursor: pointer;
}

footer {
  gap: 6px;
  padding: 2px 4px 3px 0;
}
</style>
