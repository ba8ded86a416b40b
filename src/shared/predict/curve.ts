import { z } from 'zod';
import type { QuantileInterval } from '../basics/estimates';
import { MAX_TIMEOUT_MS } from '../cluster/settings';
import { measuredSystemSchema } from '../cluster/wantedCluster';
import type { Timeouts } from './timeouts';
import { recommendRequestSchema } from './prediction';

export const curveRequestSchema = z.strictObject({
  ...recommendRequestSchema.shape,
  /** The system whose election rules apply. Defaults to the built-in nodes. */
  system: z.optional(measuredSystemSchema),
  /** The curve extends to about this timeout or beyond: a range's maximum, or with `system` its timeout option. */
  untilMs: z.number().positive().max(MAX_TIMEOUT_MS),
  /** Asks for a quick first curve, from a fraction of the crashes at each point that is not known yet. */
  isSketch: z.optional(z.boolean()),
});
export type CurveRequest = z.infer<typeof curveRequestSchema>;

export interface CurveSample extends Timeouts {
  readonly crashes: number;
  /** Split-vote rate of the crashes, with its 95% CI. For a setting of the table, `value` is the table's. */
  readonly splitVotes: { readonly value: number; readonly low: number; readonly high: number };
  /** 99th percentile of downtime. Null if it exceeds the trial time limit. */
  readonly p99Ms: number | null;
  /** The 95% CI of `p99Ms`. */
  readonly p99Interval: QuantileInterval;
}

/**
 * Predicted failover after a leader crash, by ascending timeout. For built-in nodes, all samples have the recommended
 * minimum and heartbeat. The recommended setting has a sample, and so has the request's if it lies on the curve.
 */
export type CurveLine = readonly CurveSample[];
