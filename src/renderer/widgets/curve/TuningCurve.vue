<script setup lang="ts">
import { computed } from 'vue';
import { columnOf } from '../../../shared/basics/csv';
import { useActions } from '../../actions/useActions';
import { count, plural, timeLeft } from '../../basics/format';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { useCurveStore } from '../../state/subject/curveStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import ChartCard from '../charts/ChartCard.vue';
import ActionButton from '../ui/ActionButton.vue';
import ProgressLine from '../ui/ProgressLine.vue';
import CurvePlot from './CurvePlot.vue';
import { curveData, curveFigure, curveTable, p99View, rateView } from './curveView';
import SeriesDialog from './SeriesDialog.vue';

/** How the split-vote rate and p99 downtime change with the timeout range: predicted, and wherever it was measured. */
const curve = useCurveStore();
const prediction = usePredictionStore();
const subject = useSubjectStore();
const sweeps = useSweepStore();
const actions = useActions();

const label = computed(() => curve.axis?.label ?? 'range width');
const rates = computed(() => rateView(prediction.line, curve.points));
const p99 = computed(() => p99View(prediction.line, curve.points));
const figure = () =>
  curveFigure(rates.value, p99.value, {
    label: label.value,
    endMs: curve.endMs,
    about: subject.settingsName,
  });
const data = () => curveData(prediction.line, curve.points, `${columnOf(curve.axis?.parameter ?? '')}_ms`);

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
    title="Tuning curve"
    :about="`Split-vote rate and p99 downtime after a leader crash, by ${label}.`"
    :label="`Split-vote rate and p99 downtime by ${label}: ${plural(curve.points.length, 'measured point')}.`"
    :table="() => curveTable(prediction.line, curve.points, label)"
    :figure="figure"
    :points="data"
    file-name="tuning-curve-chart"
    interactive
  >
    <template v-if="curve.axis !== null" #reading>by {{ label }}, ms</template>
    <template #key>
      <ul v-if="curve.axis !== null">
        <li v-if="prediction.line.length > 0" class="predicted">predicted</li>
        <li class="point">measured, 95% CI</li>
        <li class="current">{{ curve.markerMs }} ms</li>
      </ul>
    </template>
    <div v-if="curve.axis !== null" class="frame">
      <div class="plots">
        <CurvePlot
          v-for="view in [rates, p99]"
          :key="view.name"
          :view="view"
          :end-ms="curve.endMs"
          :marker-ms="curve.markerMs"
          :selected-id="subject.result?.id ?? null"
          @select="curve.select"
        />
      </div>
    </div>
    <p v-else class="empty">{{ curve.seriesBlocked }}</p>
    <template #footer>
      <footer v-if="progress !== null">
        <ProgressLine class="grow" label="Sweep" v-bind="progress" />
        <ActionButton :action="actions.stopSweep" label="Stop" small />
      </footer>
      <footer v-else>
        <ActionButton :action="actions.measureSeries" small bare />
        <ActionButton :action="actions.exportPoints" small bare />
      </footer>
      <SeriesDialog />
    </template>
  </ChartCard>
</template>

<style scoped src="../charts/measured.css"></style>

<style scoped>
.frame {
  position: absolute;
  inset: 0 -6px 0 -8px;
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

.key .point::before {
  box-sizing: border-box;
  width: 9px;
  height: 9px;
  border: 2px solid var(--accent);
  border-radius: 50%;
}

.key .current::before {
  width: 0;
  height: 11px;
  border-top: 0;
  border-left: 2px solid color-mix(in srgb, var(--warn) 55%, transparent);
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
