import type { MachineDelays } from '../delays/machineDelays';
import type { Prediction } from './prediction';
import type { DowntimeQuantiles } from '../results/runStatistics';
import type { Proportion } from '../basics/estimates';

/** How a measured run compares with what is predicted for its settings on its machine. */

/**
 * The share of split votes that is predicted, 0 to 1: simulated where the simulation saw any (of one in a million, a
 * few thousand elections see none), else the formula's; null when neither is known.
 */
export function predictedSplitShare(prediction: Prediction | null): number | null {
  return likelySplitShare(
    prediction?.simulated?.summary.splitVoteRate,
    prediction?.theory.splitProbability ?? null,
  );
}

/** The same from a simulated rate and the formula's. */
export function likelySplitShare(simulated: Proportion | undefined, theory: number | null): number | null {
  return simulated !== undefined && simulated.successes > 0 ? simulated.value : theory;
}

/**
 * Differences up to these sizes count as agreement. The model is known to be off by about 2 ms of downtime and a few
 * tenths of a point of split votes, which any run of some thousand trials would otherwise report.
 */
export const TOLERANCE = {
  /** A share of the predicted downtime, and the least tolerance in ms. */
  downtime: { share: 0.05, leastMs: 2 },
  /** A share of the predicted rate or of its complement, whichever is smaller, and the least tolerance. */
  splitVotes: { share: 0.1, least: 0.01 },
} as const;

/** One quantile of downtime, measured and predicted. Null where it is not known, as in a censored tail. */
export interface QuantileComparison {
  readonly measuredMs: number | null;
  readonly predictedMs: number | null;
  /** Measured − predicted: above 0 the cluster is slower than the model. */
  readonly differenceMs: number | null;
  /** The difference's 95% interval; a bound is null where too few trials lie beyond the quantile to know it. */
  readonly lowMs: number | null;
  readonly highMs: number | null;
}

/**
 * `differs`: a difference exceeds the tolerance by more than the sampling error of measurement and prediction.
 * `agrees`: none does. `too-few`: none does, but so few trials would show only a huge one.
 */
export type Verdict = 'agrees' | 'differs' | 'too-few';

/** Downtimes and split votes of one set of trials against a prediction. */
export interface Agreement {
  /** The verdict on downtimes. */
  readonly verdict: Verdict;
  /** Whether the cluster is slower or faster than the model; null unless downtimes differ. */
  readonly direction: 'slower' | 'faster' | null;
  /** The tolerance at the predicted median, ms; null where that median is unknown. */
  readonly toleranceMs: number | null;
  /** Capped ones included: they count as longer than everything. */
  readonly trials: number;
  /** Two-sample Kolmogorov–Smirnov, which has no tolerance and does not decide the verdict; null without trials. */
  readonly ks: {
    readonly distance: number;
    /** Exceeded by chance one time in twenty. */
    readonly limit: number;
    /** The downtime at which the distance is greatest, and the shares at or below it. */
    readonly atMs: number;
    readonly measuredShare: number;
    readonly predictedShare: number;
  } | null;
  readonly p50: QuantileComparison;
  readonly p99: QuantileComparison;
  readonly splitVoteRate: RateComparison;
  /** The verdict on downtimes in words: "agrees: p50 −2.1 ms (95% CI −4.6 to +0.4, tolerance ±11 ms)". */
  readonly downtimeInWords: string;
  /** The verdict on split votes in words. */
  readonly splitVotesInWords: string;
}

/** The split-vote rate, measured and predicted. All numbers are shares, not percentage points. */
export interface RateComparison {
  readonly verdict: Verdict;
  readonly measured: Proportion;
  readonly predicted: number | null;
  /** Measured − predicted, with its 95% interval; null without trials or without a prediction. */
  readonly difference: {
    readonly value: number;
    readonly low: number;
    readonly high: number;
    readonly tolerance: number;
  } | null;
}

/** A run beside what is predicted for it. */
export interface RunAgreement {
  readonly all: Agreement;
  readonly clean: Agreement;
  /** What the machine was taken to add. */
  readonly machine: MachineDelays;
  readonly predicted: {
    readonly elections: number;
    /** Share of elections with a split term, 0 to 1: simulated where the simulation saw any, else the formula's. */
    readonly splitVoteRate: number | null;
    readonly downtimeMs: DowntimeQuantiles;
    /** Ascending; at most a thousand evenly spaced ranks of the simulated ones, ms. */
    readonly downtimesMs: readonly number[];
    readonly assumptions: readonly string[];
  };
}

/** What to do about a difference, in sentences; null where nothing differs. */
export function adviceOnDifference({ all, clean }: Pick<RunAgreement, 'all' | 'clean'>): string | null {
  if (!differs(all) && !differs(clean)) return null;
  if (clean.verdict === 'agrees' && !differs(clean))
    return 'The clean trials agree with the model, so the contaminated ones cause the difference. Measure again on a less busy machine.';
  const splitsLess =
    clean.splitVoteRate.verdict === 'differs' && (clean.splitVoteRate.difference?.value ?? 0) < 0;
  if ((clean.direction === 'faster' || splitsLess) && clean.trials < all.trials)
    return 'Clean trials can look better than the model, because trials with more terms are contaminated more often. Use the figures for all trials, or measure again on a less busy machine.';
  return 'For this machine, use the measured figures. If the difference remains with other programs closed, the model does not fit these settings.';
}

function differs({ verdict, splitVoteRate }: Agreement): boolean {
  return verdict === 'differs' || splitVoteRate.verdict === 'differs';
}
