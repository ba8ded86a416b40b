import { z } from 'zod';
import { environmentSchema } from '../experiment/environment';
import { crashModeSchema, MAX_TRIALS, seedSchema, type Experiment } from '../experiment/experiment';
import { experimentKindSchema } from '../experiment/experimentKinds';
import { precisionSchema } from '../experiment/precision';
import type { RunSummary } from '../results/runStatistics';
import { targetSchema } from '../results/target';
import type { TrialRecord } from '../results/trialRecord';

/** Reasons for a run to end before its last trial. They are not stored with the run. */
const earlyEndSchema = z.object({
  /** With `fast`: no trial begins after this time. Absent: no limit. */
  timeLimitMs: z.number().min(1000).optional(),
  /**
   * The run ends once this rate is met or missed, and its precision, if any, is reached. `splits` and `trials` are those
   * of earlier runs with the same settings, which count towards the verdict.
   */
  target: z.strictObject({ rate: targetSchema, splits: z.int().min(0), trials: z.int().min(0) }).optional(),
});
export type EarlyEnd = z.infer<typeof earlyEndSchema>;

export const measurementRequestSchema = z
  .strictObject({
    /** Absent: leader-crash. */
    kind: experimentKindSchema.optional(),
    /** At most so many, with `precision` or `target`. */
    trials: z.int().min(1).max(MAX_TRIALS),
    /** Absent: all requested trials run, however precise the result is. */
    precision: precisionSchema.optional(),
    ...earlyEndSchema.shape,
    crash: crashModeSchema,
    /** On many new clusters with the live cluster's settings, while the live cluster keeps running. Absent: false. */
    fast: z.boolean().optional(),
    /** With `fast`: writes are flushed to disk instead of being charged a write time. Absent: false. */
    flush: z.boolean().optional(),
    /** Absent: the kind's default, as in an experiment. */
    outageMs: z.number().optional(),
    observeMs: z.number().optional(),
    /** Absent: random. */
    seed: seedSchema.optional(),
    /** Absent: durable writes take as long as the disk needs. */
    environment: environmentSchema.pick({ persist: true }).optional(),
    name: z.string().trim().min(1).max(80).optional(),
  })
  .refine(({ fast, timeLimitMs }) => fast === true || timeLimitMs === undefined, {
    path: ['timeLimitMs'],
    error: 'applies only to a fast measurement',
  });
/** An experiment on the live cluster with its present settings. */
export type MeasurementRequest = z.infer<typeof measurementRequestSchema>;

/**
 * During a fast measurement or sweep, windows are updated and drawn this often, ms. Drawing takes processors from trials,
 * but most failovers with the default timeouts, about 200 ms long, should fall on a frame.
 */
export const FAST_FRAME_MS = 200;

export interface MeasurementProgress {
  readonly runId: string;
  readonly state: 'running' | 'done' | 'stopped' | 'failed';
  readonly experiment: Experiment;
  readonly done: number;
  readonly total: number;
  readonly elapsedMs: number;
  /** Null until it is known. */
  readonly remainingMs: number | null;
  readonly summary: RunSummary;
  /** Trials finished since the last frame. */
  readonly newTrials: readonly TrialRecord[];
  /** Why it failed, when it did. */
  readonly problem: string | null;
}
