import { cached } from '../basics/cache';
import { MAX_NODES } from '../basics/ids';
import { DEFAULT_SETTINGS, timingOf, type ClusterSettings, type CommonSettings } from '../cluster/settings';
import { activeTraits, withTraits } from '../cluster/traits';
import { roundTripsInUse, tableOf, type Places } from '../delays/places';
import type { Experiment } from '../experiment/experiment';
import { asExperimentFields, restated, statementOf } from '../experiment/liveSettings';
import { DEFAULT_TIMEOUTS, withTimeouts } from '../predict/timeouts';
import { NO_FAULTS, setupKey, type Setup } from './setup';

/**
 * This file defines a design: the part of a cluster that a user can decide. Its software is the timeouts, the heartbeat,
 * PreVote and CheckQuorum. Its hardware is what no setting changes: the nodes, their sites and their disks, and whether
 * writes block. The designs of one table share the rest, which is the system, the network, the transport and the load.
 */

/** Returns a function that gives the key of some part of a design. A table compares its rows at every answer. */
function keyOfPart(
  partOf: (design: ClusterSettings) => ClusterSettings,
): (design: ClusterSettings) => string {
  const known = new WeakMap<ClusterSettings, string>();
  return (design) =>
    cached(known, design, () => setupKey({ settings: partOf(design), system: undefined, own: NO_FAULTS }));
}

export function withSoftware(settings: ClusterSettings, software: ClusterSettings): ClusterSettings {
  return { ...settings, ...timingOf(software) };
}

export const designKey = keyOfPart((design) => design);
const curveKey = keyOfPart((design) => withTimeouts(design, DEFAULT_TIMEOUTS));
/** Equal for designs that differ only in their software. Ranges per node serve another goal, and must be equal too. */
export const rivalsKey = keyOfPart((design) =>
  withTraits(withSoftware(design, DEFAULT_SETTINGS), activeTraits(design)),
);

export function sameDesign(a: ClusterSettings, b: ClusterSettings): boolean {
  return designKey(a) === designKey(b);
}

/** Whether two designs are equal except for their timeouts and heartbeat, and so share a tuning curve. */
export function sameCurve(a: ClusterSettings, b: ClusterSettings): boolean {
  return curveKey(a) === curveKey(b);
}

/** Whether two designs compete for the verdict. */
export function areRivals(a: ClusterSettings, b: ClusterSettings): boolean {
  return rivalsKey(a) === rivalsKey(b);
}

interface Measured {
  readonly experiment: Experiment;
}

const stated = new WeakMap<Experiment, ClusterSettings>();
const restatedBeside = new WeakMap<ClusterSettings, WeakMap<Experiment, ClusterSettings>>();

export function designOf({ experiment }: Measured): ClusterSettings {
  return cached(stated, experiment, statementOf);
}

/** Returns the design of an experiment, stated as `other` is wherever its trials would have run the same. */
export function designBeside({ experiment }: Measured, other: ClusterSettings): ClusterSettings {
  const known = cached(restatedBeside, other, () => new WeakMap<Experiment, ClusterSettings>());
  return cached(known, experiment, () => statementOf(restated(experiment, other)));
}

/** Whether a result measured this design. */
export function hasDesign(result: Measured, design: ClusterSettings): boolean {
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
  const { durability } = DEFAULT_SETTINGS;
  const places = cluster.places && networkOf(cluster.places);
  // With fewer nodes than sites, the key would leave out some sites.
  const shared = withTraits(
    { ...cluster, ...timingOf(DEFAULT_SETTINGS), nodes: MAX_NODES, durability, places },
    activeTraits({ transport: cluster.transport }),
  );
  return setupKey({ settings: shared, system, own: NO_FAULTS });
}
