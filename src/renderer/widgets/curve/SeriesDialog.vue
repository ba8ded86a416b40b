<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { MAX_TRIALS } from '../../../shared/experiment/experiment';
import { gridSize } from '../../../shared/sweep/grid';
import { capitalised, plural } from '../../basics/format';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useCurveStore } from '../../state/subject/curveStore';
import { useViewStore } from '../../state/view/viewStore';
import FormDialog from '../ui/FormDialog.vue';
import NumberField from '../ui/NumberField.vue';
import TextField from '../ui/TextField.vue';

/** Measures several points of the tuning curve in one sweep. */
const view = useViewStore();
const curve = useCurveStore();
const measurement = useMeasurementStore();
const sweeps = useSweepStore();

/** Fractions of the axis. */
const SUGGESTED = [0.15, 0.25, 0.5, 0.8];
const values = ref('');
const trials = ref(0);
watch(
  () => view.seriesOpen,
  (open) => {
    if (!open) return;
    const suggested = SUGGESTED.map((fraction) => Number((fraction * curve.endMs).toPrecision(2)));
    values.value = suggested.filter((ms) => curve.axis?.at(ms)).join(', ');
    trials.value = measurement.options.trials;
  },
  { immediate: true },
);

const what = computed(() => curve.axis?.plural ?? 'widths');
const sweep = computed(() => (view.seriesOpen ? curve.series(values.value, trials.value) : ''));
const action = computed(() =>
  typeof sweep.value === 'string'
    ? 'Measure'
    : `Measure ${plural(gridSize(sweep.value.axes) * trials.value, 'leader crash', 'leader crashes')}`,
);

function start(): void {
  const wanted = sweep.value;
  if (typeof wanted === 'string') return;
  view.seriesOpen = false;
  void sweeps.start(wanted);
}
</script>

<template>
  <FormDialog
    v-model:open="view.seriesOpen"
    :title="`Measure several ${what}`"
    about="Runs a sweep on real nodes with the current settings and faults. The live cluster is stopped while it runs. The sweep is saved under Experiments."
    :action="action"
    :problem="typeof sweep === 'string' ? sweep : curve.seriesBlocked"
    @submit="start"
  >
    <TextField v-model="values" :label="capitalised(what)" unit="ms" tip="" problem="" />
    <NumberField
      v-model="trials"
      label="Trials per point"
      unit=""
      whole
      :min="1"
      :max="MAX_TRIALS"
      :step="50"
      tip="A p99 needs at least 100 trials."
    />
  </FormDialog>
</template>
