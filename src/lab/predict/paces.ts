import { roundBetween } from '../../shared/basics/roundNumbers';
import { MAX_TIMEOUT_MS } from '../../shared/cluster/settings';
import type { Pace } from '../../shared/predict/advice';

/** This file lists the minimum timeouts and heartbeat intervals to try instead of the current ones. */

/** Shorter heartbeat intervals to try, as divisors of the minimum timeout. */
const HEARTBEATS_IN_MINIMUM = [2, 3, 4, 5, 6, 10];
const ROUND_HEARTBEATS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 7.5];
const SHORTEST_HEARTBEAT_MS = 0.5;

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
export function pacesAt(minMs: number, current: Pace, limitMs = 0): Pace[] {
  // A current minimum that is too short for two of its own heartbeats is no measure for new ones.
  const baseMs = Math.min(minMs, Math.max(current.minMs, 2 * current.heartbeatMs));
  const floorMs = Math.max(SHORTEST_HEARTBEAT_MS, limitMs);
  const roundDown = (ms: number): number => roundBetween(ms / 2, ms, ROUND_HEARTBEATS).at(-1) ?? ms;
  const firstMs =
    minMs < current.minMs ? roundDown((current.heartbeatMs * minMs) / current.minMs) : current.heartbeatMs;
  const leastMs = minMs > current.minMs ? baseMs / Math.max(...HEARTBEATS_IN_MINIMUM) : 0;
  const shorter = HEARTBEATS_IN_MINIMUM.map((n) => roundDown(baseMs / n)).filter(
    (ms) => ms >= leastMs && ms < firstMs,
  );
  const slowestMs = roundBetween(floorMs, 2 * floorMs)[0] ?? floorMs;
  const allowed = [firstMs, ...shorter].map((ms) => (ms < floorMs ? slowestMs : ms));
  return [...new Set(allowed)]
    .filter((ms) => (ms === firstMs ? ms < minMs : ms <= minMs / 2))
    .map((heartbeatMs) => ({ minMs, heartbeatMs }));
}
