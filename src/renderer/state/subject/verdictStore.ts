import { defineStore } from 'pinia';
import { computed } from 'vue';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import type { Pool } from '../../../shared/pools/pool';
import {
  comparablePools,
  judgedRange,
  rangeRows,
  standingIn,
  type RangeRow,
} from '../../../shared/pools/rangeRows';
import { faultsInWords, sameTimeouts, setupOf } from '../../../shared/pools/setup';
import { timeoutsOf } from '../../../shared/predict/advice';
import { comparisonLimits } from '../../../shared/results/comparisonLimits';
import { bestMeasured, chosenRange, lossOf, type JudgedRange } from '../../../shared/pools/measuredRanges';
import { verdictOn } from '../../../shared/results/target';
import { same } from '../../../shared/basics/same';
import { percent } from '../../basics/format';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { asMeasured, modeOf } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useAnswerStore } from './answerStore';
import { isDegraded, useRangesStore } from './rangesStore';
import { predictedRange } from './recommendation';
import { useRecommendationStore } from './recommendationStore';
import { useSubjectStore } from './subjectStore';

/** The action of the `U` key. */
export type Offer =
  /** `rival` is null while the recommendation is pending. */
  | { readonly kind: 'compare'; readonly rival: ClusterSettings | null }
  | { readonly kind: 'use'; readonly settings: ClusterSettings; readonly id: string }
  /** Measures one range until its result is conclusive. Null `settings` keep the tuning panel's. */
  | { readonly kind: 'settle'; readonly settings: ClusterSettings | null };

/** The main action on a cluster without faults. */
export type Step = 'decideTarget' | 'compare' | 'measure' | 'use' | 'export';

