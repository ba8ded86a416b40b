<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import type { Timeouts } from '../../../shared/predict/advice';
import type { CurveSample } from '../../../shared/predict/curve';
import { predictedPercent } from '../../../shared/predict/predictedRate';
import { useActions } from '../../actions/useActions';
import { clusterInWords, count, duration, rangeInWords } from '../../basics/format';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { MAXIMUM, useCurveStore } from '../../state/subject/curveStore';
import { useTableStore } from '../../state/subject/tableStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import ChartCard from '../charts/ChartCard.vue';
import PlotKey from '../charts/PlotKey.vue';
import PlotPair from '../charts/PlotPair.vue';
import ActionButton from '../ui/ActionButton.vue';
import ActionItem from '../ui/ActionItem.vue';
import ProgressLine from '../ui/ProgressLine.vue';
import { useSize } from '../ui/useSize';
import { curveFigure } from './curveFigure';

const curve = useCurveStore();
const table = useTableStore();
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const sweeps = useSweepStore();
const actions = useActions();

/** Lower plots give the room of their axis titles to the curves. */
const TITLED_FROM_PX = 130;
const size = useSize(useTemplateRef<HTMLElement>('plots'));

const axis = computed(() => curve.axis ?? MAXIMUM);
const chart = computed(() => {
  const { endMs, line, points, pace } = curve;
  const onCurve = (range: Timeouts | null) => (range !== null && curve.isOnCurve(range) ? range : null);
  return curveFigure({
    ...{
      axis: axis.value,
      endMs,
      minMs: pace.minMs,
      fragileUntilMs: curve.fragileUntilMs(pace.minMs),
      line,
      points,
    },
    ...{ current: onCurve(curve.current), recommended: onCurve(curve.advised) },
    colourOf: table.colourOf,
    target: measurement.target,
    about: [clusterInWords(tuning.lettered), ...held.value].join(', '),
  });
});
/** The settings that the curve holds constant, as far as a reader could mistake them. */
const held = computed(() => {
  const { minMs, heartbeatMs } = curve.pace;
  return [
    ...(axis.value.hasOwnMaximum ? [`minimum ${minMs} ms`] : []),
    ...(heartbeatMs === curve.current.heartbeatMs ? [] : [`heartbeat ${heartbeatMs} ms`]),
  ];
});

const empty = computed(() => {
  if (curve.axis === null) return curve.seriesBlocked ?? '';
  if (curve.line.length > 0 || !curve.isPending) return '';
  return measurement.running || sweeps.measuring
    ? 'The curves follow when the measurement ends.'
    : 'Predicting…';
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
const remark = computed(() => [...held.value, 'no faults'].join(', '));

const progress = computed(() => {
  if (!sweeps.measuring || sweeps.latest === null) return null;
  const { trialsDone, trialsTotal, remainingMs } = sweeps.latest;
  const total = Math.max(1, trialsDone, trialsTotal ?? 0);
  const left = remainingMs === null ? '' : ` · ${duration(remainingMs, 'coarse')} left`;
  return { share: trialsDone / total, words: `${count(trialsDone)} of ${count(total)}${left}` };
});
</script>

<template>
  <ChartCard :chart="chart" :empty="empty" file-name="tuning-curve-chart">
    <template #reading><PlotKey v-if="curve.axis !== null" :plot="chart" /></template>
    <template #menu><ActionItem :action="actions.measureSeries" /></template>
    <template #key><span></span></template>
    <div v-show="curve.axis !== null" ref="plots" class="pair" :class="{ clickable: curve.line.length > 0 }">
      <PlotPair
        v-slot="{ x }"
        :plot="chart"
        :remarks="[remark, remark]"
        :snap="snap"
        :titled="size.height >= TITLED_FROM_PX"
        @choose="choose"
      >
        <template v-for="sample in [sampleNear(x) ?? []].flat()" :key="sample.maxMs">
          <strong>{{ rangeInWords(sample) }}</strong>, predicted<br />{{ figuresOf(sample) }}<br />Click to
          apply
        </template>
      </PlotPair>
    </div>
    <template #footer>
      <footer v-if="progress !== null">
        <ProgressLine class="space" label="Sweep" v-bind="progress" />
        <ActionButton :action="actions.stopSweep" label="Stop" small />
      </footer>
    </template>
  </ChartCard>
</template>

<style scoped>
.chart:not(.enlarged) {
  padding: 0;
  border: 0;
  border-radius: 0;
  box-shadow: none;
}

.chart:not(.enlarged) :deep(h2) {
  font-size: var(--size-small);
}

.chart :deep(ul) {
  flex-wrap: nowrap;
  min-width: 0;
  padding: 0;
}

.pair {
  position: absolute;
  inset: 0;
}

/* The legend's second entry explains the dashed line, which needs it least. */
@container chart (width < 480px) {
  .chart :deep(li:nth-child(2)) {
    display: none;
  }
}

@container chart (width < 340px) {
  .chart :deep(ul) {
    display: none;
  }
}

.clickable :deep(canvas) {
  cursor: pointer;
}

/* Narrow the swatches after the first so that the legend fits one row. */
.chart :deep(li + li svg) {
  margin: 0 -3px;
}

footer {
  display: flex;
  align-items: center;
  gap: 6px;
  padding: 2px 4px 3px 0;
}
</style>
