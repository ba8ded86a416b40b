import { serverIds } from '../basics/ids';
import { plural } from '../basics/format';
import { durabilityOf } from '../experiment/chargedWrites';
import { DEFAULT_CONDITIONS, type Conditions } from '../experiment/conditions';
import { experimentSchema, type Experiment } from '../experiment/experiment';
import { linksInWords, slowDisksInWords } from '../experiment/faultWords';
import { unusualStretchInWords } from '../experiment/stretching';
import { inSentence, type Description } from './setting';
import { SYSTEMS } from '../systems';
import { SETTING_IDS, SETTINGS } from './settings';
import { plainLine } from '../basics/plainLine';

const DEFAULTS = experimentSchema.parse({});

const inFile = { listed: 'unlessDefault', belongsTo: () => true, decides: [], column: null } as const;
const always = { ...inFile, listed: 'always' } as const;

const systemName = ({ system }: Experiment): string =>
  system === undefined ? 'Raft Lab' : SYSTEMS[system].name;
const flushesInFastMode = (experiment: Experiment): boolean =>
  experiment.fast === true && durabilityOf(experiment) === 'fsync';
const scheduleInWords = ({ conditions }: Experiment): string =>
  `${plural(conditions.timeline.length, 'fault')} at fixed times`;

/** Descriptions of the fields that a sweep cannot vary, and of `down`, whose place here fixes its place in CSV labels. */
const OTHERS: readonly Description[] = [
  {
    ...inFile,
    label: 'System',
    about: 'The system measured instead of the built-in nodes.',
    path: 'system',
    column: { name: 'system', of: ({ system }) => system ?? 'raft-lab' },
    isDefault: ({ system }) => system === undefined,
    read: ({ system }) => system ?? '',
    valueInWords: systemName,
    phrase: systemName,
  },
  {
    ...inFile,
    label: 'Per-node disks',
    about: 'Nodes with slower durable writes than the others.',
    path: 'conditions.slowDisks',
    isDefault: ({ conditions }) => conditions.slowDisks.length === 0,
    read: ({ conditions }) => inAnyOrder(conditions.slowDisks),
    valueInWords: ({ conditions }) => slowDisksInWords(conditions.slowDisks),
    phrase: ({ conditions }) => slowDisksInWords(conditions.slowDisks) || 'equal disks',
  },
  {
    ...inFile,
    label: 'Per-link conditions',
    about: 'Links whose conditions differ from the rest, in every trial.',
    path: 'conditions.links',
    isDefault: ({ conditions }) => conditions.links.length === 0,
    read: ({ conditions }) => inAnyOrder(conditions.links),
    valueInWords: ({ conditions, cluster }) => linksInWords(conditions.links, serverIds(cluster.nodes)),
    phrase: ({ conditions, cluster }) =>
      linksInWords(conditions.links, serverIds(cluster.nodes)) || 'equal links',
  },
  SETTINGS.down,
  {
    ...inFile,
    label: 'Fault schedule',
    about: 'Faults at fixed times in each trial, listed in the experiment file.',
    path: 'conditions.timeline',
    isDefault: ({ conditions }) => conditions.timeline.length === 0,
    read: ({ conditions }) => JSON.stringify(conditions.timeline),
    valueInWords: scheduleInWords,
    phrase: scheduleInWords,
  },
  {
    ...always,
    label: 'Engine',
    about: 'Real processes on one machine, or a simulation in virtual time.',
    path: 'engine',
    column: { name: 'engine', of: ({ engine }) => engine },
    isDefault: ({ engine }) => engine === DEFAULTS.engine,
    read: ({ engine }) => engine,
    valueInWords: ({ engine }) => (engine === 'simulation' ? 'virtual time' : 'real processes'),
    phrase: ({ engine }) => (engine === 'simulation' ? 'simulated' : 'real nodes'),
  },
  {
    ...inFile,
    label: 'Fast',
    about:
      'Many clusters share one process per node. A crash drops the node’s instance, and a new one recovers from the log.',
    path: 'fast',
    belongsTo: ({ engine, kind }) => engine === 'processes' && kind === 'leader-crash',
    isDefault: ({ fast }) => fast !== true,
    read: ({ fast }) => String(fast === true),
    valueInWords: ({ fast }) => (fast === true ? 'on' : 'off'),
    phrase: ({ fast }) => (fast === true ? 'fast' : 'a process per node'),
  },
  {
    ...inFile,
    label: 'Flush to disk',
    about: 'Fast mode flushes each write, instead of charging its write time.',
    path: 'flush',
    belongsTo: ({ engine, kind }) => engine === 'processes' && kind === 'leader-crash',
    isDefault: (experiment) => !flushesInFastMode(experiment),
    read: (experiment) => String(flushesInFastMode(experiment)),
    valueInWords: (experiment) => (flushesInFastMode(experiment) ? 'on' : 'off'),
    phrase: (experiment) => (flushesInFastMode(experiment) ? 'with flushes' : 'no flushes'),
  },
  {
    ...inFile,
    label: 'Slow motion',
    about:
      'If the latency is low, fast mode runs the nodes in slow motion, so that the machine’s own delays count less. Results are converted to normal speed.',
    path: 'stretch',
    column: { name: 'stretch', of: ({ stretch = 1 }) => stretch },
    belongsTo: ({ engine, kind }) => engine === 'processes' && kind === 'leader-crash',
    isDefault: ({ stretch = 1 }) => stretch === 1,
    read: ({ stretch = 1 }) => String(stretch),
    valueInWords: ({ stretch = 1 }) =>
      stretch === 1 ? 'off' : stretch === 'auto' ? 'as needed' : `${stretch}×`,
    phrase: (experiment) => unusualStretchInWords(experiment) ?? 'run at the usual speed',
    isUsual: (experiment) => unusualStretchInWords(experiment) === null,
  },
  {
    ...always,
    label: 'Seed',
    about: 'Determines all random values.',
    path: 'seed',
    isDefault: ({ seed }) => seed === DEFAULTS.seed,
    read: ({ seed }) => String(seed),
    valueInWords: ({ seed }) => String(seed),
    phrase: ({ seed }) => `seed ${seed}`,
  },
];