/** Store for the Live screen's one verdict on which timeout range to use, its table and its main action. */
export const useVerdictStore = defineStore('verdict', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const recommendation = useRecommendationStore();
  const ranges = useRangesStore();
  const subject = useSubjectStore();
  const answers = useAnswerStore();

  const healthy = computed(() => ranges.pools.filter((pool) => !isDegraded(pool)));
  const finished = computed(() => healthy.value.filter((pool) => !ranges.isRunning(pool)));
  const compared = computed(() => comparablePools(finished.value, subject.isOwn));
  const poolAt = (settings: ClusterSettings | null, among: readonly Pool[] = compared.value) =>
    among.find(({ experiment }) => settings !== null && sameTimeouts(experiment.cluster, settings));
  const settingsOf = (id: string | undefined): ClusterSettings | null => {
    const pool = compared.value.find((one) => one.id === id);
    return pool === undefined ? null : ranges.withTimeoutsOf(pool.experiment.cluster);
  };

  /** The compared ranges with their figures; empty until the stability of all is known. */
  const judged = computed((): JudgedRange[] => {
    const known = compared.value.flatMap((pool) => {
      const stability = ranges.stabilityOf(pool.experiment.cluster);
      return stability === undefined ? [] : judgedRange(pool, stability, measurement.target);
    });
    return known.length === compared.value.length ? known : [];
  });
  const measured = computed(() => bestMeasured(judged.value));
  /** Whether a range has enough trials to be judged. */
  const isMeasured = (settings: ClusterSettings, among = compared.value): boolean =>
    among.some(
      ({ id, experiment, summary }) =>
        sameTimeouts(experiment.cluster, settings) &&
        (summary.downtimeMs.p99 !== null || standingIn(measured.value, id) === 'loses'),
    );

  /** One of the best measured ranges that is better than the prediction for the recommended one, if that is not measured. */
  const overruling = computed(() => {
    const { current } = recommendation;
    if (current === null || isMeasured(current.settings)) return undefined;
    const predicted = predictedRange(current, measurement.target);
    return (measured.value?.best ?? judged.value).find((range) => lossOf(predicted, range) !== null);
  });

  /** Whether the recommended range is predicted to meet a target that no measurement has decided yet. */
  const isTargetOpen = computed(() => {
    const { current } = recommendation;
    const { target } = measurement;
    if (target === null || current === null || current.outlook.splitVotes > target) return false;
    if (judged.value.some(({ lacksTarget, risk }) => !lacksTarget && risk === null)) return false;
    const counts = poolAt(current.settings)?.summary.splitVoteRate;
    return counts === undefined || verdictOn(counts, target) === 'undecided';
  });

  const chosen = computed(() => {
    const preferred = [recommendation.recent?.settings ?? null, tuning.settings].map(
      (one) => poolAt(one)?.id,
    );
    return measured.value === null ? undefined : chosenRange(measured.value, preferred);
  });

  const isPending = computed(() => recommendation.current === null && recommendation.whyNone === null);
  const step = computed((): Step => {
    if (!KIND_TRAITS[measurement.options.kind].elects) return 'measure';
    // Measure could not add the current range to a verdict on trials of another method, so any method counts then.
    const isCurrentMeasured = isMeasured(
      tuning.settings,
      (measured.value === null ? compared : finished).value,
    );
    if (measurement.options.kind === 'leader-crash') {
      if (isTargetOpen.value) return 'decideTarget';
      if (isPending.value && !(isCurrentMeasured && measured.value !== null)) return 'compare';
      if (answers.other !== null && !isMeasured(answers.other) && overruling.value === undefined)
        return 'compare';
    }
    if (!isCurrentMeasured) return 'measure';
    const best = settingsOf(chosen.value?.id);
    return best === null || sameTimeouts(best, tuning.settings) ? 'export' : 'use';
  });

  /** The verdict of the measurements, or null while the prediction is shown instead. */
  const verdict = computed(() => {
    const isPredicted = step.value === 'decideTarget' || (step.value === 'compare' && !isPending.value);
    if (isPredicted || measurement.running || measured.value === null || chosen.value === undefined)
      return null;
    return { ...measured.value, chosen: chosen.value };
  });
  /** The one range that the screen advises, or null if there is none yet. */
  const advised = computed(
    () =>
      settingsOf((verdict.value?.chosen ?? overruling.value)?.id) ?? recommendation.recent?.settings ?? null,
  );

  /**
   * The trials that the histogram draws beside those on screen: of the advised range, else of the current range's last
   * rival, else of the strongest other range. Beside trials with faults, those without.
   */
  const rivalPool = computed(() => {
    if (subject.result !== null && isDegraded(subject.result)) return subject.healthy;
    const current = timeoutsOf(tuning.settings);
    const lastCompared = measurement.compared?.some((one) => same(one, current)) ? measurement.compared : [];
    const ranked = [...(measured.value?.best ?? []), ...judged.value].map(({ timeouts }) => timeouts);
    const among = [...healthy.value.filter(ranges.isRunning), ...compared.value];
    const [first = null] = [timeoutsOf(advised.value ?? tuning.settings), ...lastCompared, ...ranked]
      .filter((timeouts) => !same(timeouts, current))
      .flatMap((timeouts) =>
        among.filter(({ experiment }) => same(timeoutsOf(experiment.cluster), timeouts)),
      );
    return first;
  });

  const offer = computed((): Offer => {
    if (tuning.faults === null && step.value === 'use' && chosen.value !== undefined)
      return { kind: 'use', settings: settingsOf(chosen.value.id) ?? tuning.settings, id: chosen.value.id };
    if (step.value === 'compare' && (isPending.value || tuning.faults === null))
      return { kind: 'compare', rival: answers.other };
    if (tuning.faults !== null || step.value === 'decideTarget')
      return { kind: 'settle', settings: answers.other };
    const tied = verdict.value?.best.map(({ id }) => settingsOf(id)) ?? [];
    const other = [advised.value, ...tied].find((one) => one !== null && !sameTimeouts(one, tuning.settings));
    return other ? { kind: 'compare', rival: other } : { kind: 'settle', settings: null };
  });

  async function compareWith(other: ClusterSettings): Promise<void> {
    const options = asMeasured(measurement.options, tuning.system);
    const { minTrials } = comparisonLimits(options.fast);
    const sides = [tuning.settings, other].map((settings) => {
      const pool = poolAt(settings, finished.value.filter(subject.isOwn));
      return {
        timeouts: timeoutsOf(settings),
        earlier: pool?.independent.map(({ of }) => of) ?? [],
        isMeasured: (pool?.summary.trials ?? 0) >= minTrials,
        winsTie: sameTimeouts(settings, advised.value ?? tuning.settings),
      };
    });
    // If both ranges have their trials and still tie, only more trials of both can help.
    const isRepeated = sides.every(({ isMeasured }) => isMeasured);
    await tuning.measure({
      ranges: sides.map((side) => ({ ...side, isMeasured: side.isMeasured && !isRepeated })),
      crash: options.crash,
      ...modeOf(options),
      target: measurement.target,
    });
  }

  async function takeOffer(): Promise<void> {
    const taken = offer.value;
    if (taken.kind === 'use') await ranges.select(taken.id);
    else if (taken.kind === 'settle') await answers.applyAndSettle(taken.settings);
    else if (taken.rival !== null) await compareWith(taken.rival);
  }

  function predictionFor(settings: ClusterSettings): RangeRow['predicted'] {
    const { answer } = answers;
    if (sameTimeouts(settings, tuning.settings)) return answer?.source === 'predicted' ? answer : undefined;
    const outlook = recommendation.recent?.outlook;
    return outlook && { rate: percent(outlook.splitVotes), p99Ms: outlook.p99DowntimeMs };
  }

  const rows = computed((): RangeRow[] => {
    if (lab.scenario !== null || !tuning.isKnown) return [];
    const other =
      advised.value !== null && !sameTimeouts(advised.value, tuning.settings) ? [advised.value] : [];
    const unmeasured = [tuning.settings, ...other].filter((one) => poolAt(one, healthy.value) === undefined);
    const voters = lab.running === null ? [] : votersOf(lab.running);
    const all = rangeRows(ranges.pools, unmeasured).map(({ id, label, detail, settings, measured: pool }) => {
      const faults = pool && faultsInWords(setupOf(pool.experiment), voters);
      const standsForRange = pool === null || pool === (poolAt(settings) ?? poolAt(settings, healthy.value));
      return {
        id,
        label,
        detail: [faults, detail].filter(Boolean).join(', '),
        isRunning: ranges.isRunning(pool),
        isCurrent: !faults && sameTimeouts(settings, tuning.settings),
        isRecommended: standsForRange && advised.value !== null && sameTimeouts(settings, advised.value),
        standing: standingIn(verdict.value, id),
        stability: faults ? undefined : ranges.stabilityOf(settings),
        predicted: pool === null ? predictionFor(settings) : undefined,
        measured: pool,
      };
    });
    const hasFaults = ({ measured: pool }: (typeof all)[number]) => Number(pool !== null && isDegraded(pool));
    return all.sort((a, b) => hasFaults(a) - hasFaults(b));
  });

  return { step, verdict, overruling, advised, rivalPool, offer, rows, takeOffer };
});
