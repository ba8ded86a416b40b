import { z } from 'zod';
import { MAX_TIMEOUT_MS } from '../cluster/settings';
import { measuredSystemSchema } from '../cluster/wantedCluster';
import type { Timeouts } from './advice';
import { recommendRequestSchema } from './prediction';

export const curveRequestSchema = z.strictObject({
  ...recommendRequestSchema.shape,
  /** The system whose election rules apply. Defaults to the built-in nodes. */
  system: z.optional(measuredSystemSchema),
  /** The curve extends at least to this timeout: the range's maximum, or with `system` its election timeout option. */
  untilMs: z.number().positive().max(MAX_TIMEOUT_MS),
});
export type CurveRequest = z.infer<typeof curveRequestSchema>;

export interface CurveSample extends Timeouts {
  readonly crashes: number;
  /** Fraction of the crashes that led to a split vote, with its 95% confidence interval. */
  readonly splitVotes: { readonly value: number; readonly low: number; readonly high: number };
  /** 99th percentile of downtime. Null if it exceeds the trial time limit. */
  readonly p99Ms: number | null;
}

/**
 * Curves of predicted failover after a leader crash, each ordered by ascending timeout. The first curve uses the
 * request's minimum timeout and heartbeat. A second curve uses the recommended ones, if they differ.
 */
export type CurveLines = readonly (readonly CurveSample[])[];
