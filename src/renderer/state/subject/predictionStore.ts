import { defineStore } from 'pinia';
import { computed, onScopeDispose, shallowRef, watch } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import type { Prediction } from '../../../shared/predict/prediction';
import { unpredicted } from '../../../shared/predict/unpredicted';
import { useLabStore } from '../cluster/labStore';
import {
  beyondSetup,
  experimentOf,
  hasFaults,
  setupKey,
  setupOf,
  type Setup,
} from '../../../shared/pools/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { whyNoSurvival } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useViewStore } from '../view/viewStore';
import type { Pool } from '../../../shared/pools/pool';
import { NOTHING_PREDICTED, predictedBy, type Predicted } from './predicted';
import { Predictor } from './predictor';
import { useSubjectStore } from './subjectStore';

export const usePredictionStore = defineStore('prediction', () => {
  const lab = useLabStore();
  const view = useViewStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const sweeps = useSweepStore();
  const subject = useSubjectStore();

  const estimates = shallowRef<ReadonlyMap<string, Prediction>>(new Map());
  const failure = shallowRef<string | null>(null);
  const measuring = computed(() => measurement.running || sweeps.measuring);
  const predictor = new Predictor({
    ask: (request) => lab.lab().predict(request),
    onPredictions: (fresh) => {
      estimates.value = fresh;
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
  /**
   * Whether simulation is paused: during a measurement, or while no cluster runs, as a job may be using the machine.
   */
  const isPaused = computed(() => measuring.value || lab.running === null);
  /** Change key for the machine's measured delays: changes when the lab has enough samples, or has discarded them. */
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
    [isPaused, isShown, () => tuning.setup],
    () => {
      const isWanted = hasFaults(tuning.setup) && whyNone(tuning.setup, null) === null;
      const setups = isWanted ? [tuning.healthy, tuning.setup] : [tuning.healthy];
      predictor.want(isShown.value ? { setups, simulate: !isPaused.value } : null);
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

  const exact = computed(() => estimates.value.get(setupKey(tuning.healthy)));
  /** Prediction for the current settings without faults. While a slider is dragged, falls back to the latest one. */
  const estimate = computed(
    () =>
      exact.value ??
      (tuning.dragging && tuning.faults === null ? [...estimates.value.values()].at(-1) : undefined),
  );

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

  function predictionOf(setup: Setup, measured: Pool | null, known: Prediction | undefined): Predicted {
    const why = lab.scenario === null ? (whyNone(setup, measured) ?? failure.value) : 'A scenario is open.';
    if (why !== null || known === undefined) return { ...NOTHING_PREDICTED, whyNone: why };
    // Hide the formulas' figure during a measurement: the simulation that replaces it waits until the end.
    if (measuring.value && known.simulated === null)
      return { ...NOTHING_PREDICTED, whyNone: 'The prediction follows when the measurement ends.' };
    return predictedBy(known);
  }
  const healthy = computed(() => predictionOf(tuning.healthy, subject.healthy, estimate.value));
  const degraded = computed(() =>
    predictionOf(tuning.setup, subject.degraded, estimates.value.get(setupKey(tuning.setup))),
  );
  /** The prediction for the run in the charts, or without a run for the cluster without faults. */
  const shown = computed(() => {
    const { result } = subject;
    if (result === null || !hasFaults(setupOf(result.experiment))) return healthy.value;
    return result.id === subject.degraded?.id ? degraded.value : NOTHING_PREDICTED;
  });

  return {
    healthy,
    degraded,
    shown,
    agreement,
    addedDelayMs: computed(() => estimate.value?.addedDelayMs),
    spurious: computed(() => estimate.value?.spurious ?? null),
    lagging: computed(() => exact.value === undefined),
  };
});

/** Why the model does not cover a setup, or the trials that were measured with it; null if it does. */
function whyNone(setup: Setup, measured: Pool | null): string | null {
  const { nodes } = setup.settings;
  if (measured !== null && measured.experiment.kind !== 'leader-crash')
    return 'Only leader crashes are predicted.';
  const left = [
    ...unpredicted(experimentOf(setup).conditions, nodes),
    ...(measured === null ? [] : beyondSetup(measured.experiment)),
  ];
  return (
    whyNoSurvival(nodes, setup.own) ?? (left.length > 0 ? `No prediction with ${left.join(', ')}.` : null)
  );
}
