import { defineStore } from 'pinia';
import { computed } from 'vue';
import type { Proportion } from '../../../shared/basics/estimates';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { addedDelayOf } from '../../../shared/predict/addedDelay';
import { isP99Uncertain } from '../../../shared/predict/measuredRanges';
import { hasHeadlineRate } from '../../../shared/results/headlineRate';
import { verdictOn } from '../../../shared/results/target';
import { percent } from '../../basics/format';
import { experimentOf, sameSetup } from '../../../shared/pools/setup';
import { useMeasurementStore } from '../measurement/measurementStore';
import {
  asMeasured,
  isConfirmed,
  requestOf,
  requestToConfirm,
  requestToDecide,
} from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useToastStore } from '../view/toastStore';
import type { Pool } from '../../../shared/pools/pool';
import { predictedRate, type Predicted } from './predicted';
import { usePredictionStore } from './predictionStore';
import { useRecommendationStore } from './recommendationStore';
import { useResultsStore } from './resultsStore';
import { useSubjectStore } from './subjectStore';

/** Split-vote rate and downtime of the Live screen's settings: measured if there are trials, else predicted. */
export interface Answer {
  readonly source: 'measured' | 'measuring' | 'predicted';
  readonly rate: string;
  /** Split-vote proportion with its confidence interval. `n` is 0 for a prediction from the formula alone. */
  readonly splitVotes: Proportion;
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
  readonly isP99Uncertain?: boolean;
}

export const SETTINGS_CHANGED = 'Nothing was measured, because the settings have changed since the click.';

/** Store for the Live screen's verdict on the current timeout range, and for confirming a recommended one. */
export const useAnswerStore = defineStore('answer', () => {
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const subject = useSubjectStore();
  const results = useResultsStore();
  const prediction = usePredictionStore();
  const recommendation = useRecommendationStore();

  const withTrials = (pool: Pool | null | undefined) =>
    pool?.summary.splitVoteRate.n && hasHeadlineRate(pool.summary) ? pool : null;
  const measured = computed(() => withTrials(subject.result));

  function answerOf(pool: Pool | null, predicted: Predicted): Answer | null {
    if (pool !== null) {
      const { splitVoteRate, downtimeMs } = pool.summary;
      const source = results.runningIds.includes(pool.id) ? 'measuring' : 'measured';
      const rate = percent(splitVoteRate.value);
      return {
        source,
        rate,
        splitVotes: splitVoteRate,
        p50Ms: downtimeMs.p50,
        p99Ms: downtimeMs.p99,
        isP99Uncertain: isP99Uncertain(pool.summary),
      };
    }
    const { splitShare, splitVotes, p50Ms, p99Ms } = predicted;
    if (splitShare === null && splitVotes.n === 0) return null;
    return { source: 'predicted', rate: predictedRate(predicted), splitVotes, p50Ms, p99Ms };
  }
  /** Split-vote rate and downtime of the running cluster, with its faults; null if neither measured nor predicted. */
  const answer = computed(() => answerOf(measured.value, prediction.shown));
  /** The same figures without faults, to which the goals apply. */
  const healthy = computed(() => answerOf(withTrials(subject.healthy), prediction.healthy));

  /**
   * Delay that this machine's timers and disk add, from the measured trials or else the live cluster; null if unknown.
   */
  const added = computed(() => {
    if (measured.value !== null) return addedDelayOf(measured.value.experiment, measured.value.summary);
    const { fast, flush } = asMeasured(measurement.options, tuning.system);
    // Fast mode without flushing charges the write time alone, so this machine's disk does not apply.
    if (fast && !flush) return null;
    const { addedDelayMs } = prediction;
    return addedDelayMs === undefined ? null : addedDelayOf(experimentOf(tuning.setup), { addedDelayMs });
  });

  /** The recommended settings, or null if there are none or the tuning panel already has them. */
  const other = computed(() => {
    const settings = recommendation.current?.settings;
    return settings === undefined || sameSetup({ ...tuning.setup, settings }, tuning.setup) ? null : settings;
  });

  /** Whether more trials would add nothing: the target is decided, or without one the rate is precise. */
  const isEnough = (counts: Proportion): boolean =>
    measurement.goals.splitVotes === null
      ? isConfirmed(counts)
      : verdictOn(counts, measurement.goals.splitVotes) !== 'undecided';
  const isSettled = computed(() => {
    const pool = withTrials(subject.healthy);
    return pool !== null && isEnough(pool.summary.splitVoteRate);
  });

  /** Why no trial could begin, or null. A cold start needs no leader, and an observation none that lasts. */
  const leaderless = computed(() => {
    const { kind } = measurement.options;
    if (kind === 'cold-start') return null;
    return KIND_TRAITS[kind].struck ? prediction.whyNoLeader : tuning.unelectable;
  });
  /** Why Measure cannot start now, or null. */
  const unmeasurable = computed(() => tuning.unmeasurable ?? leaderless.value);
  /** Why ranges cannot be compared now, or null. */
  const incomparable = computed(
    () =>
      tuning.unmeasurableWithoutFaults ??
      leaderless.value ??
      (measurement.options.kind === 'leader-crash'
        ? null
        : 'A range is measured on leader crashes: choose them in the measurement options.'),
  );
  /** Why the current range cannot be measured without faults now, or null. */
  const blocked = computed(() => {
    const needsLiveCluster = tuning.faults !== null && !asMeasured(measurement.options, tuning.system).fast;
    const why = 'Outside fast mode, the live cluster itself is measured. Undo its faults first.';
    return incomparable.value ?? (needsLiveCluster ? why : null);
  });

  /** Measures the tuning panel's range without the live cluster's faults, by default as Measure would. */
  function measureHealthy(
    request = requestOf(asMeasured(measurement.options, tuning.system), tuning.healthy),
  ): Promise<void> {
    return tuning.measure({ ...request, ...(tuning.faults !== null && { withoutFaults: true }) });
  }

  /**
   * Measures the tuning panel's range until the target is decided or the rate precise, unless earlier trials suffice.
   */
  async function settle(): Promise<void> {
    const { splitVotes: target } = measurement.goals;
    const options = asMeasured(measurement.options, tuning.system);
    const earlier = subject.continued;
    const counts = earlier?.summary.splitVoteRate;
    if (earlier !== undefined && counts !== undefined && isEnough(counts)) subject.selectedId = earlier.id;
    else
      await measureHealthy(
        target === null ? requestToConfirm(options) : requestToDecide(options, target, counts),
      );
  }

  /** Applies the settings (null keeps the tuning panel's), then measures until the result is conclusive. */
  async function applyAndSettle(settings: ClusterSettings | null): Promise<void> {
    if (settings === null) return settle();
    const applied = tuning.commit(settings);
    const wanted = tuning.healthy;
    if (!(await applied)) return;
    if (sameSetup(wanted, tuning.healthy)) await settle();
    else useToastStore().problem(SETTINGS_CHANGED);
  }

  return {
    answer,
    healthy,
    added,
    other,
    isSettled,
    unmeasurable,
    incomparable,
    blocked,
    measureHealthy,
    applyAndSettle,
  };
});
