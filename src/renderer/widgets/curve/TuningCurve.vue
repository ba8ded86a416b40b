<script setup lang="ts">
import { computed } from 'vue';
import { columnOf } from '../../../shared/basics/csv';
import { useActions } from '../../actions/useActions';
import { count, timeLeft } from '../../basics/format';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useCurveStore } from '../../state/subject/curveStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import ChartCard from '../charts/ChartCard.vue';
import ActionButton from '../ui/ActionButton.vue';
import ProgressLine from '../ui/ProgressLine.vue';
import CurvePlot from './CurvePlot.vue';
import { curveFigure } from './curveFigure';

/** How the split-vote rate and p99 downtime change with the timeout range: predicted, and wherever it was measured. */
const curve = useCurveStore();
const prediction = usePredictionStore();
const subject = useSubjectStore();
const measurement = useMeasurementStore();
const sweeps = useSweepStore();
const actions = useActions();

const label = computed(() => curve.axis?.label ?? 'range width');
const chart = computed(() =>
  curveFigure({
    samples: prediction.line,
    points: curve.points,
    label: label.value,
    column: `${columnOf(curve.axis?.parameter ?? '')}_ms`,
    endMs: curve.endMs,
    markerMs: curve.markerMs,
    target: measurement.target,
    about: subject.settingsName,
  }),
);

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
    interactive
  >
    <template #reading><span v-show="curve.axis !== null">by {{ label }}, ms</span></template>
    <template v-if="curve.axis === null" #key><span></span></template>
    <div v-show="curve.axis !== null" class="frame">
      <div class="plots">
        <CurvePlot
          v-for="panel in [chart, chart.beneath]"
          :key="panel.y.label"
          :panel="panel"
          :selected-id="subject.result?.id ?? null"
          @select="curve.select"
        />
      </div>
    </div>
    <template #footer>
      <footer v-if="progress !== null">
        <ProgressLine class="grow" label="Sweep" v-bind="progress" />
        <ActionButton :action="actions.stopSweep" label="Stop" small />
      </footer>
      <footer v-else>
        <ActionButton :action="actions.measureSeries" small bare />
        <ActionButton v-if="curve.points.length > 0" :action="actions.exportPoints" small bare />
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
  grid-template: 3fr 2fr / 1fr;
  height: 100%;
}

@container curve (aspect-ratio > 3 / 2) {
  .plots {
    grid-template: 1fr / 1fr 1fr;
  }
}

footer {
  display: flex;
  align-items: center;
  gap: 6px;
  padding: 2px 4px 3px 0;
}

.grow {
  flex: 1;
}
</style>
