import { distributionLabel, withDelayLabels } from '../delays/distribution';
import { formatPlaces } from '../delays/placesText';
import type { Experiment } from '../experiment/experiment';
import { possibleLeaders } from '../experiment/participants';
import type { NodeId } from '../basics/ids';

/** This file migrates the rows of a trials CSV. A column that a file lacks gets its default in `trialRecordSchema`. */

/**
 * Up to 0.4.0, the column `latency` listed every sample of the round trips between sites. `samples` keeps such a field
 * for a file that has lost its experiment, and is empty otherwise.
 */
export function latencyAsLabel(field: string): { readonly label: string; readonly samples: string } {
  const label = withDelayLabels(field);
  return { label, samples: label === field ? '' : field };
}

/** Returns the `samples` of `latencyAsLabel` that belong to a cluster. */
export function latencyInFull({ latency, places }: Experiment['cluster']): string {
  return `${distributionLabel(latency)} ${places ? formatPlaces(places) : ''}`.trimEnd();
}

/** Early versions counted a recovery after the time cap, if they saw it before the cap's timer fired: at most, ms. */
export const PAST_CAP_MS = 1000;

/** Up to 0.3.0, a simulated trial drew its leader at random. Returns the leaders with which to try its replay. */
export function drawnLeaders({ cluster, conditions }: Experiment): readonly NodeId[] {
  return possibleLeaders(cluster.nodes, conditions);
}
