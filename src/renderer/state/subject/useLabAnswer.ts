import { computed, shallowReactive, shallowRef, watch, type ComputedRef } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { useLabStore } from '../cluster/labStore';
import { NO_FAULTS, sameButTimeouts, type Setup } from '../../../shared/pools/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { whyNoSurvival } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useViewStore } from '../view/viewStore';
import { usePredictionStore } from './predictionStore';

/** Number of answers cached, so that returning to earlier settings shows them immediately. */
const KEPT = 40;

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
      (!prediction.lagging || prediction.healthy.whyNone !== null) &&
      !(measurement.running || measurement.starting || sweeps.measuring || tuning.dragging),
  );
}

/**
 * Requests and caches a simulation result for the Live screen's fault-free settings, one request at a time.
 *
 * @param key cache key, which must change whenever any input of `ask` does
 * @param whyNot returns why the current settings have no answer, or null if they may have one
 */
export function useLabAnswer<Answer>(
  key: ComputedRef<string>,
  ask: () => Promise<Answer>,
  whyNot: () => string | null = () => null,
) {
  const lab = useLabStore();
  const tuning = useTuningStore();

  const answers = shallowReactive(new Map<string, Answer>());
  const failure = shallowRef<{ readonly key: string; readonly message: string } | null>(null);
  const last = shallowRef<{ readonly setup: Setup; readonly answer: Answer } | null>(null);
  const current = computed(() => (lab.scenario === null ? (answers.get(key.value) ?? null) : null));
  watch(current, (answer) => answer !== null && (last.value = { setup: tuning.healthy, answer }));
  /** The current answer or, while it is pending, the last one if only timeouts changed, to keep charts stable. */
  const recent = computed(
    () =>
      current.value ??
      (last.value !== null && sameButTimeouts(last.value.setup, tuning.healthy) ? last.value.answer : null),
  );

  /** Reason why there is no answer; null if one exists or is pending. */
  const whyNone = computed(() => {
    if (lab.scenario !== null) return 'A scenario is open.';
    const failed = failure.value?.key === key.value ? failure.value.message : null;
    return whyNoSurvival(tuning.settings.nodes, NO_FAULTS) ?? whyNot() ?? failed;
  });

  const mayAsk = useMaySimulate();

  let isAsking = false;
  async function askUntilCurrent(): Promise<void> {
    isAsking = true;
    while (mayAsk.value && current.value === null && whyNone.value === null) {
      const [asked, setup] = [key.value, tuning.healthy];
      try {
        const answer = await ask();
        answers.set(asked, answer);
        last.value = { setup, answer };
        for (const old of [...answers.keys()].slice(0, -KEPT)) answers.delete(old);
      } catch (error) {
        failure.value = { key: asked, message: messageOf(error) };
      }
    }
    isAsking = false;
  }

  watch(
    [key, mayAsk, () => lab.scenario === null],
    () => {
      failure.value = null;
      if (!isAsking) void askUntilCurrent();
    },
    { immediate: true },
  );

  return { current, recent, whyNone };
}
