import { defineStore } from 'pinia';
import { computed } from 'vue';
import type { Proportion } from '../../../shared/basics/estimates';
import { crashOf } from '../../../shared/experiment/experiment';
import { addedDelayOf } from '../../../shared/predict/addedDelay';
import { verdictOn, type TargetVerdict } from '../../../shared/results/target';
import { experimentOf, sameSetup } from '../cluster/setup';
import { useMeasurementStore } from '../measurement/measurementStore';
import { asMeasured, requestToDecide } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { usePredictionStore } from './predictionStore';
import { useSubjectStore } from './subjectStore';

/** The split-vote rate of the settings on Live: measured if there are trials, else predicted. */
export interface Answer {
  readonly source: 'measured' | 'predicted';
  /** `n` is 0 for a prediction from the formula alone. */
  readonly splitVotes: Proportion;
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
  readonly verdict: TargetVerdict;
}

/** The Live screen's question: does this range meet the target, and which range does? */
export const useAnswerStore = defineStore('answer', () => {
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const subject = useSubjectStore();
  const prediction = usePredictionStore();

  const measured = computed(() => (subject.result?.summary.splitVoteRate.n ? subject.result : null));

  /** Null if neither is known. */
  const answer = computed((): Answer | null => {
    const judged = (splitVotes: Proportion) => ({
      splitVotes,
      verdict: verdictOn(splitVotes, measurement.target),
    });
    if (measured.value !== null) {
      const { splitVoteRate, downtimeMs } = measured.value.summary;
      return { source: 'measured', ...judged(splitVoteRate), p50Ms: downtimeMs.p50, p99Ms: downtimeMs.p99 };
    }
    const { splitShare, splitVotes, p50Ms, p99Ms } = prediction.shown;
    if (splitShare === null && splitVotes.n === 0) return null;
    return { source: 'predicted', ...judged(splitVotes), p50Ms, p99Ms };
  });

  /** What this machine's timers and disk add: during the measured trials, or else on the live cluster. */
  const added = computed(() => {
    if (measured.value !== null) return addedDelayOf(measured.value.experiment, measured.value.summary);
    const { addedDelayMs } = prediction;
    return addedDelayMs === undefined ? null : addedDelayOf(experimentOf(tuning.setup), { addedDelayMs });
  });

  const suggestion = computed(() =>
    typeof prediction.suggestion === 'string' ? null : prediction.suggestion,
  );
  /** The suggestion, unless the panel already has its range. */
  const other = computed(() =>
    suggestion.value === null || sameSetup(suggestion.value.setup, tuning.setup) ? null : suggestion.value,
  );
  const isConfirmed = computed(
    () => answer.value?.source === 'measured' && answer.value.verdict !== 'undecided',
  );

  /** Why the target cannot be measured now, or null. */
  const blocked = computed(
    () =>
      tuning.unmeasurable ??
      (measurement.options.kind === 'leader-crash'
        ? null
        : 'The target is measured on leader crashes: choose them in the measurement options.'),
  );

  /** Measures the range in the panel until the target is decided, counting earlier trials. */
  async function decide(): Promise<void> {
    const options = asMeasured(measurement.options, tuning.system);
    const earlier = subject.candidates.find(({ experiment }) => crashOf(experiment) === crashOf(options));
    const counts = earlier?.summary.splitVoteRate;
    if (
      earlier !== undefined &&
      counts !== undefined &&
      verdictOn(counts, measurement.target) !== 'undecided'
    )
      subject.selectedId = earlier.id;
    else await tuning.measure(requestToDecide(options, measurement.target, counts));
  }

  async function applyAndDecide(): Promise<void> {
    if (other.value === null || (await tuning.commit(other.value.setup.settings))) await decide();
  }

  return { answer, added, suggestion, other, isConfirmed, blocked, decide, applyAndDecide };
});
