import { computed, watch, type ComputedRef } from 'vue';
import { useLabStore } from '../cluster/labStore';
import { NO_FAULTS, sameButTimeouts, setupKey, type Setup } from '../../../shared/pools/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { whyNoSurvival } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useViewStore } from '../view/viewStore';
import { usePredictionStore } from './predictionStore';
import { useLabCache } from './useLabCache';

/**
 * Whether a simulation may start. It would disturb a measurement, and delay the prediction for the current settings,
 * which shares its thread.
 */
export function useMaySimulate(): ComputedRef<boolean> {
  const lab = useLabStore();
  const view = useViewStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const sweeps = useSweepStore();
  const prediction = usePredictionStore();
  return computed(
    () =>
      lab.connection.kind === 'connected' &&
      tuning.isKnown &&
      view.screen === 'live' &&
      !prediction.isPending &&
      !(measurement.running || measurement.starting || sweeps.measuring || tuning.dragging),
  );
}

/** Provides the words that stand in for a prediction until it arrives. */
export function useWhyPending(): ComputedRef<string> {
  const measurement = useMeasurementStore();
  const sweeps = useSweepStore();
  return computed(() =>
    measurement.running || sweeps.measuring
      ? 'The prediction follows when the measurement ends.'
      : 'Predicting…',
  );
}

/**
 * Provides a simulation result for the Live screen's settings without faults.
 *
 * @param details returns the inputs of `ask` besides the setup
 * @param whyNot returns why the current settings have no answer, or null if they may have one
 * @param isTurn returns false while more urgent answers are missing
 */
export function useLabAnswer<Details, Answer>(
  details: () => Details,
  ask: (setup: Setup, details: Details) => Promise<Answer>,
  whyNot: () => string | null,
  isTurn: () => boolean = () => true,
) {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const maySimulate = useMaySimulate();

  const question = computed(() => ({ setup: tuning.healthy, details: details() }));
  const whyUnasked = computed(() =>
    lab.scenario === null
      ? (whyNoSurvival(tuning.settings.nodes, NO_FAULTS) ?? whyNot())
      : 'A scenario is open.',
  );
  const { latest, answerTo, refusalOf, isComplete, obtain, demand } = useLabCache({
    wanted: () => (whyUnasked.value === null ? [question.value] : []),
    keyOf: (asked) => setupKey(asked.setup) + JSON.stringify(asked.details),
    ask: (asked) => ask(asked.setup, asked.details),
    mayAsk: () => maySimulate.value && isTurn(),
  });
  const current = computed(() => (lab.scenario === null ? (answerTo(question.value) ?? null) : null));
  watch(current, (answer) => answer !== null && (latest.value = { question: question.value, answer }));

  return {
    current,
    isComplete,
    /** The current answer or, while it is pending, the last one if only timeouts changed, to keep charts stable. */
    recent: computed(() => {
      const last = latest.value;
      return (
        current.value ?? (last && sameButTimeouts(last.question.setup, tuning.healthy) ? last.answer : null)
      );
    }),
    /** Resolves to the answer to a question, by default that at the time of the call; null if there is none. */
    obtain: async (asked?: typeof question.value) =>
      asked !== undefined || whyUnasked.value === null
        ? ((await obtain(asked ?? question.value)) ?? null)
        : null,
    /** Like `obtain`, but throws an Error that says why there is no answer. */
    demand: async (asked?: typeof question.value): Promise<Answer> => {
      if (asked === undefined && whyUnasked.value !== null) throw new Error(whyUnasked.value);
      return await demand(asked ?? question.value);
    },
    /** Reason why there is no answer; null if one exists or is pending. */
    whyNone: computed(() => whyUnasked.value ?? refusalOf(question.value)),
  };
}
