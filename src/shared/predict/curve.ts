import { z } from 'zod';
import { MAX_TIMEOUT_MS } from '../cluster/settings';
import { measuredSystemSchema } from '../cluster/wantedCluster';
import type { Timeouts } from './advice';
import { recommendRequestSchema } from './prediction';

export const curveRequestSchema = z.strictObject({
  ...recommendRequestSchema.shape,
  /** Absent: the built-in nodes. */
  system: z.optional(measuredSystemSchema),
  /** The curve reaches at least this maximum timeout, or for another system this election timeout. */
  untilMs: z.number().positive().max(MAX_TIMEOUT_MS),
});
export type CurveRequest = z.infer<typeof curveRequestSchema>;

export interface CurveSample extends Timeouts {
  readonly crashes: number;
  /** Share of the crashes, with its 95% confidence interval. */
  readonly splitVotes: { readonly value: number; readonly low: number; readonly high: number };
  /** Null beyond the time cap. */
  readonly p99Ms: number | null;
}

/**
 * Predicted leader crashes of the healthy cluster, ascending by timeout. The first line has the request's minimum and
 * heartbeat. A second line has the recommended ones, if they differ.
 */
export type CurveLines = readonly (readonly CurveSample[])[];
