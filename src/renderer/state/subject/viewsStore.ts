import { defineStore } from 'pinia';
import { ref, watch } from 'vue';
import { liveRequest } from '../../../shared/predict/liveRequest';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useViewStore } from '../view/viewStore';
import { useRecommendationStore } from './recommendationStore';
import { useLabAnswer } from './useLabAnswer';

/** Store for the Minimum view and the whole prediction, which are calculated only while shown, or for a design note. */
export const useViewsStore = defineStore('views', () => {
  const lab = useLabStore();
  const view = useViewStore();
  const measurement = useMeasurementStore();
  const recommendation = useRecommendationStore();
  const isWholeShown = ref(false);

  const tradeOff = useLabAnswer(
    () => measurement.goals,
    async (setup, goals) => {
      const { settings } = setup;
      const request = (await recommendation.obtain({ setup, details: goals }))?.ofSystem?.request;
      return request === undefined
        ? { request: liveRequest(settings, goals), tradeOff: await lab.lab().tradeOff({ settings, goals }) }
        : { request, tradeOff: await lab.lab().adviseTradeOff(request) };
    },
    () => recommendation.whyNone,
    () => view.designView === 'minimum' && recommendation.current !== null,
  );

  let isAdvising = false;
  const whole = useLabAnswer(
    () => measurement.goals,
    async (setup, goals) => {
      const ofSystem = (await recommendation.obtain({ setup, details: goals }))?.ofSystem;
      if (ofSystem) return ofSystem;
      if (measurement.starting || measurement.running)
        throw new Error('Nothing is simulated during a measurement.');
      isAdvising = true;
      return await lab
        .lab()
        .advise(liveRequest(setup.settings, goals))
        .finally(() => (isAdvising = false));
    },
    () => recommendation.whyNone,
    () => isWholeShown.value && recommendation.current !== null,
  );

  // The advisor has a thread of its own, which a measurement does not stop.
  watch([() => measurement.starting, isWholeShown], ([isStarting, isShown]) => {
    // The Advisor screen may have put its own question to that thread already.
    if (isAdvising && (isStarting || !isShown) && view.screen !== 'advisor')
      void lab.attempt((api) => api.stopAdvising());
  });

  return { tradeOff, whole, isWholeShown };
});
