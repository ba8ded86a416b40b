import { defineStore } from 'pinia';
import { computed } from 'vue';
import { hasNodeTimeouts, NO_RECOMMENDATION } from '../../../shared/cluster/nodeTimeouts';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { Improvement } from '../../../shared/predict/advice';
import { withTimeouts } from '../../../shared/predict/timeouts';
import { withChange, type WhatHelps } from '../../../shared/predict/improvement';
import { share } from '../../basics/share';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useRecommendationStore } from './recommendationStore';
import { useLabAnswer } from './useLabAnswer';

/** An offered change, with the design that it leads to. */
export interface OfferedDesign extends Improvement {
  readonly settings: ClusterSettings;
}

/** Store for what would help the Live screen's cluster more than a range, and for what splits its votes. */
export const useImprovementStore = defineStore('improvement', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const recommendation = useRecommendationStore();

  function whyNone(): string | null {
    if (tuning.healthy.system !== undefined) return 'Only the built-in nodes are tried with other changes.';
    return hasNodeTimeouts(tuning.healthy.settings) ? NO_RECOMMENDATION : null;
  }

  const answer = useLabAnswer(
    () => measurement.goals,
    ({ settings }, goals) => lab.lab().whatHelps({ settings, goals }),
    whyNone,
    () => recommendation.current !== null,
  );

  function offersIn(helps: WhatHelps | null, current = tuning.healthy.settings): OfferedDesign[] {
    return (helps?.improvements ?? []).map((improvement) => {
      const { change, recommended } = improvement;
      return {
        ...improvement,
        settings: withTimeouts(withChange(current, change), recommended),
      };
    });
  }

  return {
    /** The offered changes. They stay while only the timeouts change, so that their rows do. */
    offers: computed<OfferedDesign[]>((last) =>
      share(last, whyNone() === null ? offersIn(answer.recent.value) : []),
    ),
    /** Resolves to the offers for the settings at the time of the call. */
    async obtain(): Promise<OfferedDesign[]> {
      const { settings } = tuning.healthy;
      return offersIn(await answer.obtain(), settings);
    },
    /** The causes of split votes, or null while pending. They stay while only the timeouts change. */
    splitCauses: computed(() => answer.recent.value?.splitCauses ?? null),
    isComplete: computed(() => answer.isComplete.value || recommendation.whyNone !== null),
  };
});
