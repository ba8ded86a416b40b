<script setup lang="ts">
import { computed, shallowRef, useTemplateRef } from 'vue';
import { scaleOf } from '../../../shared/figures/axis';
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
import PlotCanvas from '../charts/PlotCanvas.vue';
import PlotKey from '../charts/PlotKey.vue';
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

const pointer = shallowRef<{ readonly ms: number; readonly panel: number } | null>(null);
const pointed = computed(() => {
  const sample = pointer.value && sampleNear(pointer.value.ms);
  if (!sample) return null;
  const place = scaleOf(chart.value.x, 0, 100)(axis.value.of(sample));
  const figures = `${predictedPercent(sample.splitVotes.value, sample.crashes)} split, p99 ${duration(sample.p99Ms)}`;
  return { place, range: rangeInWords(sample), figures };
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
  <ChartCard :chart="chart" :empty="empty" file-name="tuning-curve-chart">
    <template #reading><PlotKey v-if="curve.axis !== null" :plot="chart" /></template>
    <template #menu><ActionItem :action="actions.measureSeries" /></template>
    <template #key><span></span></template>
    <div v-show="curve.axis !== null" ref="plots" class="plots">
      <div v-for="(panel, at) in [chart, chart.beneath]" :key="at" class="one">
        <span class="name" :title="chart.about"
          >{{ panel.y.label }} <span class="by">· {{ [...held, 'no faults'].join(', ') }}</span></span
        >
        <PlotCanvas
          :plot="panel"
          :class="{ clickable: curve.line.length > 0 }"
          :titled="size.height >= TITLED_FROM_PX && 'x'"
          @point="pointer = $event === null ? null : { ms: $event, panel: at }"
          @choose="choose"
        >
          <template v-if="pointed">
            <div class="rule" :style="{ left: `${pointed.place}%` }"></div>
            <p v-if="pointer?.panel === at" class="pointed" :style="{ '--place': `${pointed.place}%` }">
              <strong>{{ pointed.range }}</strong>, predicted<br />{{ pointed.figures }}<br />Click to apply
            </p>
          </template>
        </PlotCanvas>
      </div>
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

.plots {
  position: absolute;
  inset: 0;
  display: grid;
  grid-template: 1fr / 1fr 1fr;
  gap: 6px;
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

.one :deep(.area) {
  pointer-events: none;
}

.clickable {
  cursor: pointer;
}

.rule {
  position: absolute;
  inset-block: 0;
  border-left: 1px solid var(--text);
}

/* The label slides along with the rule, so that it never leaves the plot. */
.pointed {
  position: absolute;
  top: 0;
  left: var(--place);
  padding: 3px 7px;
  border-radius: 5px;
  background: var(--text);
  color: var(--surface);
  font-size: var(--size-small);
  line-height: 1.3;
  white-space: nowrap;
  transform: translateX(calc(-1 * var(--place)));
}

.by {
  color: var(--text-faint);
  font-weight: 400;
}

.one {
  display: flex;
  flex-direction: column;
  min-width: 0;
}

.name {
  overflow: hidden;
  color: var(--text-soft);
  font-size: 10.5px;
  font-feature-settings: normal;
  font-variant-numeric: normal;
  font-weight: 540;
  text-overflow: ellipsis;
  white-space: nowrap;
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
