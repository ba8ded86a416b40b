import { defineStore } from 'pinia';
import { computed, shallowReactive, shallowRef, watch } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { useLabStore } from '../cluster/labStore';
import { NO_FAULTS, setupKey } from '../cluster/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { whyNoSurvival } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useViewStore } from '../view/viewStore';
import { builtInRecommendation, systemRecommendation, type LiveRecommendation } from './recommendation';

/** Earlier answers that are kept, so that going back shows them at once. */
const KEPT = 40;

/** The recommended range for the settings on Live. It is for the healthy cluster, whatever faults are in force. */
export const useRecommendationStore = defineStore('recommendation', () => {
  const lab = useLabStore();
  const view = useViewStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const sweeps = useSweepStore();

  const answers = shallowReactive(new Map<string, LiveRecommendation>());
  const failure = shallowRef<{ readonly key: string; readonly message: string } | null>(null);
  const key = computed(() => `${setupKey({ ...tuning.setup, own: NO_FAULTS })} ${measurement.target}`);
  const current = computed(() => (lab.scenario === null ? (answers.get(key.value) ?? null) : null));
  /** The last answer that was current, for what must hold still while the next is computed. */
  const recent = computed<LiveRecommendation | null>((last) => current.value ?? last ?? null);

  /** Why there is no recommendation; null if there is one, or will be. */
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
      !(measurement.running || sweeps.measuring || tuning.dragging),
  );

  let isAsking = false;
  async function ask(): Promise<void> {
    isAsking = true;
    while (mayAsk.value && current.value === null && whyNone.value === null) {
      const asked = key.value;
      const { settings, system } = tuning.setup;
      try {
        const answer = await (system === undefined
          ? builtInRecommendation(lab.lab(), settings, measurement.target)
          : systemRecommendation(lab.lab(), system, settings, measurement.target));
        answers.set(asked, answer);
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
      if (!isAsking) void ask();
    },
    // The prediction for the settings themselves is requested first.
    { immediate: true, flush: 'post' },
  );

  return { current, recent, whyNone };
});
