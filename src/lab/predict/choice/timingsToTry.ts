import { roundBetween } from '../../../shared/basics/roundNumbers';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import type { MinAndHeartbeat } from '../../../shared/predict/timeouts';

/** This file lists the minimum timeouts and heartbeat intervals to try instead of the current ones. */

/** Shorter heartbeat intervals to try, as divisors of the minimum timeout. */
const HEARTBEATS_IN_MINIMUM = [2, 3, 4, 5, 6, 10];
const ROUND_HEARTBEATS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 7.5];
const SHORTEST_HEARTBEAT_MS = 0.5;
/** A heartbeat interval that is not needlessly short, however long the timeout is. */
const FREQUENT_HEARTBEAT_MS = 50;

/** Returns a minimum timeout and the round ones above it, ascending. */
export function minimumsFrom(minMs: number): number[] {
  const longer = roundBetween(minMs, MAX_TIMEOUT_MS / 2).filter((ms) => ms > minMs);
  return [minMs, ...longer].filter((ms) => ms < MAX_TIMEOUT_MS);
}

/**
 * Returns the heartbeat intervals to try with this minimum timeout: the allowed one nearest to the current interval
 * (scaled down for a lower minimum), then shorter ones.
 *
 * @param limitMs the shortest interval that a limit on heartbeats allows
 */
export function timingsToTry(minMs: number, current: MinAndHeartbeat, limitMs = 0): MinAndHeartbeat[] {
  const floorMs = Math.max(SHORTEST_HEARTBEAT_MS, limitMs);
  const firstMs = firstHeartbeatMs(minMs, current);
  const leastMs = leastHeartbeatMs(minMs);
  // A current minimum that is too short for two of these heartbeats is no measure for shorter ones.
  const baseMs = Math.min(minMs, Math.max(current.minMs, 2 * firstMs));
  const divided = HEARTBEATS_IN_MINIMUM.map((n) => roundDown(baseMs / n));
  const shorter = [...divided, ...(divided.some((ms) => ms < leastMs) ? [leastMs] : [])].filter(
    (ms) => ms >= leastMs && ms < firstMs,
  );
  const slowestMs = roundBetween(floorMs, 2 * floorMs)[0] ?? floorMs;
  const allowed = [firstMs, ...shorter].map((ms) => (ms < floorMs ? slowestMs : ms));
  return [...new Set(allowed)]
    .filter((ms) => (ms === firstMs ? ms < minMs : ms <= minMs / 2))
    .map((heartbeatMs) => ({ minMs, heartbeatMs }));
}

/** A heartbeat that suited only the rejected minimum grows with the new one. One that was frequent by choice stays. */
function firstHeartbeatMs(minMs: number, current: MinAndHeartbeat): number {
  const { heartbeatMs } = current;
  if (minMs < current.minMs) return roundDown((heartbeatMs * minMs) / current.minMs);
  const isOutgrown = heartbeatMs >= leastHeartbeatMs(current.minMs) && heartbeatMs < leastHeartbeatMs(minMs);
  return isOutgrown ? Math.min(FREQUENT_HEARTBEAT_MS, roundDown(minMs / 2)) : heartbeatMs;
}

/** Returns the interval below which the minimum is raised instead of shortening the heartbeat further. */
function leastHeartbeatMs(minMs: number): number {
  const tenthMs = Number((minMs / Math.max(...HEARTBEATS_IN_MINIMUM)).toPrecision(12));
  return Math.min(FREQUENT_HEARTBEAT_MS, tenthMs);
}

const roundDown = (ms: number): number => roundBetween(ms / 2, ms, ROUND_HEARTBEATS).at(-1) ?? ms;
