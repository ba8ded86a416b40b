import { z } from 'zod';
import type { ClusterSettings } from '../cluster/settings';
import type { Experiment } from '../experiment/experiment';
import { crashModeSchema, MAX_TRIALS, seedSchema } from '../experiment/fields';
import { experimentKindSchema } from '../experiment/experimentKinds';
import { precisionSchema } from '../experiment/precision';
import type { EndsBy } from '../results/progress';
import type { RunSummary } from '../results/runStatistics';
import { targetSchema } from '../results/target';
import type { TrialRecord } from '../results/trialRecord';

/** Conditions that end a run before its last trial. They are not stored with the run. */
const earlyEndSchema = z.object({
  /** Time limit for a fast run, start-up included, after which no new trial starts. Defaults to no limit. */
  timeLimitMs: z.number().min(1000).optional(),
  /**
   * Ends the run once this split-vote rate is known to be met or missed, and any precision is reached. The counts come
   * from earlier runs with the same settings, and count towards the verdict.
   */
  target: z
    .strictObject({
      rate: targetSchema,
      splits: z.int().min(0),
      unknown: z.int().min(0).optional(),
      trials: z.int().min(0),
    })
    .optional(),
});
export type EarlyEnd = z.infer<typeof earlyEndSchema>;

export const measurementRequestSchema = z
  .strictObject({
    /** Defaults to `leader-crash`. */
    kind: experimentKindSchema.optional(),
    /** Number of trials, or the maximum if `precision` or `target` is set. */
    trials: z.int().min(1).max(MAX_TRIALS),
    /** The precision at which the run stops early. If omitted, precision never ends the run. */
    precision: precisionSchema.optional(),
    ...earlyEndSchema.shape,
    crash: crashModeSchema,
    /** Whether to measure on many new clusters with the settings of the live one, which runs on. Defaults to false. */
    fast: z.boolean().optional(),
    /** Whether a fast run flushes writes to disk instead of using an artificial write time. Defaults to false. */
    flush: z.boolean().optional(),
    /** Whether a fast run leaves out the live cluster's faults. Defaults to false. */
    withoutFaults: z.boolean().optional(),
    /** Outage and observation times. They default to the kind's values, as in an experiment. */
    outageMs: z.number().optional(),
    observeMs: z.number().optional(),
    /** Defaults to a random seed. */
    seed: seedSchema.optional(),
    name: z.string().trim().min(1).max(80).optional(),
  })
  .refine(({ fast, timeLimitMs }) => fast === true || timeLimitMs === undefined, {
    path: ['timeLimitMs'],
    error: 'applies only to a fast measurement',
  })
  .refine(({ fast, withoutFaults }) => fast === true || withoutFaults !== true, {
    path: ['withoutFaults'],
    error: 'applies only to a fast measurement',
  });
export type MeasurementRequest = z.infer<typeof measurementRequestSchema>;

/**
 * Interval between window updates during a fast measurement or sweep, ms. Drawing takes CPU time from trials, but the
 * ring should still be seen to move.
 */
export const FAST_FRAME_MS = 333;

export interface MeasurementProgress {
  readonly runId: string;
  readonly state: 'running' | 'done' | 'stopped' | 'failed';
  readonly experiment: Experiment;
  readonly done: number;
  readonly total: number;
  readonly elapsedMs: number;
  /** Estimated time remaining, or null if there is no estimate yet. */
  readonly remainingMs: number | null;
  readonly endsBy?: EndsBy;
  /** The time after which no trial starts. Undefined if the run has no such limit, or has not begun. */
  readonly timeLimitMs?: number;
  /** Progress towards the nearer limit, 0 to 1. Unlike `done` ÷ `total`, it never falls. */
  readonly share?: number;
  readonly summary: RunSummary;
  /** Trials finished since the last frame. */
  readonly newTrials: readonly TrialRecord[];
  readonly problem: string | null;
}

/** The progress of the latest measurement, which may be a comparison of designs. */
export interface MeasurementFrame extends MeasurementProgress {
  readonly comparison?: {
    /** The live cluster's design at the start, and then the others. */
    readonly designs: readonly ClusterSettings[];
    /** The runs after the first. `newTrials` holds the trials of all runs. */
    readonly others: readonly Omit<MeasurementProgress, 'newTrials'>[];
  };
}
