import type { ClusterSettings } from '../../../shared/cluster/settings';
import { withNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import { placesFor } from '../../../shared/delays/places';

/** Returns the settings with their sites and ranges per node fitted to the node count, which may have fallen. */
export function startable(settings: ClusterSettings): ClusterSettings {
  const { places, nodes, nodeTimeouts } = settings;
  const placed = places ? { ...settings, places: placesFor(places, nodes) } : settings;
  return nodeTimeouts === undefined ? placed : withNodeTimeouts(placed, nodeTimeouts ?? []);
}
