import { defineStore } from 'pinia';
import { computed } from 'vue';
import { useLabStore } from '../cluster/labStore';
import { hasNodeTimeouts, NO_RECOMMENDATION } from '../../../shared/cluster/nodeTimeouts';
import { setupKey } from '../../../shared/pools/setup';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useTuningStore } from '../tuning/tuningStore';
import { builtInRecommendation, systemRecommendation } from './recommendation';
import { useLabAnswer } from './useLabAnswer';

/** Store for the timeout range recommended for the Live screen's settings. Active faults are ignored. */
export const useRecommendationStore = defineStore('recommendation', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();

  const key = computed(() => `${setupKey(tuning.healthy)} ${measurement.target}`);
  return useLabAnswer(
    key,
    () => {
      const { settings, system } = tuning.healthy;
      return system === undefined
        ? builtInRecommendation(lab.lab(), settings, measurement.target)
        : systemRecommendation(lab.lab(), system, settings, measurement.target);
    },
    () => (hasNodeTimeouts(tuning.healthy.settings) ? NO_RECOMMENDATION : null),
  );
});
