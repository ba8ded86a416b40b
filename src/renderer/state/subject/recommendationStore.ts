import { defineStore } from 'pinia';
import { useLabStore } from '../cluster/labStore';
import { hasNodeTimeouts, NO_RECOMMENDATION } from '../../../shared/cluster/nodeTimeouts';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useTuningStore } from '../tuning/tuningStore';
import { builtInRecommendation, systemRecommendation } from './recommendation';
import { useLabAnswer } from './useLabAnswer';

/** Store for the timeout range recommended for the Live screen's settings. Active faults are ignored. */
export const useRecommendationStore = defineStore('recommendation', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();

  return useLabAnswer(
    () => measurement.goals,
    ({ settings, system }, goals) =>
      system === undefined
        ? builtInRecommendation(lab.lab(), settings, goals)
        : systemRecommendation(lab.lab(), system, settings, goals),
    () => (hasNodeTimeouts(tuning.healthy.settings) ? NO_RECOMMENDATION : null),
  );
});
