import { inSeries, rangeInWords } from '../basics/format';
import { groupBy } from '../basics/groupBy';
import { DEFAULT_SETTINGS, timingOf, type ClusterSettings, type CommonSettings } from '../cluster/settings';
import { withTraits } from '../cluster/traits';
import { roundTripsInUse, sitesOf, tableOf, type Places } from '../delays/places';
import { durabilityOf, withFast } from '../experiment/chargedWrites';
import type { Experiment } from '../experiment/experiment';
import { asExperimentFields, restated, statementOf } from '../experiment/liveSettings';
import { timeoutsOf, withTimeouts } from '../predict/advice';
import { differencesFrom, METHOD_PATHS, nameResults } from '../results/naming';
import type { Tested } from '../settings/columns';
import { SETTINGS } from '../settings/settings';
import { experimentOf, NO_FAULTS, setupKey, type Setup } from './setup';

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

function withSoftware(settings: ClusterSettings, software: ClusterSettings): ClusterSettings {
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

/** A design with the experiment that measured it, if one has. */
export interface Labelled {
  readonly settings: ClusterSettings;
  readonly experiment?: Experiment | undefined;
}

const pathsOf = (...settings: readonly { readonly path: string }[]): string[] =>
  settings.map(({ path }) => path);
/** The settings that a row has in other places than its label. */
const UNLABELLED = [...pathsOf(SETTINGS.electionTimeout, SETTINGS.heartbeat), ...METHOD_PATHS];
const HARDWARE = pathsOf(SETTINGS.nodes, SETTINGS.places, SETTINGS.persist, SETTINGS.durability);

/** Returns designs as results of one kind and method, so that only their own settings can differ. */
function asTested(designs: readonly Labelled[]): Tested[] {
  const system = designs.find(({ experiment }) => experiment)?.experiment?.system;
  return designs.map(({ settings, experiment }) => {
    const assumesWrite = experiment === undefined || durabilityOf(experiment) !== 'fsync';
    return { experiment: withFast(experimentOf({ settings, system, own: NO_FAULTS }), assumesWrite) };
  });
}

/** Returns the paths that labels leave out. The sites make a long phrase, and usually follow from the number of nodes. */
function omittedAmong(designs: readonly Labelled[]): string[] {
  const doSitesFollow = [...groupBy(designs, ({ settings }) => settings.nodes)].every(
    ([nodes, alike]) =>
      new Set(alike.map(({ settings: { places } }) => places && sitesOf(places, nodes).join())).size === 1,
  );
  return doSitesFollow ? [...UNLABELLED, SETTINGS.places.path] : UNLABELLED;
}

/** Returns for each design the phrases that tell it from the others, apart from its range and heartbeat. */
export function differencesOf(designs: readonly Labelled[]): readonly (readonly string[])[] {
  return nameResults(asTested(designs), omittedAmong(designs)).labels;
}

/** Returns phrases for all that changes from one design to another, apart from the range and heartbeat. */
export function changesTo(design: Labelled, from: Labelled): string[] {
  const [base, changed] = asTested([from, design]);
  const phrases = base && changed ? differencesFrom(base, changed, omittedAmong([from, design])) : [];
  // In "no PreVote and 5 nodes", the "no" could be read as covering both.
  return phrases.toSorted((a, b) => Number(a.startsWith('no ')) - Number(b.startsWith('no ')));
}

/** Like `differencesOf`, but names hardware only where it is not that of `current`, which the settings show. */
export function differencesBeside(
  current: ClusterSettings,
  designs: readonly Labelled[],
): (readonly string[])[] {
  const software = nameResults(asTested(designs), [...UNLABELLED, ...HARDWARE]).labels;
  const whole = differencesOf(designs);
  return designs.map((design, at) => {
    const own = software[at] ?? [];
    const onHardware = {
      ...withSoftware(current, design.settings),
      nodeTimeouts: design.settings.nodeTimeouts,
    };
    const hardware = sameDesign(design.settings, onHardware)
      ? []
      : changesTo(design, { ...design, settings: onHardware });
    // A usual value such as "no PreVote" is named only if the label would be empty without it.
    return hardware.length === 0
      ? own
      : [...hardware, ...own.filter((phrase) => whole[at]?.includes(phrase))];
  });
}

/** Names a design in a sentence: "150–300 ms with PreVote". */
export function designInWords(range: string, differences: readonly string[]): string {
  if (differences.length === 0) return range;
  const lacking = differences.flatMap((phrase) => /^no (.*)/.exec(phrase)?.[1] ?? []);
  return lacking.length === differences.length
    ? `${range} without ${inSeries(lacking, 'or')}`
    : `${range} with ${inSeries(differences)}`;
}

/** Returns a sentence on the protection that a design gives up, which leader crashes cannot show; '' if it keeps all. */
export function lostProtectionInWords(current: ClusterSettings, design: ClusterSettings): string {
  const lost = [
    current.preVote && !design.preVote && 'PreVote',
    current.checkQuorum && !design.checkQuorum && 'CheckQuorum',
  ];
  const names = inSeries(lost.filter((name) => name !== false));
  return names && `Crashes do not show the benefit of ${names} in a partition.`;
}

/** Names a design by the least that tells it from the current one: "150–500 ms", "heartbeat 50 ms" or "PreVote". */
export function changeFrom(current: ClusterSettings, design: ClusterSettings): string {
  const differences = changesTo({ settings: design }, { settings: current });
  if (differences.length > 0) return inSeries(differences);
  const range = rangeInWords(design);
  return range === rangeInWords(current) ? `heartbeat ${design.heartbeatMs} ms` : range;
}
