import { medianOf } from '../delays/delayTail';
import { typicalLink } from '../delays/places';
import type { ClusterSettings } from './settings';

/** Timer lateness that is always tolerated, whatever the network latency, ms. */
export const HARMLESS_LATENESS_MS = 0.25;

/**
 * Returns how late a timer may fire in a clean trial, ms: the smaller of the median one-way latency and a twentieth of
 * the timeout range's width, but at least 0.25 ms. A later timer could cause or hide a split vote.
 */
export function contaminationThresholdMs(
  settings: Pick<
    ClusterSettings,
    'nodes' | 'latency' | 'places' | 'electionTimeoutMinMs' | 'electionTimeoutMaxMs'
  >,
): number {
  return Math.max(HARMLESS_LATENESS_MS, Math.min(medianOf(typicalLink(settings)), slowWriteMs(settings)));
}

/**
 * Returns the limit on a write of term and vote in a clean trial, including the lateness of the timer that caused it,
 * ms: a twentieth of the timeout range's width, but at least 0.25 ms. Latency sets no limit here, because every real
 * disk is slower than loopback.
 */
export function slowWriteMs(
  settings: Pick<ClusterSettings, 'electionTimeoutMinMs' | 'electionTimeoutMaxMs'>,
): number {
  return Math.max(HARMLESS_LATENESS_MS, (settings.electionTimeoutMaxMs - settings.electionTimeoutMinMs) / 20);
}