/** Serialises a list so that item order does not matter. Assumes that the schema has normalised key order. */
function inAnyOrder(list: readonly unknown[]): string {
  return list
    .map((item) => JSON.stringify(item))
    .sort()
    .join();
}

/** Every setting of an experiment, whether a sweep can vary it or not. */
export const ALL_SETTINGS: readonly Description[] = [
  ...SETTING_IDS.map((id) => SETTINGS[id]).filter((setting) => !OTHERS.includes(setting)),
  ...OTHERS,
];

interface DescribedSetting extends Pick<Description, 'label' | 'about' | 'decides' | 'read'> {
  /** The formatted value with its unit, or null if the value is unknown. */
  readonly value: string | null;
}

/**
 * Lists an experiment's settings with their labels and formatted values.
 *
 * @param which `short` omits obvious defaults, `full` lists the settings of a report, `all` includes every default
 * @param unknownSettings paths of the settings whose values are unknown; see `RunInfo`
 */
export function describeSettings(
  experiment: Experiment,
  which: 'short' | 'full' | 'all',
  unknownSettings: readonly string[] = [],
): DescribedSetting[] {
  const isKnown = (path: string): boolean => !isAtAny(path, unknownSettings);
  return ALL_SETTINGS.filter(({ listed, belongsTo, path, isDefault }) => {
    if (listed === 'never' || !belongsTo(experiment)) return false;
    if (which === 'all' || listed === 'always' || (which === 'full' && listed === 'inFull')) return true;
    return isKnown(path) ? !isDefault(experiment) : path === 'system' || path === SETTINGS.places.path;
  }).map(({ label, about, decides, path, read, valueInWords }) => ({
    label,
    about,
    decides,
    read,
    value: isKnown(path) ? valueInWords(experiment) : null,
  }));
}

/** Whether a setting's path is one of `paths`, or lies within one, as `environment.persist` does in `environment`. */
export function isAtAny(path: string, paths: readonly string[]): boolean {
  return paths.some((other) => `${path}.`.startsWith(`${other}.`));
}

/** Returns a sentence that lists a run's unknown settings, or null if there are none. */
export function unknownSettingsInWords(unknownSettings: readonly string[] = []): string | null {
  if (unknownSettings.length === 0) return null;
  const labels = unknownSettings.map((path) => inSentence(labelAt(path) ?? plainLine(path)));
  return `Unknown (not in the CSV): ${labels.join(', ')}.`;
}

/** Returns the label of the setting at a path in an experiment, or null if there is no such setting. */
export function labelAt(path: string): string | null {
  return ALL_SETTINGS.find((setting) => setting.path === path)?.label ?? null;
}

/**
 * Returns a short phrase for each environment setting and condition that differs from its default.
 * @param omitted paths of the settings to leave out
 */
export function nonDefaults(experiment: Experiment, omitted: readonly string[] = []): string[] {
  return ALL_SETTINGS.filter(
    ({ path, isDefault }) =>
      /^(environment|conditions)\./.test(path) && !isDefault(experiment) && !isAtAny(path, omitted),
  ).map(({ phrase }) => phrase(experiment));
}

/** Returns a short phrase for each condition that differs from its default, in a cluster of `nodes` nodes. */
export function nonDefaultConditions(conditions: Partial<Conditions>, nodes: number): string[] {
  return nonDefaults({
    ...DEFAULTS,
    cluster: { ...DEFAULTS.cluster, nodes },
    conditions: { ...DEFAULT_CONDITIONS, ...conditions },
  });
}
