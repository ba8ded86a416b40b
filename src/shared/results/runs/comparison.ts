import { z } from 'zod';
import type { ExperimentKind } from '../../experiment/experimentKinds';
import { runIdSchema, type Damage, type RunInfo } from './run';
import type { SpuriousStatistics } from '../runStatistics';
import type { Proportion } from '../../basics/estimates';
import type { Step } from '../../basics/histogram';
import type { WhoWins } from '../whoWins';
import type { Winner } from '../wins';
import type { DifferingSetting } from './differingSettings';

export const MOST_COMPARED = 12;
export const comparisonRequestSchema = z
  .strictObject({
    runIds: z
      .array(runIdSchema)
      .min(2, 'a comparison needs at least two runs')
      .max(MOST_COMPARED, `at most ${MOST_COMPARED} runs can be compared at once`),
    baseline: runIdSchema,
    /** The trials to compare. `clean` excludes trials with a late timer, write, message or fault. */
    trials: z.enum(['all', 'clean']),
    /** Groups of runs with equal settings. Each is pooled under its first run, which must be in `runIds`. */
    pooled: z.array(z.array(runIdSchema)).max(MOST_COMPARED).optional(),
  })
  .refine(({ runIds }) => new Set(runIds).size === runIds.length, { error: 'each run may appear only once' })
  .refine(({ runIds, baseline }) => runIds.includes(baseline), {
    error: 'the baseline must be one of the runs',
  });
export type ComparisonRequest = z.infer<typeof comparisonRequestSchema>;

/** An estimate with its confidence interval. A bound is null if there are too few trials. */
export interface Estimate {
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
}

export const COMPARED_QUANTILES = { p50: 0.5, p90: 0.9, p95: 0.95, p99: 0.99 } as const;
export type ComparedQuantile = keyof typeof COMPARED_QUANTILES;

export interface ComparedRun extends Pick<RunInfo, 'experiment' | 'unknownSettings'> {
  readonly runId: string;
  readonly name: string;
  /** The settings in which the run differs from the others, such as "150–200 ms". */
  readonly label: string;
  /** Ids of this run and then of the runs pooled with it. */
  readonly runIds: readonly string[];
  readonly kind: ExperimentKind;
  readonly damage: Damage | null;
  /** Why the trials cannot be trusted, with a remedy. Absent if they can. */
  readonly doubt?: string | undefined;
  readonly trials: number;
  readonly clean: number;
  /** Number of trials that hit the time cap. They rank as longer than all other trials. */
  readonly capped: number;
  /** The split-vote rate. For a kind without elections, this and the first-term rate have n = 0 and a null value. */
  readonly splitVoteRate: Proportion;
  readonly firstTermSplitRate: Proportion;
  /** Each node's wins as a share of the trials that began with another leader. Empty if the run's nodes are alike. */
  readonly winners: readonly Winner[];
  /** The same wins as shares of all elections, or null if the run's nodes are alike. */
  readonly whoWins: WhoWins | null;
  /** Spurious-election statistics, or null if the run's kind does not measure them. */
  readonly spurious: SpuriousStatistics | null;
  /** Downtime quantiles in ms, each with a confidence interval from order statistics. */
  readonly downtimeMs: Readonly<Record<ComparedQuantile, Estimate>>;
  /** The empirical distribution function of downtime, ms. */
  readonly steps: readonly Step[];
  /** Half-width of the 95% confidence band around the downtime distribution function (Dvoretzky–Kiefer–Wolfowitz). */
  readonly bandHalfWidth: number;
}

export function damageInWords(runs: readonly Pick<ComparedRun, 'runId' | 'damage'>[]): string[] {
  return runs.flatMap(({ runId, damage }) =>
    damage === null ? [] : [`Run ${runId} is damaged: ${damage.words}`],
  );
}

export type ComparedMetric = 'medianMs' | 'p99Ms' | 'splitVoteRate' | 'spuriousRatio' | 'ks';

/**
 * A run compared with the baseline, as differences (run − baseline) or ratios (run ÷ baseline). The intervals and KS
 * limits of a whole comparison hold together with 95% confidence. Beside a verdict on ranges, the split-vote rate and the
 * p99 have that verdict's intervals instead, each at 95%.
 */
export interface RunDifference {
  readonly runId: string;
  /** Difference in median downtime, ms. All null if the downtimes are not comparable. */
  readonly medianMs: Estimate;
  /** Difference in p99 downtime, ms. All null if the downtimes are not comparable. */
  readonly p99Ms: Estimate;
  /** Difference of the split-vote rates, −1 to 1. */
  readonly splitVoteRate: Estimate;
  /** This run's spurious-election rate divided by the baseline's. All null unless both runs measure that rate. */
  readonly spuriousRatio: Estimate;
  /** Kolmogorov–Smirnov test of the two downtime distributions. Null without trials, or if they are not comparable. */
  readonly ks: { readonly distance: number; readonly limit: number } | null;
  /** The metrics in which the run differs significantly from the baseline. */
  readonly differsIn: readonly ComparedMetric[];
  readonly words: readonly string[];
  /** The sentence in `words` that reports the Kolmogorov–Smirnov test, or null if there is none. */
  readonly ksWords: string | null;
}

/** The verdict on runs that differ only in their design. A run with other hardware or too few trials is in neither list. */
export interface BestRange {
  readonly headline: string;
  readonly why: string;
  /** Ids of the best run, or of several that tie. Empty if every range is unstable, or the verdict is in doubt. */
  readonly best: readonly string[];
  readonly losers: readonly string[];
  /** Ids of the runs whose range is predicted not to keep a stable leader. */
  readonly unstable: readonly string[];
  /** The id of the run to use, which is one of `best`, or null. */
  readonly recommended: string | null;
  /** Whether that run ties with another, in the way that was predicted. */
  readonly isConfirmed: boolean;
  /** Ids of the runs that put the verdict in doubt. */
  readonly doubted: readonly string[];
}

export interface Comparison {
  readonly title: string;
  /** Phrases for the settings that all runs have in common. */
  readonly shared: readonly string[];
  readonly baseline: string;
  /** Null unless the runs differ only in their design, and two on the baseline's hardware can be judged. */
  readonly ranges: BestRange | null;
  /** Whether any run differs significantly from the baseline. */
  readonly differs: boolean;
  /** Number of tests behind the verdict: one per run and metric that could be compared with the baseline. */
  readonly tests: number;
  readonly runs: readonly ComparedRun[];
  /** The settings in which the runs differ, with values in the order of `runs`. */
  readonly settings: readonly DifferingSetting[];
  readonly differences: readonly RunDifference[];
  /** One sentence per run that repeats trials of another, as a copy of its folder does. Absent if none does. */
  readonly repeats?: readonly string[];
}

/** Returns the warnings on a comparison, apart from the doubts that its verdict gives. */
export function warningsOn({ runs, ranges, repeats = [] }: Comparison): string[] {
  const doubted = runs.filter(({ runId, doubt }) => doubt && !ranges?.doubted.includes(runId));
  return [
    ...damageInWords(runs),
    ...doubted.map(({ label, doubt = '' }) => `${label}: ${doubt}`),
    ...repeats.map((sentence) => `${sentence} They are not independent samples.`),
  ];
}
