import { z } from 'zod';
import { plural } from '../basics/format';
import { SAFETY_PROPERTIES } from '../safety/violation';
import { availabilityStatisticsSchema } from './availability';
import { failedTermClassSchema, SPURIOUS_CAUSES } from './trialRecord';

const unit = z.number().min(0).max(1);
export const proportionSchema = z.object({
  value: unit.nullable(),
  low: unit,
  high: unit,
  successes: z.int(),
  n: z.int(),
  unknown: z.int().optional(),
});
const ms = z.number().nullable();
/** A distribution summarised by its values at evenly spaced ranks, ascending, ms. */
const spread = z.array(z.number()).readonly().optional();
/** Quantiles and mean in ms. A value is null if there are no trials, or if it falls among the capped trials. */
const quantilesSchema = z.object({ min: ms, p50: ms, p90: ms, p95: ms, p99: ms, max: ms, mean: ms });
const quantileIntervalSchema = z.object({ low: ms, high: ms });
const statisticsShape = {
  trials: z.int(),
  splitVoteRate: proportionSchema,
  firstTermSplitRate: proportionSchema,
  downtimeMs: quantilesSchema,
  termsUsed: z.object({ mean: z.number().nullable(), max: z.int().nullable() }),
  /** The counts are null, and the first-term rate has no trials, if a trial comes from a compact CSV. */
  failedTerms: z.record(failedTermClassSchema, z.int().nullable()),
  capped: z.int(),
  /** Spurious-election statistics. Present only for experiment kinds that observe the cluster for a fixed time. */
  spurious: z
    .object({
      elections: z.int(),
      observedMs: z.number(),
      /** Elections per hour with a 95% confidence interval. Null if no time was observed. */
      perHour: z.object({ value: z.number(), low: z.number(), high: z.number() }).nullable(),
      causes: z.record(z.enum([...SPURIOUS_CAUSES, 'unknown']), z.int()),
    })
    .optional(),
  rejoin: z
    .object({
      /** Proportion of trials in which the isolated server rejoined with a higher term than the leader's. */
      inflated: proportionSchema,
      termInflation: z.object({ mean: z.number().nullable(), max: z.int().nullable() }),
      leaderDeposed: proportionSchema,
    })
    .optional(),
  /** The fate of a leader that was paused or cut off. Present only for those kinds. */
  oldLeader: z
    .object({
      /** Proportion of trials in which another node took over, or none led at the time cap. */
      replaced: proportionSchema,
      /** Number of trials in which it lost its term but won a later one. */
      reelected: z.int(),
    })
    .optional(),
  clients: z
    .object({
      downtimeMs: quantilesSchema,
      /** Number of acknowledged commands. Null if only client downtime was measured. */
      acknowledged: z.int().nullable(),
      commandsPerSecond: z.number().nullable(),
      /** Commit latency over all trials, accurate to about 1%. Null with too few commands, or missing latencies. */
      commitP50Ms: ms,
      commitP99Ms: ms,
    })
    .optional(),
  /** Present only for a named failure. */
  availability: availabilityStatisticsSchema.optional(),
};
const statisticsSchema = z.object(statisticsShape);

const propertySchema = z.enum(SAFETY_PROPERTIES);
const runSafetySchema = z.object({
  checked: z.record(propertySchema, z.int()),
  undecided: z.int(),
  violations: z.array(z.object({ property: propertySchema, text: z.string(), trace: z.string() })).readonly(),
});

/** Schema of summary.json: statistics of all trials, and of the clean trials alone. */
export const runSummarySchema = z.object({
  ...statisticsShape,
  clean: z.int(),
  cleanOnly: statisticsSchema,
  /**
   * Per node, starting with node 1: the trials that began with another leader, and how many of them the node won.
   * Undefined if no trial elected a new leader.
   */
  wins: z
    .array(z.object({ won: z.int(), trials: z.int() }))
    .readonly()
    .optional(),
  /** Number of trial attempts that were invalidated and retried. */
  startedOver: z.int().optional(),
  /**
   * Number of trials still running when a stop or a time limit cut the run off. The earliest of them are among `trials`
   * and `capped`. Undefined if the run was not interrupted.
   */
  unfinished: z.int().optional(),
  /** Scheduled faults that could not be applied. Undefined if there were none. */
  skippedFaults: z
    .array(z.object({ type: z.string(), atMs: z.number(), reason: z.string(), trials: z.int() }))
    .readonly()
    .optional(),
  /** Mean of the trials' `addedDelayMs`, with outliers clamped. Undefined if no trial has a value. */
  addedDelayMs: z.number().optional(),
  downtimeIntervals: z.object({ p50: quantileIntervalSchema, p99: quantileIntervalSchema }),
  /** Path of the run's folder, or null until it has one. */
  runFolder: z.string().nullable(),
  /** Delays measured on the machine. Like `safety`, present only after a run on real nodes has ended. */
  machine: z
    .object({
      roundTripMs: ms,
      persistMs: ms,
      persistSpreadMs: spread,
      requestSpreadMs: spread,
      voteDelaySpreadMs: spread,
    })
    .optional(),
  safety: runSafetySchema.optional(),
});

export type DowntimeQuantiles = Readonly<z.infer<typeof quantilesSchema>>;
export type TrialStatistics = Readonly<z.infer<typeof statisticsSchema>>;
export type SpuriousStatistics = NonNullable<TrialStatistics['spurious']>;

export const DOWNTIME_QUANTILES = [
  'min',
  'p50',
  'p90',
  'p95',
  'p99',
  'max',
  'mean',
] as const satisfies readonly (keyof DowntimeQuantiles)[];

export interface RunSummary extends Readonly<z.infer<typeof runSummarySchema>> {
  /**
   * Spurious elections per day for a sweep cell, calculated from its settings rather than counted in trials. Null if
   * the rate cannot be calculated; undefined if the cell has no trials.
   */
  readonly calculatedSpuriousPerDay?: number | null;
  /** How long the stalls behind `calculatedSpuriousPerDay` were measured, ms. Undefined if they are only assumed. */
  readonly stallsObservedMs?: number;
  /** Set if that rate rests on stalls that the user stated. */
  readonly areStallsStated?: true;
}

/** Returns a sentence on how many trial attempts were invalidated and retried, or null if none were. */
export function startedOverInWords({ startedOver = 0 }: Pick<RunSummary, 'startedOver'>): string | null {
  if (startedOver === 0) return null;
  const were = startedOver === 1 ? 'was' : 'were';
  return `${plural(startedOver, 'trial attempt')} ${were} invalidated, for example by an early election or a suspended machine, and retried.`;
}

/** Says how the trials that the end of a run cut off count. Null if none does, as after an ordinary time limit. */
export function unfinishedInWords({
  unfinished = 0,
  capped,
}: Pick<RunSummary, 'unfinished' | 'capped'>): string | null {
  if (unfinished === 0 || capped === 0) return null;
  return `The run ended during ${plural(unfinished, 'trial')}. Any that had already taken long count as slower than all the others, because leaving them out would favour fast elections.`;
}
