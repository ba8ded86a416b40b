import { z } from 'zod';
import type { ExperimentKind } from '../../experiment/experimentKinds';
import { runIdSchema, type Damage } from './run';
import type { SpuriousStatistics } from '../runStatistics';
import type { Proportion } from '../../basics/estimates';
import type { Step } from '../../basics/histogram';
import type { DifferingSetting } from './differingSettings';

/** Runs beside each other. */

export const MOST_COMPARED = 12;
export const comparisonRequestSchema = z
  .strictObject({
    runIds: z
      .array(runIdSchema)
      .min(2, 'a comparison needs at least two runs')
      .max(MOST_COMPARED, `at most ${MOST_COMPARED} runs can be compared at once`),
    /** The run that the others are compared with. */
    baseline: runIdSchema,
    /** `clean`: without trials that had a timer too late. */
    trials: z.enum(['all', 'clean']),
    /** Groups of equal runs. All trials of a group count for its first run, which is one of `runIds`. */
    pooled: z.array(z.array(runIdSchema).max(MOST_COMPARED)).max(MOST_COMPARED).optional(),
  })
  .refine(({ runIds }) => new Set(runIds).size === runIds.length, { error: 'each run may appear only once' })
  .refine(({ runIds, baseline }) => runIds.includes(baseline), {
    error: 'the baseline must be one of the runs',
  });
export type ComparisonRequest = z.infer<typeof comparisonRequestSchema>;

/** An estimate with its 95% interval; a bound is null with too few trials. */
export interface Estimate {
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
}

export const COMPARED_QUANTILES = { p50: 0.5, p90: 0.9, p95: 0.95, p99: 0.99 } as const;
export type ComparedQuantile = keyof typeof COMPARED_QUANTILES;

export interface ComparedRun {
  readonly runId: string;
  readonly name: string;
  /** The settings in which the run differs from the others, such as "150–200 ms". */
  readonly label: string;
  /** The run itself, then the runs that are pooled with it. */
  readonly runIds: readonly string[];
  readonly kind: ExperimentKind;
  readonly damage: Damage | null;
  readonly trials: number;
  readonly clean: number;
  /** Of them, how many hit the time cap: known to be longer than it, and counted as longer than everything. */
  readonly capped: number;
  /** Of a kind that needs no election both rates are of no trials, and not known. */
  readonly splitVoteRate: Proportion;
  readonly firstTermSplitRate: Proportion;
  /** Null where trials are not watched for them. */
  readonly spurious: SpuriousStatistics | null;
  /** Downtime, ms, each with its order-statistic interval. */
  readonly downtimeMs: Readonly<Record<ComparedQuantile, Estimate>>;
  /** The distribution function of downtime, ms. */
  readonly steps: readonly Step[];
  /** Half the height of its 95% band (Dvoretzky–Kiefer–Wolfowitz). */
  readonly bandHalfWidth: number;
}

/** A sentence for each run that is damaged. */
export function damageInWords(runs: readonly Pick<ComparedRun, 'runId' | 'damage'>[]): string[] {
  return runs.flatMap(({ runId, damage }) =>
    damage === null ? [] : [`Run ${runId} is damaged: ${damage.words}`],
  );
}

/** One run against the baseline: its own value less the baseline's, or divided by it. */
export interface RunDifference {
  readonly runId: string;
  /** Difference of the medians, ms, with a bootstrap interval; null where only one of them is of outages. */
  readonly medianMs: Estimate;
  /** Difference of the split-vote rates, −1 to 1, with Newcombe's interval. */
  readonly splitVoteRate: Estimate;
  /**
   * Ratio of the rates of spurious elections, this run's ÷ the baseline's; all null where one is not watched for them.
   */
  readonly spuriousRatio: Estimate;
  /** Kolmogorov–Smirnov; null without trials, and as above. */
  readonly ks: { readonly distance: number; readonly limit: number } | null;
  /** The same for people, one sentence each. */
  readonly words: readonly string[];
  /** The sentence of `words` that reports `ks`; null without one. */
  readonly ksWords: string | null;
}

export interface Comparison {
  readonly baseline: string;
  readonly runs: readonly ComparedRun[];
  /** Only those that differ, in the order of `runs`. */
  readonly settings: readonly DifferingSetting[];
  readonly differences: readonly RunDifference[];
}
