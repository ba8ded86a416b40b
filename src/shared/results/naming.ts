import { cached } from '../basics/cache';
import { experimentSchema, type Experiment } from '../experiment/experiment';
import type { Tested } from '../settings/columns';
import { ALL_SETTINGS, isAtAny } from '../settings/describe';
import { inSentence, type Description } from '../settings/setting';
import { SETTINGS } from '../settings/settings';
import { usualSettings } from '../systems/measured';
import { SYSTEMS } from '../systems';

/** This file names results by their settings: those that all share are said once, and each is labelled with the rest. */

export interface Names {
  /** Phrases for the settings that all results have in common. */
  readonly shared: readonly string[];
  /** Per result, phrases for its other settings. Results with different settings have different labels. */
  readonly labels: readonly (readonly string[])[];
  /** The names of the settings that the labels have, such as "nodes" and "PreVote". */
  readonly differing: readonly string[];
}

/** The settings that say how a cluster was measured, and nothing about the cluster. */
export const METHOD_PATHS = ['engine', 'fast', 'flush', 'stretch', SETTINGS.trialCap.path];

const { kind, nodes, electionTimeout, preVote, checkQuorum, persist, latency, places } = SETTINGS;
/** The settings that are named even at their defaults. */
const ALWAYS: readonly Description[] = [kind, nodes, electionTimeout];
/** The settings that come first, because a long name loses its end. */
const LEADING = [
  SETTINGS.failure.path,
  kind.path,
  'system',
  ...[nodes, electionTimeout, preVote, checkQuorum, persist, latency, places].map(({ path }) => path),
];
const rankOf = ({ path }: Description): number =>
  LEADING.includes(path) ? LEADING.indexOf(path) : LEADING.length;
const NAMED = ALL_SETTINGS.filter(({ listed, path }) => listed !== 'never' && path !== 'seed').sort(
  (a, b) => rankOf(a) - rankOf(b),
);

/** A result that has only usual values in more settings than this does not list them. */
const MOST_USUAL_NAMED = 2;

const DEFAULTS = experimentSchema.parse({});

/** One setting of one result. */
interface Part {
  readonly phrase: string;
  /** A text that is equal only for equal values. Phrases are rounded. */
  readonly exact: string;
  readonly isUsual: boolean;
}

const partsByExperiment = new WeakMap<Experiment, readonly Part[]>();

const usualBySystem = new Map<Experiment['system'], readonly string[]>();

/** Returns the usual value of each setting of `NAMED`. */
function usualValuesOf(system: Experiment['system']): readonly string[] {
  const usual = system === undefined ? DEFAULTS : { ...DEFAULTS, cluster: usualSettings(system) };
  return NAMED.map(({ read }) => read(usual));
}

const unusual = (phrase: string): Part => ({ phrase, exact: phrase, isUsual: false });

/** Returns a result's part for each setting of `NAMED`. */
function partsOf({
  experiment,
  unknownSettings = [],
  isPredicted,
  predictedSystem,
}: Tested): readonly Part[] {
  const known = cached(partsByExperiment, experiment, () => {
    const usual = cached(usualBySystem, experiment.system, usualValuesOf);
    return NAMED.map((setting, at): Part => {
      const [phrase, value] = [setting.phrase(experiment), setting.read(experiment)];
      const isUsual = setting.isUsual?.(experiment) ?? value === usual[at];
      return { phrase, exact: `${phrase} ${value}`, isUsual: isUsual && !ALWAYS.includes(setting) };
    });
  });
  if (unknownSettings.length === 0 && isPredicted !== true) return known;
  return known.map((part, at) => {
    const { path = '', label = '' } = NAMED[at] ?? {};
    if (path === 'engine' && isPredicted === true) return unusual('predicted');
    if (path === 'system' && predictedSystem !== undefined) return unusual(SYSTEMS[predictedSystem].name);
    return isAtAny(path, unknownSettings)
      ? { phrase: `${inSentence(label)} unknown`, exact: '', isUsual: true }
      : part;
  });
}

