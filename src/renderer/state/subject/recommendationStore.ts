import { defineStore } from 'pinia';
import { computed } from 'vue';
import { useLabStore } from '../cluster/labStore';
import { setupKey } from '../cluster/setup';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useTuningStore } from '../tuning/tuningStore';
import { builtInRecommendation, systemRecommendation } from './recommendation';
import { useLabAnswer } from './useLabAnswer';

/** The recommended range for the settings on Live. It is for the healthy cluster, whatever faults are in force. */
export const useRecommendationStore = defineStore('recommendation', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();

  const key = computed(() => `${setupKey(tuning.healthy)} ${measurement.target}`);
  return useLabAnswer(key, () => {
    const { settings, system } = tuning.healthy;
    return system === undefined
      ? builtInRecommendation(lab.lab(), settings, measurement.target)
      : systemRecommendation(lab.lab(), system, settings, measurement.target);
  });
});
