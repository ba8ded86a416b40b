import { isDeepStrictEqual } from 'node:util';
import { durabilityOf, statedWrite } from '../../shared/experiment/chargedWrites';
import { withJudged } from '../../shared/experiment/liveSettings';
import { flagOf, JUDGED_IDS, SETTING_IDS, SETTINGS, type SettingId } from '../../shared/settings/settings';
import { nodeTimeoutWords } from '../../shared/cluster/nodeTimeouts';
import { DEFAULT_CONDITIONS } from '../../shared/experiment/conditions';
import {
  distributionLabel,
  formatDistribution,
  NO_DELAY,
  type Distribution,
} from '../../shared/delays/distribution';
import { IDEAL } from '../../shared/experiment/environment';
import { experimentSchema, type Experiment } from '../../shared/experiment/experiment';
import { precisionWord, DEFAULT_MIN_TRIALS } from '../../shared/experiment/precision';
import { stretchOf, usualStretch } from '../../shared/experiment/stretching';
import { defaultCapMs } from '../../shared/experiment/trialCap';
import { usualSettings } from '../../shared/systems/measured';

const DEFAULTS = experimentSchema.parse({});

/** Settings that need no flag of their own, because `electionTimeout` covers them. */
const RESTATED: readonly SettingId[] = ['electionTimeoutMin', 'electionTimeoutMax', 'timeoutWidth'];
/** The settings that `measure` has flags for, in the order of a command line. */
const FLAGGED: readonly SettingId[] = [
  ...SETTING_IDS.filter((id) => SETTINGS[id].path.startsWith('cluster.') && !RESTATED.includes(id)),
  'down',
  'persist',
  ...JUDGED_IDS,
  'timerNoise',
  'timerQuantum',
  'timerPhase',
  'leader',
  'crash',
  'trialCap',
];
/** Settings whose flags are included even if they have their default values. */
const ALWAYS: readonly SettingId[] = ['nodes', 'electionTimeout', 'heartbeat'];

/** Returns the `raft-lab measure …` arguments that reproduce an experiment, or null if flags cannot express it. */
export function measureWords(experiment: Experiment): readonly string[] | null {
  const { kind, name, engine, system, environment, conditions } = experiment;
  const { trials, precision, concurrency, seed } = experiment;
  const { persist, timerNoise, timerQuantumMs, timerPhase } = environment;
  const { nodeTimeouts, leader } = conditions;
  const unsaid =
    kind !== 'leader-crash' ||
    // The flag only turns the usual stretch on or off.
    ![1, usualStretch(experiment)].includes(stretchOf(experiment).factor) ||
    (precision !== null && precision.minTrials !== Math.min(DEFAULT_MIN_TRIALS, trials)) ||
    !isDeepStrictEqual(conditions, {
      ...DEFAULT_CONDITIONS,
      nodeTimeouts,
      ...(leader !== undefined && { leader }),
      down: conditions.down.toSorted((a, b) => a - b),
    }) ||
    !isDeepStrictEqual(withJudged(environment, {}), {
      ...IDEAL,
      persist,
      timerNoise,
      timerQuantumMs,
      timerPhase,
    }) ||
    longDelaysOf(experiment).length > 0;
  if (unsaid) return null;
  const when = (differs: boolean, ...words: readonly string[]) => (differs ? words : []);
  return [
    'raft-lab',
    'measure',
    ...when(engine !== DEFAULTS.engine, '--engine', engine),
    ...(system === undefined ? [] : ['--system', system]),
    ...FLAGGED.flatMap((id) => flagWords(id, experiment)),
    ...nodeTimeoutWords(nodeTimeouts).flatMap((range) => ['--node-timeout', range]),
    ...when(experiment.fast === true, '--fast'),
    ...when(stretchOf(experiment).factor === 1 && usualStretch(experiment) > 1, '--no-stretch'),
    ...['--trials', String(trials)],
    ...(precision === null ? [] : ['--precision', precisionWord(precision)]),
    ...['--seed', String(seed)],
    ...when(concurrency !== DEFAULTS.concurrency, '--concurrency', String(concurrency)),
    // A value that starts with "-" must be attached with "=", or it would be parsed as a flag.
    ...when(name !== DEFAULTS.name, ...(name.startsWith('-') ? [`--name=${name}`] : ['--name', name])),
  ];
}

/** Returns the flag of a setting with its value, or nothing if the command's default is the same. */
export function flagWords(id: SettingId, experiment: Experiment): string[] {
  const { system } = experiment;
  const cluster = system === undefined ? DEFAULTS.cluster : usualSettings(system);
  const usual = { ...DEFAULTS, cluster, trialCapMs: defaultCapMs(experiment) };
  // Other systems take a single election timeout and derive the range from it.
  const { read } = SETTINGS[id === 'electionTimeout' && system !== undefined ? 'electionTimeoutMin' : id];
  const value = read(experiment);
  if (!(ALWAYS.includes(id) || (isDiskStated(id, experiment) ?? value !== read(usual)))) return [];
  if (value === 'off') return [`--no-${flagOf(id)}`];
  return value === 'on' ? [`--${flagOf(id)}`] : [`--${flagOf(id)}`, value];
}

/** Whether an experiment needs a flag of its disk, whose default depends on the method. Null for other flags. */
function isDiskStated(id: SettingId, experiment: Experiment): boolean | null {
  const isFast = experiment.fast === true;
  if (id === 'persist' && (isFast || experiment.engine === 'simulation'))
    return statedWrite(experiment) !== null;
  return id === 'durability' && isFast ? durabilityOf(experiment) === experiment.cluster.durability : null;
}

/** Returns the delays that are too long for a command line, such as a list of thousands of samples. */
export function longDelaysOf({ cluster, environment }: Experiment): Distribution[] {
  const { persist, stall = NO_DELAY, timerNoise } = environment;
  const roundTrips = Object.values(cluster.places?.roundTrips ?? {}).flatMap((row) => Object.values(row));
  return [cluster.latency, ...roundTrips, persist, stall, timerNoise].filter(
    (delay) => distributionLabel(delay) !== formatDistribution(delay),
  );
}

/** Joins arguments into a command line, quoting them for a POSIX shell where needed. */
export function shellLine(words: readonly string[]): string {
  return words
    .map((word) => (/^[\w.,:=/@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`))
    .join(' ');
}

/** Writes a relative path or a run's id so that a command cannot take it for a flag. */
export function pathArgument(path: string): string {
  return path.startsWith('-') ? `./${path}` : path;
}
