import { defineStore } from 'pinia';
import { computed, watch } from 'vue';
import { PREDICTED_ELECTIONS, TOO_COSTLY, type Prediction } from '../../../shared/predict/prediction';
import { unpredicted } from '../../../shared/predict/unpredicted';
import { useLabStore } from '../cluster/labStore';
import {
  beyondSetup,
  experimentOf,
  hasFaults,
  sameButTimeouts,
  sameSetup,
  setupKey,
  type Setup,
} from '../../../shared/pools/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { whyNoSurvival } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useViewStore } from '../view/viewStore';
import type { Pool } from '../../../shared/pools/pool';
import { NOTHING_PREDICTED, predictedBy, type Predicted } from './predicted';
import { useSubjectStore } from './subjectStore';
import { useLabCache } from './useLabCache';

export const usePredictionStore = defineStore('prediction', () => {
  const lab = useLabStore();
  const view = useViewStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const sweeps = useSweepStore();
  const subject = useSubjectStore();

  const measuring = computed(() => measurement.running || sweeps.measuring);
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
  const { answerTo, refusalOf, forget, latest } = useLabCache({
    wanted: () => {
      if (tuning.unelectable !== null) return [];
      const isCovered = hasFaults(tuning.setup) && whyNone(tuning.setup, null) === null;
      const setups = isCovered ? [tuning.setup, tuning.healthy] : [tuning.healthy];
      return [...(isPaused.value ? [] : setups.map(simulationOf)), ...setups.map(calculationOf)];
    },
    keyOf: ({ setup, elections }) => `${setupKey(setup)} ${elections || machine.value}`,
    ask: ({ setup: { settings, system, own }, elections }) =>
      lab.lab().predict({ settings, system, faults: own, elections, seed: 1 }),
    mayAsk: () => isShown.value,
  });
  // The lab declines a simulation that reaches it during a measurement.
  watch(isPaused, (paused) => {
    if (!paused) forget(({ simulated }) => simulated === null);
  });

  /** Returns a setup's prediction, with the spurious elections and added delay of the machine's latest delays. */
  function exactFor(setup: Setup): Prediction | undefined {
    const calculated = answerTo(calculationOf(setup));
    const simulated = answerTo(simulationOf(setup));
    if (simulated === undefined || calculated === undefined) return simulated ?? calculated;
    const { spurious, addedDelayMs } = calculated;
    return { ...simulated, spurious, ...(addedDelayMs !== undefined && { addedDelayMs }) };
  }
  const exact = computed(() => exactFor(tuning.setup));
  /** The latest answer, if it can stand in for the pending one: of the same setup, or of a range in the same drag. */
  const standIn = computed<Prediction | undefined>(() => {
    if (latest.value === null) return undefined;
    const { question, answer } = latest.value;
    const isOfDrag = tuning.dragging && sameButTimeouts(question.setup, tuning.setup);
    return isOfDrag || sameSetup(question.setup, tuning.setup) ? answer : undefined;
  });
  /** The running cluster's prediction. A drag keeps the last simulated one instead of showing a formula's. */
  const estimate = computed<Prediction | undefined>(
    (last) => exact.value ?? (tuning.dragging && !standIn.value?.simulated ? last : standIn.value),
  );

  function predictionOf(setup: Setup, measured: Pool | null, known: Prediction | undefined): Predicted {
    const isStuck = tuning.stuck !== null && hasFaults(setup);
    const why =
      lab.scenario === null
        ? (tuning.unelectable ??
          (isStuck ? 'No prediction while nothing commits.' : whyNone(setup, measured)) ??
          known?.whyNoLeader ??
          refusalOf(simulationOf(setup)))
        : 'A scenario is open.';
    if (why !== null || known === undefined) return { ...NOTHING_PREDICTED, whyNone: why };
    // Hide the formulas' figure during a measurement: the simulation that replaces it waits until the end.
    if (measuring.value && known.simulated === null)
      return { ...NOTHING_PREDICTED, whyNone: 'The prediction follows when the measurement ends.' };
    const predicted = predictedBy(known);
    const isGivenUp = setup.system === undefined && answerTo(simulationOf(setup))?.simulated === null;
    return isGivenUp && predicted.splitShare === null ? { ...predicted, whyNone: TOO_COSTLY } : predicted;
  }
  /** The prediction for the running cluster, with its faults. */
  const shown = computed(() => predictionOf(tuning.setup, subject.result, estimate.value));
  const healthy = computed(() => predictionOf(tuning.healthy, subject.healthy, exactFor(tuning.healthy)));

  /** Why the cluster has no leader to crash even without faults, and what to change; null if it has or may have one. */
  const whyNoLeader = computed(
    () =>
      tuning.unelectable ??
      (tuning.settings.nodes < 3 ? null : (exactFor(tuning.healthy)?.whyNoLeader ?? null)),
  );

  return {
    healthy,
    whyNoLeader,
    shown,
    addedDelayMs: computed(() => estimate.value?.addedDelayMs),
    spurious: computed(() => estimate.value?.spurious ?? null),
    /** Whether the prediction for the running cluster is still to come. */
    isPending: computed(() => exact.value === undefined && shown.value.whyNone === null),
  };
});

const simulationOf = (setup: Setup) => ({ setup, elections: PREDICTED_ELECTIONS });
const calculationOf = (setup: Setup) => ({ setup, elections: 0 });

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
