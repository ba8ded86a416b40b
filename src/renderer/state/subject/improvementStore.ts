import { defineStore } from 'pinia';
import { computed } from 'vue';
import { hasNodeTimeouts, NO_RECOMMENDATION } from '../../../shared/cluster/nodeTimeouts';
import { timeoutsOf, withTimeouts } from '../../../shared/predict/advice';
import { improvementInWords, withChange } from '../../../shared/predict/improvement';
import { rangeInWords } from '../../basics/format';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useApplying } from '../tuning/useApplying';
import { useRecommendationStore } from './recommendationStore';
import { useLabAnswer } from './useLabAnswer';

/** Store for what would help the Live screen's cluster more than a range, and for what splits its votes. */
export const useImprovementStore = defineStore('improvement', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const recommendation = useRecommendationStore();
  const applying = useApplying();

  function whyNone(): string | null {
    if (tuning.healthy.system !== undefined) return 'Only the built-in nodes are tried with other changes.';
    return hasNodeTimeouts(tuning.healthy.settings) ? NO_RECOMMENDATION : null;
  }

  const answer = useLabAnswer(
    () => measurement.target,
    ({ settings }, target) => lab.lab().whatHelps({ settings, target }),
    whyNone,
    () => recommendation.current !== null,
  );

  /** The best improvement with its words, or null if there is none or it is pending. */
  const best = computed(() => {
    const [improvement] = answer.current.value?.improvements ?? [];
    const { current } = recommendation;
    if (improvement === undefined || current === null) return null;
    const advised = { ...timeoutsOf(current.settings), outlook: current.outlook };
    return {
      improvement,
      brief: improvementInWords(improvement, advised, 'brief'),
      full: improvementInWords(improvement, advised, 'full'),
    };
  });

  /** Applies the best improvement with its range, as one step that Undo reverts. */
  async function apply(): Promise<void> {
    if (best.value === null) return;
    const { change, recommended } = best.value.improvement;
    const wanted = withTimeouts(withChange(tuning.wanted, change), recommended);
    await applying.applyUndoably(
      `Applied: ${best.value.brief.action}, at ${rangeInWords(recommended)}.`,
      wanted,
    );
  }

  return {
    best,
    apply,
    /** The causes of split votes, or null while pending. They stay while only the timeouts change. */
    splitCauses: computed(() => answer.recent.value?.splitCauses ?? null),
    isComplete: computed(() => answer.isComplete.value || recommendation.whyNone !== null),
  };
});
