import { MAX_TIMEOUT_MS, type ClusterSettings } from '../../../shared/cluster/settings';
import { withNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import { placesFor } from '../../../shared/delays/places';

/**
 * Sets one bound of the election timeout. If a new minimum reaches the maximum, or a new maximum is below the minimum,
 * the other bound moves in proportion, because a range without width splits every vote.
 */
export function withRange(s: ClusterSettings, bound: 'min' | 'max', valueMs: number): ClusterSettings {
  const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = s;
  const scaled = (ms: number): number => Math.min(MAX_TIMEOUT_MS, Math.max(1, Math.round(ms)));
  if (bound === 'min') {
    const toMs = valueMs < maxMs ? maxMs : Math.max(valueMs, scaled((valueMs * maxMs) / minMs));
    return { ...s, electionTimeoutMinMs: valueMs, electionTimeoutMaxMs: toMs };
  }
  const fromMs = valueMs >= minMs ? minMs : Math.min(valueMs, scaled((valueMs * minMs) / maxMs));
  return { ...s, electionTimeoutMinMs: fromMs, electionTimeoutMaxMs: valueMs };
}

/** Returns the settings with their sites and ranges per node fitted to the node count, which may have fallen. */
export function startable(settings: ClusterSettings): ClusterSettings {
  const { places, nodes, nodeTimeouts } = settings;
  const placed = places ? { ...settings, places: placesFor(places, nodes) } : settings;
  return nodeTimeouts === undefined ? placed : withNodeTimeouts(placed, nodeTimeouts ?? []);
}
