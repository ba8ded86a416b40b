import { defineStore } from 'pinia';
import { computed, onScopeDispose, shallowRef, watch } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { unpredicted } from '../../../shared/predict/unpredicted';
import { useLabStore } from '../cluster/labStore';
import { beyondSetup, experimentOf, setupKey } from '../cluster/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { whyNoSurvival } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useViewStore } from '../view/viewStore';
import { samplesOf } from './curveAxis';
import { useCurveStore } from './curveStore';
import type { Estimate } from './estimate';
import { NOTHING_PREDICTED, predictedBy, smoothedShare, type Predicted } from './predicted';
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
  const unsurvivable = computed(() => whyNoSurvival(tuning.settings.nodes, tuning.setup.own));
  const isPredictable = computed(() => unmodelled.value.length === 0 && unsurvivable.value === null);
  const samples = computed(() =>
    curve.axis === null || !isPredictable.value ? [] : samplesOf(curve.axis, curve.endMs),
  );

  /** The most recent batch for any settings in the panel. */
  const recent = shallowRef<Estimate | null>(null);
  const predictor = new Predictor({
    ask: (request) => lab.lab().predict(request),
    onEstimates: (fresh) => {
      estimates.value = fresh;
      const drawn = samples.value.map(setupKey);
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
  /** Without a cluster, a job may have the machine. */
  const isPaused = computed(() => measuring.value || lab.running === null);
  /** Changes when the lab has gathered enough samples of the machine's delays, or has discarded them. */
  const machine = computed(() => {
    const { system, measured } = lab.running ?? {};
    return [
      system,
      measured?.roundTripP99Ms === null,
      measured?.persistP99Ms === null,
      measured?.stallsObservedMs,
    ].join();
  });
  watch(
    [isPaused, isShown, () => tuning.setup, samples],
    () => {
      const wanted = { headline: tuning.setup, curve: samples.value };
      predictor.want(isShown.value ? { ...wanted, simulate: !isPaused.value } : null);
    },
    { immediate: true },
  );
  watch([machine, isPaused], ([, paused], [, wasPaused]) => {
    if (wasPaused && !paused) predictor.retryEmpty();
    predictor.machineChanged();
  });
  onScopeDispose(() => {
    predictor.want(null);
  });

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
    if (lab.scenario !== null) return 'A scenario is open.';
    if (experiment !== undefined && experiment.kind !== 'leader-crash')
      return 'Only leader crashes are predicted.';
    if (unsurvivable.value !== null) return unsurvivable.value;
    const left = [...unmodelled.value, ...(experiment === undefined ? [] : beyondSetup(experiment))];
    return left.length > 0 ? `No prediction with ${left.join(', ')}.` : failure.value;
  });

  /** What follows from the settings alone. */
  const shown = computed(() => {
    if (whyNone.value !== null || estimate.value === null) return NOTHING_PREDICTED;
    return predictedBy(estimate.value, measuring.value);
  });

  /** Grows from the right. A line across a missing sample would show a shape that nothing has computed. */
  const line = computed(() => {
    const all = samples.value.map((setup): CurveSample | null => {
      const known = estimates.value.get(setupKey(setup));
      if (known === undefined || known.splitVotes.n === 0 || curve.axis === null) return null;
      return { ...predictedBy(known), splitShare: smoothedShare(known), ms: curve.axis.of(setup.settings) };
    });
    return all.slice(all.lastIndexOf(null) + 1).filter((sample) => sample !== null);
  });

  return {
    shown,
    addedDelayMs: computed(() => estimate.value?.addedDelayMs),
    whyNone,
    agreement,
    line,
    spurious: computed(() => estimate.value?.spurious ?? null),
    lagging: computed(() => exact.value === null),
  };
});
