import { medianOf } from '../../shared/delays/delayTail';
import type { Distribution } from '../../shared/delays/distribution';
import { scaledDelay } from '../../shared/delays/scaledDelay';
import { MAX_TIMEOUT_MS, type ClusterSettings, type TimeoutRange } from '../../shared/cluster/settings';
import { leastSlowLinkMs } from '../../shared/cluster/slowMotion';

/** Scales timeouts, heartbeat and client load to run `times` slower. Latency is scaled per link by `slowedLink`. */
export function slowedSettings(settings: ClusterSettings, times: number): ClusterSettings {
  return {
    ...settings,
    electionTimeoutMinMs: settings.electionTimeoutMinMs * times,
    electionTimeoutMaxMs: settings.electionTimeoutMaxMs * times,
    heartbeatMs: settings.heartbeatMs * times,
    clientLoadPerSecond: settings.clientLoadPerSecond / times,
  };
}

/** Scales a timeout range by `times`, capped at the maximum allowed timeout. */
export function slowedRange({ minMs, maxMs }: TimeoutRange, times: number): TimeoutRange {
  const slowed = (ms: number): number => Math.min(MAX_TIMEOUT_MS, ms * times);
  return { minMs: slowed(minMs), maxMs: slowed(maxMs) };
}

/** Limits the slowdown so that the longest timeout stays within the allowed maximum. Returns at least 1. */
export function possibleSlowdown(wanted: number, longestTimeoutMs: number): number {
  return Math.max(1, Math.min(wanted, Math.floor(MAX_TIMEOUT_MS / longestTimeoutMs)));
}

/** Scales a link's delay for slow motion. A delay with a median too short to see is first replaced by a fixed one. */
export function slowedLink(delay: Distribution, settings: ClusterSettings, times: number): Distribution {
  if (times === 1) return delay;
  const leastMs = leastSlowLinkMs(settings);
  return scaledDelay(medianOf(delay) < leastMs ? { kind: 'fixed', ms: leastMs } : delay, times);
}
