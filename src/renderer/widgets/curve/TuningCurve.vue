<script setup lang="ts">
import { computed } from 'vue';
import { useActions } from '../../actions/useActions';
import { count, timeLeft } from '../../basics/format';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { MAXIMUM, useCurveStore } from '../../state/subject/curveStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import ChartCard from '../charts/ChartCard.vue';
import PlotCanvas from '../charts/PlotCanvas.vue';
import ActionButton from '../ui/ActionButton.vue';
import ActionItem from '../ui/ActionItem.vue';
import ProgressLine from '../ui/ProgressLine.vue';
import { curveFigure } from './curveFigure';

const curve = useCurveStore();
const subject = useSubjectStore();
const measurement = useMeasurementStore();
const sweeps = useSweepStore();
const actions = useActions();

const chart = computed(() => {
  const { axis, lines, points, current, recommended } = curve;
  const marks = { current, recommended, target: measurement.target };
  return curveFigure({ axis: axis ?? MAXIMUM, lines, points, ...marks, about: subject.settingsName });
});

const progress = computed(() => {
  if (!sweeps.measuring || sweeps.latest === null) return null;
  const { trialsDone, trialsTotal, remainingMs } = sweeps.latest;
  const total = Math.max(1, trialsDone, trialsTotal ?? 0);
  const left = remainingMs === null ? '' : ` · ${timeLeft(remainingMs)} left`;
  return { share: trialsDone / total, words: `${count(trialsDone)} of ${count(total)}${left}` };
});
</script>

<template>
  <ChartCard
    :chart="chart"
    :empty="curve.axis === null ? (curve.seriesBlocked ?? '') : ''"
    file-name="tuning-curve-chart"
  >
    <template #reading>{{ curve.axis && `by ${curve.axis.label}, ms` }}</template>
    <template #menu><ActionItem :action="actions.measureSeries" /></template>
    <template v-if="curve.axis === null" #key><span></span></template>
    <div v-show="curve.axis !== null" class="frame">
      <div class="plots">
        <div v-for="panel in [chart, chart.beneath]" :key="panel.y.label" class="one">
          <span class="name">{{ panel.y.label }}</span>
          <PlotCanvas :plot="panel" />
        </div>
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
.frame {
  position: absolute;
  inset: 0;
  container: curve / size;
}

.plots {
  display: grid;
  grid-template: 1fr 1fr / 1fr;
  height: 100%;
}

@container curve (height < 200px) {
  .plots {
    grid-template: 1fr / 1fr 1fr;
  }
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
  font-weight: 540;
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
