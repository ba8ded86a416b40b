<script setup lang="ts">
import { computed } from 'vue';
import { timeoutsOf, type Timeouts } from '../../../shared/predict/advice';
import { useActions } from '../../actions/useActions';
import { count, duration } from '../../basics/format';
import { share } from '../../basics/share';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { MAXIMUM, useCurveStore } from '../../state/subject/curveStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useVerdictStore } from '../../state/subject/verdictStore';
import ChartCard from '../charts/ChartCard.vue';
import PlotCanvas from '../charts/PlotCanvas.vue';
import PlotKey from '../charts/PlotKey.vue';
import ActionButton from '../ui/ActionButton.vue';
import ActionItem from '../ui/ActionItem.vue';
import ProgressLine from '../ui/ProgressLine.vue';
import { curveFigure } from './curveFigure';

const curve = useCurveStore();
const subject = useSubjectStore();
const verdicts = useVerdictStore();
const measurement = useMeasurementStore();
const sweeps = useSweepStore();
const actions = useActions();

const advised = computed<Timeouts | null>((last) =>
  share(last, verdicts.advised && timeoutsOf(verdicts.advised)),
);
const chart = computed(() => {
  const { axis, lines, points, current } = curve;
  const marks = { current, recommended: advised.value, target: measurement.target };
  return curveFigure({ axis: axis ?? MAXIMUM, lines, points, ...marks, about: subject.settingsName });
});

const empty = computed(() => {
  if (curve.axis === null) return curve.seriesBlocked ?? '';
  return curve.lines.length + curve.points.length === 0 && curve.isPending ? 'Predicting…' : '';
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
    <div v-show="curve.axis !== null" class="plots">
      <div v-for="panel in [chart, chart.beneath]" :key="panel.y.label" class="one">
        <span class="name">{{ panel.y.label }} <span class="by">by {{ panel.x.label }}</span></span>
        <PlotCanvas :plot="panel" />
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

@container chart (width < 340px) {
  .by,
  .chart :deep(ul) {
    display: none;
  }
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
