import { computed, shallowReactive, shallowRef, watch, type ComputedRef } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { useLabStore } from '../cluster/labStore';
import { NO_FAULTS, sameButTimeouts, type Setup } from '../cluster/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { whyNoSurvival } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useViewStore } from '../view/viewStore';

/** Earlier answers that are kept, so that going back shows them at once. */
const KEPT = 40;

/**
 * A simulated answer about the healthy cluster on Live, requested one at a time.
 *
 * @param key changes with everything that `ask` reads
 */
export function useLabAnswer<Answer>(key: ComputedRef<string>, ask: () => Promise<Answer>) {
  const lab = useLabStore();
  const view = useViewStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const sweeps = useSweepStore();

  const answers = shallowReactive(new Map<string, Answer>());
  const failure = shallowRef<{ readonly key: string; readonly message: string } | null>(null);
  const last = shallowRef<{ readonly setup: Setup; readonly answer: Answer } | null>(null);
  const current = computed(() => (lab.scenario === null ? (answers.get(key.value) ?? null) : null));
  watch(current, (answer) => answer !== null && (last.value = { setup: tuning.healthy, answer }));
  /** Until the current answer arrives, the last one for other timeouts, so that marks and axes hold still. */
  const recent = computed(
    () =>
      current.value ??
      (last.value !== null && sameButTimeouts(last.value.setup, tuning.healthy) ? last.value.answer : null),
  );

  /** Why there is no answer; null if there is one, or will be. */
  const whyNone = computed(() => {
    if (lab.scenario !== null) return 'A scenario is open.';
    const failed = failure.value?.key === key.value ? failure.value.message : null;
    return whyNoSurvival(tuning.settings.nodes, NO_FAULTS) ?? failed;
  });

  /** Simulating would disturb a measurement, and delay the predictions that follow a slider. */
  const mayAsk = computed(
    () =>
      lab.connection.kind === 'connected' &&
      tuning.isKnown &&
      view.screen === 'live' &&
      !(measurement.running || measurement.starting || sweeps.measuring || tuning.dragging),
  );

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
    // The prediction for the settings themselves is requested first.
    { immediate: true, flush: 'post' },
  );

  return { current, recent, whyNone };
}
