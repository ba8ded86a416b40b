import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { unpredicted } from '../../../shared/predict/unpredicted';
import { useLabStore } from '../cluster/labStore';
import { beyondSetup, experimentOf, setupKey } from '../cluster/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useViewStore } from '../view/viewStore';
import { samplesOf } from './curveAxis';
import { useCurveStore } from './curveStore';
import type { Estimate } from './estimate';
import { NOTHING_PREDICTED, predictedBy, predictedForRun, type Predicted } from './predicted';
import { Predictor } from './predictor';
import { useSubjectStore } from './subjectStore';

export interface CurveSample extends Predicted {
  /** On the curve's axis. */
  readonly ms: number;
}

/** The prediction for the subject on Live, and the predicted side of the tuning curve. */
export const usePredictionStore = defineStore('prediction', () => {
  const lab = useLabStore();
  const view = useViewStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const sweeps = useSweepStore();
  const subject = useSubjectStore();
  const curve = useCurveStore();

  const estimates = shallowRef<ReadonlyMap<string, Estimate>>(new Map());
  const failure = shallowRef<string | null>(null);
  const measuring = computed(() => measurement.running || sweeps.measuring);
  /** Faults that the model does not cover, a few words each. */
  const unmodelled = computed(() =>
    unpredicted(experimentOf(tuning.setup).conditions, tuning.settings.nodes),
  );
  const samples = computed(() =>
    curve.axis === null || unmodelled.value.length > 0 ? [] : samplesOf(curve.axis, curve.endMs),
  );

  /** The most recent batch for any settings in the panel. */
  const recent = shallowRef<Estimate | null>(null);
  const predictor = new Predictor({
    ask: (request) => lab.lab().predict(request),
    onEstimates: (fresh) => {
      // After `forget`, the curve stays on screen until each of its samples is more than a sketch again.
      const drawn = samples.value.map(setupKey);
      const kept = [...estimates.value].filter(
        ([key, { splitVotes }]) =>
          drawn.includes(key) && splitVotes.n > 0 && (fresh.get(key)?.batches ?? 0) < 2,
      );
      estimates.value = new Map([...fresh, ...kept]);
      const [key, newest] = [...fresh].at(-1) ?? [];
      if (key !== undefined && !drawn.includes(key)) recent.value = newest ?? null;
      failure.value = null;
    },
    onError: (error) => (failure.value = messageOf(error)),
  });

  const isShown = computed(
    () =>
      lab.connection.kind === 'connected' &&
      tuning.isKnown &&
      lab.scenario === null &&
      view.screen === 'live',
  );
  /** Without a cluster, a job has the machine, or nothing is known of its delays. */
  const isPaused = computed(() => measuring.value || lab.running === null);
  /** Changes when the lab has gathered enough samples of the machine's delays, or has discarded them. */
  const machine = computed(() => {
    const { system, measured } = lab.running ?? {};
    return [system, measured?.roundTripP99Ms === null, measured?.persistP99Ms === null].join();
  });
  watch(
    [machine, isPaused, isShown, () => tuning.setup, samples],
    ([machineNow, busy], [machineBefore, wasBusy]) => {
      if (!busy && (wasBusy === true || machineNow !== machineBefore)) predictor.forget();
      predictor.want(
        isShown.value ? { headline: tuning.setup, curve: samples.value, simulate: !busy } : null,
      );
    },
    { immediate: true },
  );
  watch(
    () => lab.running?.measured.stallsObservedMs,
    () => {
      predictor.stallsChanged();
    },
  );

  const exact = computed(() => estimates.value.get(setupKey(tuning.setup)) ?? null);
  /** While the slider moves, it may be that of a moment ago. */
  const estimate = computed(() => exact.value ?? (tuning.dragging ? recent.value : null));
  watch(exact, (known) => (recent.value = known ?? recent.value));

  const comparableId = computed(() => {
    const of = subject.result?.of;
    return of !== undefined && 'runId' in of && subject.run !== null ? of.runId : undefined;
  });
  watch(
    () => (isPaused.value || tuning.dragging || !isShown.value ? undefined : comparableId.value),
    (runId) => {
      if (runId !== undefined) void measurement.compare(runId);
    },
    { immediate: true },
  );
  const agreement = computed(() => measurement.agreementOf(comparableId.value));

  /** Why there is no prediction; null if there is one, or will be. */
  const whyNone = computed(() => {
    const experiment = subject.result?.experiment;
    if (agreement.value !== null) return null;
    if (lab.scenario !== null) return 'A scenario is open.';
    if (experiment !== undefined && experiment.kind !== 'leader-crash')
      return 'Only leader crashes are predicted.';
    const left = [...unmodelled.value, ...(experiment === undefined ? [] : beyondSetup(experiment))];
    return left.length > 0 ? `No prediction with ${left.join(', ')}.` : failure.value;
  });

  /** Once a run is compared, the prediction is the one that its verdict refers to. */
  const shown = computed(() => {
    if (agreement.value !== null) return predictedForRun(agreement.value.predicted);
    if (whyNone.value !== null || estimate.value === null) return NOTHING_PREDICTED;
    return predictedBy(estimate.value, measuring.value);
  });

  /** Grows from the right. A line across a missing sample would show a shape that nothing has computed. */
  const line = computed(() => {
    const all = samples.value.map((setup): CurveSample | null => {
      const known = estimates.value.get(setupKey(setup));
      if (known === undefined || known.splitVotes.n === 0 || curve.axis === null) return null;
      return { ...predictedBy(known), ms: curve.axis.of(setup.settings) };
    });
    return all.slice(all.lastIndexOf(null) + 1).filter((sample) => sample !== null);
  });

  return {
    shown,
    whyNone,
    agreement,
    line,
    spurious: computed(() => estimate.value?.spurious ?? null),
    lagging: computed(() => exact.value === null),
  };
});