/** Returns the phrase for each setting of a result, usual or not. */
export function phrasesOf(result: Tested): string[] {
  return partsOf(result).map(({ phrase }) => phrase);
}

/** Numbers the values that have the same phrase: "2 faults at fixed times (variant 1)". */
function distinguished(parts: readonly Part[]): Part[] {
  const variants = new Map<string, Map<string, number>>();
  for (const { phrase, exact } of parts) {
    const ofPhrase = cached(variants, phrase, () => new Map<string, number>());
    cached(ofPhrase, exact, () => ofPhrase.size + 1);
  }
  return parts.map((part) => {
    const ofPhrase = variants.get(part.phrase);
    return part.isUsual || ofPhrase === undefined || ofPhrase.size === 1
      ? part
      : { ...part, phrase: `${part.phrase} (variant ${ofPhrase.get(part.exact) ?? 0})` };
  });
}

/**
 * Names results by their settings. A setting with its usual value is left out, unless a label would be empty without it.
 *
 * @param omitted paths of the settings that the caller shows elsewhere. Values that look the same there still get a label.
 */
export function nameResults(results: readonly Tested[], omitted: readonly string[] = []): Names {
  const all = results.map(partsOf);
  const shared: string[] = [];
  const varied: { readonly setting: Description; readonly parts: readonly Part[] }[] = [];
  for (const [at, setting] of NAMED.entries()) {
    const parts = all.flatMap((own) => own[at] ?? []);
    const [first] = parts;
    if (first === undefined || parts.every(({ isUsual }) => isUsual)) continue;
    const isOmitted = omitted.includes(setting.path);
    if (parts.every(({ exact }) => exact === first.exact)) {
      if (!isOmitted) shared.push(first.phrase);
      continue;
    }
    const own = distinguished(parts);
    if (!isOmitted) varied.push({ setting, parts: own });
    else if (own.some((part, i) => part !== parts[i]))
      varied.push({ setting, parts: own.map((part, i) => ({ ...part, isUsual: part === parts[i] })) });
  }
  const labels = results.map((_, i) => {
    const own = varied.flatMap(({ parts }) => parts[i] ?? []);
    const named = own.filter(({ isUsual }) => !isUsual);
    if (named.length === 0 && own.length > MOST_USUAL_NAMED) return ['otherwise default'];
    return (named.length > 0 ? named : own).map(({ phrase }) => phrase);
  });
  return { shared, labels, differing: varied.map(({ setting }) => inSentence(setting.label)) };
}

/** Returns phrases for every setting in which a result differs from another, including those with their usual value. */
export function differencesFrom(base: Tested, result: Tested, omitted: readonly string[] = []): string[] {
  const [before, after] = [partsOf(base), partsOf(result)];
  return NAMED.flatMap(({ path }, at) => {
    const [was, now] = distinguished([before[at] ?? [], after[at] ?? []].flat());
    return now === undefined || now.exact === was?.exact || omitted.includes(path) ? [] : now.phrase;
  });
}

/** The settings that `assumptionsInWords` has words for, and the method. */
const ASSUMPTION_PATHS = [
  ...METHOD_PATHS,
  ...[preVote, checkQuorum, SETTINGS.durability, SETTINGS.transport, SETTINGS.blockingWrites].map(
    ({ path }) => path,
  ),
  ...NAMED.map(({ path }) => path).filter((path) => /^(environment|conditions)\./.test(path)),
];

/** Returns phrases for what results share besides their assumptions, such as the nodes, the latency and the load. */
export function sharedBesidesAssumptions(
  results: readonly Tested[],
  omitted: readonly string[] = [],
): readonly string[] {
  return nameResults(results, [...ASSUMPTION_PATHS, ...omitted]).shared;
}
