import type { MachineDelays } from '../delays/machineDelays';
import type { DowntimeQuantiles, RunSummary } from '../results/runStatistics';
import type { Proportion } from '../basics/estimates';

/**
 * Differences up to these sizes count as agreement. The model is known to be off by about 2 ms of downtime and a few
 * tenths of a point of split votes, which a run of some thousand trials could otherwise report.
 */
export const TOLERANCE = {
  /** Downtime tolerance: a fraction of the predicted downtime, but at least `leastMs`. */
  downtime: { share: 0.05, leastMs: 2 },
  /** Split-vote tolerance: a fraction of min(p, 1 − p) for the predicted rate p, but at least `least`. */
  splitVotes: { share: 0.1, least: 0.01 },
} as const;

/** One downtime quantile, measured and predicted. A value is null if unknown, such as among capped trials. */
export interface QuantileComparison {
  readonly measuredMs: number | null;
  readonly predictedMs: number | null;
  /** Measured − predicted downtime. Positive if the cluster is slower than the model. */
  readonly differenceMs: number | null;
  /** Lower bound of the difference's 95% confidence interval. Null if too few trials lie beyond the quantile. */
  readonly lowMs: number | null;
  readonly highMs: number | null;
}

/**
 * The result of comparing a measurement with a prediction.
 * - `differs`: a difference exceeds the tolerance by more than the combined sampling error.
 * - `agrees`: no difference does.
 * - `too-few`: no difference does, but there are too few trials to detect any but a very large one.
 */
export type Verdict = 'agrees' | 'differs' | 'too-few';

export interface Agreement {
  readonly verdict: Verdict;
  /** Whether the cluster is slower or faster than the model; null unless downtimes differ. */
  readonly direction: 'slower' | 'faster' | null;
  /** The downtime tolerance at the predicted median. Null if that median is unknown. */
  readonly toleranceMs: number | null;
  /** Number of trials, including capped trials, which rank as longer than all others. */
  readonly trials: number;
  /** Two-sample Kolmogorov–Smirnov test of the downtimes. It does not affect the verdict. Null without trials. */
  readonly ks: {
    readonly distance: number;
    /** Critical value of the Kolmogorov–Smirnov distance at the 5% significance level. */
    readonly limit: number;
    /** The downtime at which the measured and predicted CDFs differ most. */
    readonly atMs: number;
    readonly measuredShare: number;
    readonly predictedShare: number;
  } | null;
  readonly p50: QuantileComparison;
  readonly p99: QuantileComparison;
  readonly splitVoteRate: RateComparison;
  /** The downtime verdict as text: "agrees: p50 −2.1 ms (95% CI −4.6 to +0.4, tolerance ±11 ms)". */
  readonly downtimeInWords: string;
  readonly splitVotesInWords: string;
}

/** The split-vote rate, measured and predicted. All rates are fractions from 0 to 1, not percentages. */
export interface RateComparison {
  readonly verdict: Verdict;
  readonly measured: Proportion;
  readonly predicted: number | null;
  /** Measured − predicted rate, with its 95% confidence interval. Null without trials or without a prediction. */
  readonly difference: {
    readonly value: number;
    readonly low: number;
    readonly high: number;
    readonly tolerance: number;
  } | null;
}

/** A run compared with a simulation that has its machine's delays, both for all trials and for clean trials only. */
export interface RunAgreement {
  readonly all: Agreement;
  readonly clean: Agreement;
  /** The machine's own delays, as included in `withMachine`. */
  readonly machine: MachineDelays;
  /** The simulation that `all` and `clean` are compared with. */
  readonly withMachine: Pick<RunAgreement['predicted'], 'elections' | 'splitVoteRate' | 'downtimeMs'>;
  /** The prediction for the run's settings, as Live and `predict` give it: without the machine's delays. */
  readonly predicted: {
    readonly elections: number;
    /** Predicted split-vote rate, 0 to 1. See `likelySplitShare`. */
    readonly splitVoteRate: number | null;
    readonly wins?: RunSummary['wins'];
    readonly downtimeMs: DowntimeQuantiles;
    /** Up to 1000 evenly spaced quantiles of the simulated downtimes, in ascending order. */
    readonly downtimesMs: readonly number[];
  };
}

/** Returns advice for a run that differs from its prediction, or null if nothing differs. */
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
