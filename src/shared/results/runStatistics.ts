import { z } from 'zod';
import { plural } from '../basics/format';
import { SAFETY_PROPERTIES } from '../safety/violation';
import { failedTermClassSchema, SPURIOUS_CAUSES } from './trialRecord';

/** Statistics of a run's trials. */

const unit = z.number().min(0).max(1);
export const proportionSchema = z.object({
  value: unit.nullable(),
  low: unit,
  high: unit,
  successes: z.int(),
  n: z.int(),
});
const ms = z.number().nullable();
/** Values at evenly spaced ranks, ascending, ms. */
const spread = z.array(z.number()).readonly().optional();
/** Null where a quantile is not known: no trials, or a censored tail. */
const quantilesSchema = z.object({ min: ms, p50: ms, p90: ms, p95: ms, p99: ms, max: ms, mean: ms });
const quantileIntervalSchema = z.object({ low: ms, high: ms });
const statisticsShape = {
  trials: z.int(),
  splitVoteRate: proportionSchema,
  firstTermSplitRate: proportionSchema,
  downtimeMs: quantilesSchema,
  termsUsed: z.object({ mean: z.number().nullable(), max: z.int().nullable() }),
  failedTerms: z.record(failedTermClassSchema, z.int()),
  /** Trials that hit the time cap. */
  capped: z.int(),
  /** Only for kinds whose trials are watched for spurious elections. */
  spurious: z
    .object({
      elections: z.int(),
      observedMs: z.number(),
      /** Null when nothing was observed. */
      perHour: z.object({ value: z.number(), low: z.number(), high: z.number() }).nullable(),
      causes: z.record(z.enum([...SPURIOUS_CAUSES, 'unknown']), z.int()),
    })
    .optional(),
  rejoin: z
    .object({
      /** Trials whose isolated server came back with a higher term than the leader's. */
      inflated: proportionSchema,
      termInflation: z.object({ mean: z.number().nullable(), max: z.int().nullable() }),
      leaderDeposed: proportionSchema,
    })
    .optional(),
  clients: z
    .object({
      downtimeMs: quantilesSchema,
      /** Null where only downtime is measured. */
      acknowledged: z.int().nullable(),
      commandsPerSecond: z.number().nullable(),
      /** Over the commands of all trials, to about 1%; null where some trial's latencies are not known. */
      commitP50Ms: ms,
      commitP99Ms: ms,
    })
    .optional(),
};
const statisticsSchema = z.object(statisticsShape);

const propertySchema = z.enum(SAFETY_PROPERTIES);
const runSafetySchema = z.object({
  checked: z.record(propertySchema, z.int()),
  undecided: z.int(),
  violations: z.array(z.object({ property: propertySchema, text: z.string(), trace: z.string() })).readonly(),
});

/** summary.json: all trials, and the clean ones on their own. Older files lack the optional keys. */
export const runSummarySchema = z.object({
  ...statisticsShape,
  clean: z.int(),
  cleanOnly: statisticsSchema,
  /** Attempts at trials that were given up before they counted. */
  startedOver: z.int().optional(),
  /** Absent where every scheduled fault was possible. */
  skippedFaults: z
    .array(z.object({ type: z.string(), atMs: z.number(), reason: z.string(), trials: z.int() }))
    .readonly()
    .optional(),
  /** The mean of the trials' `addedDelayMs`, with outliers bounded; absent where none has one. */
  addedDelayMs: z.number().optional(),
  downtimeIntervals: z.object({ p50: quantileIntervalSchema, p99: quantileIntervalSchema }).optional(),
  /** Null until the run has a folder. */
  runFolder: z.string().nullable(),
  /** Real nodes have `machine` and `safety` once the run has ended. */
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
export type RejoinStatistics = NonNullable<TrialStatistics['rejoin']>;
export type ClientStatistics = NonNullable<TrialStatistics['clients']>;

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
   * Of a sweep's cells, and not from their trials: elections a day against a healthy leader, calculated for the
   * settings. Null where they cannot be; absent without trials.
   */
  readonly calculatedSpuriousPerDay?: number | null;
  /** How long the stalls in `calculatedSpuriousPerDay` were measured, ms; absent where they are only assumed. */
  readonly stallsObservedMs?: number;
}

/** How many attempts at trials did not count; null for none. */
export function startedOverInWords({ startedOver = 0 }: Pick<RunSummary, 'startedOver'>): string | null {
  if (startedOver === 0) return null;
  const were = startedOver === 1 ? 'was' : 'were';
  return `${plural(startedOver, 'trial attempt')} ${were} invalidated, for example by an early election or a suspended machine, and retried.`;
}
