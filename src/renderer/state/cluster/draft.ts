import { MAX_TIMEOUT_MS, TUNABLE, type ClusterSettings, type Retune } from '../../../shared/cluster/settings';
import { same } from '../../../shared/basics/same';
import { withNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import { placesFor } from '../../../shared/delays/places';

/** Returns a setting's value, mapping undefined to null so that omitted and null `places` compare equal. */
function valueOf(settings: ClusterSettings, key: keyof Retune): unknown {
  return settings[key] ?? null;
}

/** Returns the tunable settings of `to` that differ from `from`, or null if none do. */
export function retuneBetween(from: ClusterSettings, to: ClusterSettings): Retune | null {
  const changed = TUNABLE.filter((key) => !same(valueOf(from, key), valueOf(to, key)));
  return changed.length === 0 ? null : Object.fromEntries(changed.map((key) => [key, valueOf(to, key)]));
}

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
