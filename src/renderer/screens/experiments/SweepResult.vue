<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue';
import { arrange, type Arrangement } from '../../../shared/sweep/arrangement';
import type { SavableChart } from '../../state/export/chartFile';
import { sweepFigure, sweepPoints, type SweepFigure } from '../../../shared/figures/sweepFigure';
import CellReadout from './CellReadout.vue';
import { kneeLook } from '../../../shared/sweep/kneeLook';
import MapControls from './MapControls.vue';
import { metricOf } from '../../../shared/results/metrics';
import { tickWords } from '../../../shared/results/metricWords';
import { DEFAULT_THRESHOLDS, type Thresholds } from '../../../shared/sweep/thresholds';
import { axisLook, axisTitle, headlinesOf, metricsOf, readingsOf } from '../../../shared/sweep/readings';
import ResultHeader from './ResultHeader.vue';
import { scaleOf } from '../../../shared/figures/mapScale';
import SweepLine from './SweepLine.vue';
import SweepMachines from './SweepMachines.vue';
import SweepMap from './SweepMap.vue';
import { useSweepStore } from '../../state/experiments/sweepStore';
import type { SweepView } from '../../state/experiments/sweepView';

/** A sweep's result so far: one metric of all cells as a map, and all metrics of one cell beside it. */
const props = defineProps<{ view: SweepView }>();

const sweeps = useSweepStore();
const arrangement = shallowRef<Arrangement>(arrange(props.view.sweep.axes));
const thresholds = ref<Thresholds>(DEFAULT_THRESHOLDS);
const selected = ref<number | null>(null);
const hovered = ref<number | null>(null);

const sweepAxes = computed(() => props.view.sweep.axes);
const axes = computed(() => sweepAxes.value.map(axisLook));
const metrics = computed(() => metricsOf(props.view.sweep));
const metric = computed(
  () =>
    metrics.value.find(({ id }) => id === sweeps.metric) ??
    metricOf(headlinesOf(props.view.sweep)[0]?.id ?? 'mean', metrics.value),
);
const readings = computed(() => readingsOf(axes.value, props.view.cells, metric.value));
const scale = computed(() =>
  scaleOf(
    readings.value.flatMap(({ value }) => value ?? []),
    metric.value.unit,
  ),
);
const knee = computed(() =>
  kneeLook(sweepAxes.value, props.view.cells, arrangement.value, metric.value, thresholds.value),
);
const tried = computed(() => props.view.cells.filter((cell) => (cell?.summary.trials ?? 0) > 0).length);
const label = computed(
  () =>
    `${metric.value.name} over ${axes.value.map(axisTitle).join(' and ')}: ${tried.value} of ${readings.value.length} cells have trials.`,
);
const figured = (): SweepFigure => ({
  sweep: props.view.sweep,
  cells: props.view.cells,
  arrangement: arrangement.value,
  metric: metric.value,
  knee: knee.value,
  heading: {
    title: `${sweeps.nameOf(props.view)} · ${metric.value.name}`,
    about: knee.value.sentence,
  },
});
const chart = computed<SavableChart>(() => ({
  fileName: `${sweeps.nameOf(props.view)} ${metric.value.name}`,
  figure: () => sweepFigure(figured()),
  points: () => sweepPoints(figured()),
}));
const isShared = computed(() => props.view.machines !== null);
const shown = computed(() => hovered.value ?? selected.value);
const tick = (value: number) => tickWords(metric.value, value);
</script>

<template>
  <div class="whole">
    <ResultHeader :view="view" :chart="chart" />
    <SweepMachines v-if="isShared" :view="view" />
    <div class="result">
      <section class="card chart" :aria-label="metric.name">
        <MapControls
          v-model:arrangement="arrangement"
          v-model:thresholds="thresholds"
          :metric="metric.id"
          :axes="axes"
          :metrics="metrics"
          :shown="metric"
          @update:metric="sweeps.metric = $event"
        />
        <SweepLine
          v-if="arrangement.rows === null"
          v-model:selected="selected"
          :axis="axes[0] ?? { label: '', unit: null, values: [] }"
          :cells="view.cells"
          :readings="readings"
          :metric="metric"
          :knees="knee.cells"
          :label="label"
          @look="hovered = $event"
          @open="sweeps.showCell($event)"
        />
        <SweepMap
          v-else
          v-model:selected="selected"
          :axes="axes"
          :arrangement="arrangement"
          :readings="readings"
          :scale="scale"
          :metric="metric.name"
          :tick="tick"
          :knees="knee.cells"
          :label="label"
          @look="hovered = $event"
          @open="sweeps.showCell($event)"
        />
        <p v-if="knee.sentence !== ''" class="knee">{{ knee.sentence }}</p>
      </section>
      <CellReadout
        :axes="axes"
        :cells="view.cells"
        :metrics="metrics"
        :shown="metric"
        :view="view"
        :cell="shown"
        :chosen="hovered === null ? selected : null"
      />
    </div>
  </div>
</template>

<style scoped>
.whole {
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: var(--gap);
  min-height: 0;
}

.result {
  display: grid;
  flex: 1;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) clamp(250px, 22vw, 310px);
  gap: var(--gap);
  min-height: 0;
}

.chart {
  display: flex;
  flex-direction: column;
  gap: 8px;
  padding: 9px 12px 10px;
}

.knee {
  color: var(--text-soft);
  font-size: 11.5px;
}
</style>
