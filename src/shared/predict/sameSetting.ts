import type { MinAndHeartbeat, Timeouts } from './timeouts';

export function isSameMinAndHeartbeat(a: MinAndHeartbeat, b: MinAndHeartbeat): boolean {
  return a.minMs === b.minMs && a.heartbeatMs === b.heartbeatMs;
}

export function isSameRange(a: Timeouts, b: Timeouts): boolean {
  return a.minMs === b.minMs && a.maxMs === b.maxMs;
}

/** Compares the range and the heartbeat, and ignores any figures that come with them. */
export function isSameSetting(a: Timeouts, b: Timeouts): boolean {
  return isSameRange(a, b) && isSameMinAndHeartbeat(a, b);
}
