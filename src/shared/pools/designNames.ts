import { cached } from '../basics/cache';
import { inSeries, rangeInWords } from '../basics/format';
import type { ClusterSettings } from '../cluster/settings';
import { addsStuckFailure, NEEDS_CHECK_QUORUM } from '../cluster/stuckFailures';
import { sitesOf } from '../delays/places';
import { durabilityOf, withFast } from '../experiment/chargedWrites';
import type { Experiment } from '../experiment/experiment';
import { differencesFrom, METHOD_PATHS, nameResults } from '../results/naming';
import type { Tested } from '../settings/columns';
import { SETTINGS, SWITCHES } from '../settings/settings';
import { areRivals, rivalsKey, withSoftware } from './design';
import { experimentOf, NO_FAULTS } from './setup';

/** A design with the experiment that measured it, if one has. */
export interface Labelled {
  readonly settings: ClusterSettings;
  readonly experiment?: Experiment | undefined;
}

const pathsOf = (...settings: readonly { readonly path: string }[]): string[] =>
  settings.map(({ path }) => path);
/** The settings that a row has in other places than its label. */
const UNLABELLED = [...pathsOf(SETTINGS.electionTimeout, SETTINGS.heartbeat), ...METHOD_PATHS];
const HARDWARE = pathsOf(
  SETTINGS.nodes,
  SETTINGS.places,
  SETTINGS.persist,
  SETTINGS.durability,
  SETTINGS.blockingWrites,
);

const experiments = new WeakMap<ClusterSettings, Map<string, Experiment>>();

/** Returns designs as results of one kind and method, so that only their own settings can differ. */
function asTested(designs: readonly Labelled[]): Tested[] {
  const system = designs.find(({ experiment }) => experiment)?.experiment?.system;
  return designs.map(({ settings, experiment }) => {
    const assumesWrite = experiment === undefined || durabilityOf(experiment) !== 'fsync';
    // The phrases of an experiment are cached by its identity.
    const known = cached(experiments, settings, () => new Map<string, Experiment>());
    const create = () => withFast(experimentOf({ settings, system, own: NO_FAULTS }), assumesWrite);
    return { experiment: cached(known, [system, assumesWrite].join(), create) };
  });
}

/** Returns the paths that labels leave out. The sites make a long phrase, and usually follow from the number of nodes. */
function omittedAmong(designs: readonly Labelled[]): string[] {
  const doSitesFollow = [...Map.groupBy(designs, ({ settings }) => settings.nodes)].every(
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
  const byHardware = new Map<string, string[]>();
  return designs.map((design, at) => {
    const { settings } = design;
    const own = software[at] ?? [];
    const hardware = cached(byHardware, rivalsKey(settings), () => {
      const onCurrent = { ...withSoftware(current, settings), nodeTimeouts: settings.nodeTimeouts };
      return changesTo(design, { ...design, settings: onCurrent });
    });
    // A usual value such as "no PreVote" is named only if the label would be empty without it.
    return hardware.length === 0
      ? own
      : [...hardware, ...own.filter((phrase) => whole[at]?.includes(phrase))];
  });
}

/** Returns phrases for the hardware of a design, as far as other designs differ from it: "5 nodes". */
export function hardwareBeside(own: Labelled, designs: readonly Labelled[]): readonly string[] {
  const others = designs.filter(({ settings }) => !areRivals(settings, own.settings));
  const distinct = new Map(others.map((other) => [rivalsKey(other.settings), other]));
  const phrases = [...distinct.values()].flatMap((other) =>
    changesTo(own, { ...other, settings: withSoftware(other.settings, own.settings) }),
  );
  return [...new Set(phrases)];
}

/** Returns a sentence on the protection that a design gives up, which leader crashes cannot show; '' if it keeps all. */
export function lostProtectionInWords(current: ClusterSettings, design: ClusterSettings): string {
  const lost = SWITCHES.filter((id) => current[id] && !design[id]);
  const names = inSeries(lost.map((id) => SETTINGS[id].label));
  if (names !== '') return `Crashes do not show the benefit of ${names} in a partition.`;
  return addsStuckFailure(current, design) ? NEEDS_CHECK_QUORUM : '';
}

/** Names a design by the least that tells it from the current one: "150–500 ms", "heartbeat 50 ms" or "PreVote". */
export function changeFrom(current: ClusterSettings, design: ClusterSettings): string {
  const differences = changesTo({ settings: design }, { settings: current });
  if (differences.length > 0) return inSeries(differences);
  const range = rangeInWords(design);
  return range === rangeInWords(current) ? `heartbeat ${design.heartbeatMs} ms` : range;
}
