import { medianOf } from '../delays/delayTail';
import { typicalLink } from '../delays/places';
import type { ClusterSettings, TimeoutRange } from './settings';
import { rangeOfNode, type Ranges } from './nodeTimeouts';
import { serverIds } from '../basics/ids';

/** Timer lateness that is always tolerated, whatever the network latency, ms. */
export const HARMLESS_LATENESS_MS = 0.25;

/**
 * Returns the timeout range against whose width a delay is judged. With ranges per node it is the second narrowest,
 * because the wider of two nodes' ranges decides how often their timeouts are close.
 */
export function collidingRange(settings: Ranges): TimeoutRange {
  const [narrowest = rangeOfNode(settings, 1), second = narrowest] = serverIds(settings.nodes)
    .map((node) => rangeOfNode(settings, node))
    .sort((a, b) => a.maxMs - a.minMs - (b.maxMs - b.minMs));
  return second;
}

/**
 * Returns how late a timer may fire in a clean trial, ms: the smaller of the median one-way latency and a twentieth of
 * the timeout range's width, but at least 0.25 ms. A later timer could cause or hide a split vote.
 */
export function contaminationThresholdMs(
  settings: Ranges & Pick<ClusterSettings, 'latency' | 'places'>,
): number {
  return Math.max(HARMLESS_LATENESS_MS, Math.min(medianOf(typicalLink(settings)), slowWriteMs(settings)));
}

/**
 * Returns the limit on a write of term and vote in a clean trial, including the lateness of the timer that caused it,
 * ms: a twentieth of the timeout range's width, but at least 0.25 ms. Latency sets no limit here, because every real
 * disk is slower than loopback.
 */
export function slowWriteMs(settings: Ranges): number {
  const { minMs, maxMs } = collidingRange(settings);
  return Math.max(HARMLESS_LATENESS_MS, (maxMs - minMs) / 20);
}
