import { DEFAULT_SETTINGS, timingOf, type ClusterSettings, type CommonSettings } from '../cluster/settings';
import { withTraits } from '../cluster/traits';
import { roundTripsInUse, sitesOf, tableOf, type Places } from '../delays/places';
import type { Experiment } from '../experiment/experiment';
import { asExperimentFields, restated, statementOf } from '../experiment/liveSettings';
import { timeoutsOf, withTimeouts } from '../predict/advice';
import { NO_FAULTS, setupKey, type Setup } from './setup';

/**
 * This file defines a design: the part of a cluster that a user can decide. Its software is the timeouts, the heartbeat,
 * PreVote, CheckQuorum and the traits, and its hardware the nodes, their sites and their disks. The designs of one table
 * share the rest, which is the system, the network and the load.
 */

const keyOf = (settings: ClusterSettings): string =>
  setupKey({ settings, system: undefined, own: NO_FAULTS });

/** Returns a key that is equal for equal settings, however their sites are listed. */
export function designKey(settings: ClusterSettings): string {
  const { places, nodes } = settings;
  return keyOf(places ? { ...settings, places: { ...places, sites: sitesOf(places, nodes) } } : settings);
}

export function sameDesign(a: ClusterSettings, b: ClusterSettings): boolean {
  return a === b || designKey(a) === designKey(b);
}

/** Whether two designs are equal except for their timeouts and heartbeat, and so share a tuning curve. */
export function sameCurve(a: ClusterSettings, b: ClusterSettings): boolean {
  return sameDesign(withTimeouts(a, timeoutsOf(b)), b);
}

export function withSoftware(settings: ClusterSettings, software: ClusterSettings): ClusterSettings {
  return withTraits({ ...settings, ...timingOf(software) }, software);
}

/** Whether two designs differ only in their software. Ranges per node serve another goal, and must be equal too. */
export function areRivals(a: ClusterSettings, b: ClusterSettings): boolean {
  return sameDesign(withSoftware(a, b), b);
}

/** Returns the design of an experiment, stated as `other` is wherever its trials would have run the same. */
export function designBeside(
  { experiment }: { readonly experiment: Experiment },
  other: ClusterSettings,
): ClusterSettings {
  return statementOf(restated(experiment, other));
}

/** Whether a result measured this design. */
export function hasDesign(result: { readonly experiment: Experiment }, design: ClusterSettings): boolean {
  const { electionTimeoutMaxMs, nodes } = result.experiment.cluster;
  const mayHave = electionTimeoutMaxMs === design.electionTimeoutMaxMs && nodes === design.nodes;
  return mayHave && sameDesign(designBeside(result, design), design);
}

/** Returns the sites and the round trips between them, without the nodes in each. */
function networkOf(places: Places): Places {
  return { sites: [...new Set(places.sites)].sort(), roundTrips: tableOf(roundTripsInUse(places)) };
}

/** Returns a key that is equal for setups that differ only in their design, faults, stalls and write rate. */
export function clusterKey({ settings, system }: Setup): string {
  const cluster: CommonSettings = asExperimentFields(settings).cluster;
  const { nodes, durability } = DEFAULT_SETTINGS;
  const places = cluster.places && networkOf(cluster.places);
  const shared = withTraits({ ...cluster, ...timingOf(DEFAULT_SETTINGS), nodes, durability, places }, {});
  return setupKey({ settings: shared, system, own: NO_FAULTS });
}
