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

/** `agrees`: the distance stays below its limit · `too-few`: no difference short of a huge one would show. */
export type Verdict = 'agrees' | 'differs' | 'too-few';

/** Downtimes and split votes of one set of trials against a prediction. */
export interface Agreement {
  readonly verdict: Verdict;
  /** Capped ones included: they count as longer than everything. */
  readonly trials: number;
  /** Two-sample Kolmogorov–Smirnov; null without trials. */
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
  /** `agrees`: the measured 95% interval contains the prediction. */
  readonly splitVoteRate: {
    readonly verdict: Verdict;
    readonly measured: Proportion;
    readonly predicted: number | null;
  };
  /** The verdict on downtimes in words: "agrees (KS 0.05, limit 0.14 at n = 100)". */
  readonly downtimeInWords: string;
  /** The verdict on split votes in words. */
  readonly splitVotesInWords: string;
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

/** Why clean trials that beat the model may say nothing about it; null where they do not, or all are clean. */
export function cleanTrialsCaveat({ all, clean }: Pick<RunAgreement, 'all' | 'clean'>): string | null {
  const { ks, splitVoteRate: splits } = clean;
  const isFaster = clean.verdict === 'differs' && ks !== null && ks.measuredShare > ks.predictedShare;
  const splitsLess = splits.verdict === 'differs' && splits.measured.high < (splits.predicted ?? 0);
  return (isFaster || splitsLess) && clean.trials < all.trials
    ? 'Clean trials can look better than the model, because trials with more terms are contaminated more often.'
    : null;
}
