import { z } from 'zod';
import { DEFAULT_SETTINGS, MAX_TIMEOUT_MS, type CommonSettings, type Timing } from '../cluster/settings';

const timeoutMs = z.number().min(1).max(MAX_TIMEOUT_MS);
/** An election timeout range with its heartbeat interval. */
export const timeoutsSchema = z
  .strictObject({ minMs: timeoutMs, maxMs: timeoutMs, heartbeatMs: z.number().min(0.5).max(MAX_TIMEOUT_MS) })
  .refine(({ minMs, maxMs }) => minMs <= maxMs, 'the minimum election timeout must not exceed the maximum');
export type Timeouts = z.infer<typeof timeoutsSchema>;

/** A minimum timeout with its heartbeat interval: timeouts that lack only the width of the range. */
export type MinAndHeartbeat = Omit<Timeouts, 'maxMs'>;

export function timeoutsOf({
  electionTimeoutMinMs,
  electionTimeoutMaxMs,
  heartbeatMs,
}: Omit<Timing, 'candidateTimeout'>): Timeouts {
  return { minMs: electionTimeoutMinMs, maxMs: electionTimeoutMaxMs, heartbeatMs };
}

export const DEFAULT_TIMEOUTS = timeoutsOf(DEFAULT_SETTINGS);

export function timingAt(
  { minMs, maxMs, heartbeatMs }: Timeouts,
  { preVote, checkQuorum }: Pick<Timing, 'preVote' | 'checkQuorum'>,
): Timing {
  return { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs, preVote, checkQuorum };
}

export function withTimeouts<T extends CommonSettings>(settings: T, timeouts: Timeouts): T {
  return { ...settings, ...timingAt(timeouts, settings) };
}
