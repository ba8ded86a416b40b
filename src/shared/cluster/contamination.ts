import { medianOf } from '../delays/delayTail';
import { typicalLink } from '../delays/places';
import type { ClusterSettings } from './settings';

/** A timer may be this late without harm, whatever the network (ms). */
export const HARMLESS_LATENESS_MS = 0.25;

/**
 * How late a timer may fire in a clean trial, ms: the smaller of the median one-way latency and a twentieth of the
 * range's width, but at least 0.25 ms. Later ones could make, or hide, a split vote.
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
 * How long a write of term and vote may take in a clean trial, together with the lateness of the timer that caused it,
 * ms: a twentieth of the range's width, but at least 0.25 ms. The latency sets no limit here, because every real disk is
 * slower than loopback.
 */
export function slowWriteMs(
  settings: Pick<ClusterSettings, 'electionTimeoutMinMs' | 'electionTimeoutMaxMs'>,
): number {
  return Math.max(HARMLESS_LATENESS_MS, (settings.electionTimeoutMaxMs - settings.electionTimeoutMinMs) / 20);
}
