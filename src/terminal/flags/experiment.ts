import type { z } from 'zod';
import { LabError } from '../../shared/basics/errors';
import { withDefaultDisk, withFast } from '../../shared/experiment/chargedWrites';
import { baseExperimentSchema, type Experiment } from '../../shared/experiment/experiment';
import { FAILURE_TRIALS, withFailureDefaults } from '../../shared/experiment/failureTrials';
import { engineSchema, MAX_SEED, MAX_TRIALS } from '../../shared/experiment/fields';
import { durationMs } from '../../shared/basics/quantity';
import { issueInWords, oneOf } from '../../shared/basics/issues';
import { clusterSettingsSchema, type ClusterSettings } from '../../shared/cluster/settings';
import { withNodeTimeouts } from '../../shared/cluster/nodeTimeouts';
import { measuredSystemSchema } from '../../shared/cluster/wantedCluster';
import { settingsOf } from '../../shared/experiment/liveSettings';
import { DEFAULT_MAX_TRIALS } from '../../shared/experiment/precision';
import { defaultSeed } from '../../shared/experiment/seed';
import { withDefaultCap } from '../../shared/experiment/trialCap';
import { SETTING_IDS, SETTINGS } from '../../shared/settings/settings';
import { overruledSettings } from '../../shared/settings/overruled';
import { systemIdSchema } from '../../shared/systems';
import { systemSetting } from '../../shared/systems/measured';
import { whyNotSetAt } from '../../shared/systems/support';
import {
  choice,
  flag,
  grouped,
  integer,
  text,
  onOff,
  describeDefault,
  type Flag,
  type Flags,
  type Values,
} from '../commandLine/flag';
import { typedName } from '../commandLine/words';
import { CLUSTER_FLAGS } from './cluster';
import { builtInWords, whyNoMemberTimeouts } from './memberTimeouts';
import { precision, within } from './precision';
import { filesWithRates, settingFlags, withSettings, type SettingFlag, type SettingTexts } from './settings';
import { withFileRates } from './fileRates';

const MOST_CLUSTERS = 16;

export const seed: Flag<number | undefined> = describeDefault(
  'random on real nodes, 1 in a simulation',
  integer({ min: 0, max: MAX_SEED }, 'Random seed; the same seed gives the same random values'),
);

export const concurrency: Flag<'auto' | number | undefined> = describeDefault(
  'auto',
  flag('<n>', 'Number of parallel clusters (threads in a simulation), or auto', (given, name) => {
    const clusters = Number(given);
    if (given === 'auto') return given;
    if (Number.isInteger(clusters) && clusters >= 1 && clusters <= MOST_CLUSTERS) return clusters;
    throw new LabError(
      'bad-argument',
      `${name} must be auto or a whole number of clusters from 1 to ${MOST_CLUSTERS}; got "${given}".`,
    );
  }),
);

const stretch: Flag<Experiment['stretch']> = {
  ...onOff(
    'Slow the clocks if the latency is low, so that this machine’s own delays count less. All times are reported at full speed. --no-stretch turns this off',
  ),
  defaultInWords: 'on with --fast, which it needs',
  absent: undefined,
  read: (texts) => (texts.at(-1) === 'true' ? 'auto' : 1),
};

/** `--election-timeout`: accepts a range, or with `--system` a single number for that system's timeout option. */
const timeoutOrKey: SettingFlag = {
  ...CLUSTER_FLAGS.electionTimeout,
  placeholder: '<min-max>',
  about: `${CLUSTER_FLAGS.electionTimeout.about}. With --system, a single number: that system’s election timeout option`,
  read: (texts, name) => {
    const [text = ''] = texts;
    const keyMs = texts.length === 1 ? durationMs(text) : null;
    return keyMs === null ? CLUSTER_FLAGS.electionTimeout.read(texts, name) : String(keyMs);
  },
};

/** Routes a single-number timeout to the system's own option. @throws LabError `bad-argument` without `--system` */
function withTimeout<Given extends Partial<Values<typeof CELL_FLAGS>>>(flags: Given): Given {
  const { system, electionTimeout } = flags;
  if (electionTimeout === undefined || durationMs(electionTimeout) === null) return flags;
  if (system !== undefined) {
    return { ...flags, electionTimeout: undefined, electionTimeoutMin: electionTimeout };
  }
  CLUSTER_FLAGS.electionTimeout.read([electionTimeout], typedName('electionTimeout'));
  return flags;
}

export const engine = describeDefault(
  'processes',
  choice(engineSchema.options, 'processes (real nodes) or simulation (virtual time)'),
);

const SYSTEM_CHOICE = choice(
  measuredSystemSchema.options,
  'Measure this system instead of the built-in nodes',
  '<name>',
);

/** `--system`: refers a system that the lab can model but not run to the commands that model it. */
const measuredSystem: typeof SYSTEM_CHOICE = {
  ...SYSTEM_CHOICE,
  read(texts, name) {
    const [id = ''] = texts;
    if (!systemIdSchema.safeParse(id).success || measuredSystemSchema.safeParse(id).success)
      return SYSTEM_CHOICE.read(texts, name);
    throw new LabError(
      'bad-argument',
      `${name} must be ${oneOf(measuredSystemSchema.options)}; got "${id}". For a model of it, use raft-lab predict --system ${id} or raft-lab advise --for ${id}.`,
    );
  },
};

/** The flags that define an experiment, except for its stopping rule (`--trials`, `--precision`). */
export const CELL_FLAGS = {
  ...settingFlags(() => true),
  latency: CLUSTER_FLAGS.latency,
  places: CLUSTER_FLAGS.places,
  jitter: CLUSTER_FLAGS.jitter,
  nodeTimeout: CLUSTER_FLAGS.nodeTimeout,
  electionTimeout: timeoutOrKey,
  ...grouped('Cluster', {
    engine,
    system: measuredSystem,
  }),
  ...grouped('Run', {
    fast: onOff(
      'Run many clusters at once, in one process per node. A crash drops the node’s instance instead of killing its process. Without --durability, writes are not flushed, and each is charged 1 ms or --persist',
    ),
    stretch,
    concurrency,
    seed,
    name: text('<text>', 'Name of the result'),
  }),
} satisfies Flags;

export const FAILURE_TRIALS_HELP = `with a failure ${FAILURE_TRIALS.simulation} simulated, ${FAILURE_TRIALS.processes} real`;

export const EXPERIMENT_FLAGS = {
  ...CELL_FLAGS,
  ...grouped('Run', {
    trials: describeDefault(
      `100; with --precision or --target at most ${DEFAULT_MAX_TRIALS}; ${FAILURE_TRIALS_HELP}`,
      integer({ min: 1, max: MAX_TRIALS }, 'Number of trials'),
    ),
    precision: precision(
      'Stop when the split-vote rate is known to ± p (such as 0.01 or 1%), or p50 or p99 downtime to ± ms (such as p50:5)',
    ),
  }),
} satisfies Flags;

/** Builds an experiment from the flags. @throws LabError `bad-argument` if the flags conflict */
export function experimentOf(flags: Partial<Values<typeof EXPERIMENT_FLAGS>>): Experiment {
  return withFailureDefaults(baseOf(flags));
}

/** Like `experimentOf`, for the base of a sweep, whose cells get the defaults of their failure. */
export function baseOf(
  flags: Partial<Values<typeof EXPERIMENT_FLAGS>>,
  isDurabilityVaried = false,
): Experiment {
  const { engine = 'processes', system, name, trials, precision: wanted } = flags;
  const settings = withTimeout(flags);
  const given = { ...withSettings(settings, system), engine, system };
  const parsed = baseExperimentSchema.safeParse({
    ...given,
    name,
    trials,
    precision: wanted && within(trials ?? DEFAULT_MAX_TRIALS, wanted),
    ...(flags.fast === true && { fast: true }),
    ...(flags.stretch && { stretch: flags.stretch }),
    concurrency: flags.concurrency,
    seed: flags.seed ?? defaultSeed(engine),
  });
  if (!parsed.success) throw refusal(parsed.error.issues, given);
  requireTaken(settings, given, parsed.data);
  const isFlushChosen = flags.durability !== undefined || isDurabilityVaried;
  const write = flags.persist === undefined ? null : parsed.data.environment.persist;
  const experiment = withDefaultDisk(withFileRates(parsed.data, filesWithRates(flags)), isFlushChosen, write);
  return flags.trialCap === undefined ? withDefaultCap(experiment) : experiment;
}

/** Applies flags as overrides to an experiment loaded from a file. @throws LabError `bad-argument` */
export function overridden(
  base: Experiment,
  flags: Partial<Values<typeof CELL_FLAGS>>,
  adjust: (changed: Experiment) => Experiment,
): Experiment {
  const settings = withTimeout({ ...flags, system: base.system });
  const changed = adjust(withSettings(settings, base.system, base));
  const given: Experiment = {
    ...(flags.fast === false && changed.fast === true ? withFast(changed, false) : changed),
    ...(flags.fast === true && { fast: true }),
    ...(flags.stretch && { stretch: flags.stretch }),
    concurrency: flags.concurrency ?? base.concurrency,
    seed: flags.seed ?? base.seed,
  };
  const parsed = baseExperimentSchema.safeParse(given);
  if (!parsed.success) throw refusal(parsed.error.issues, given);
  requireTaken(settings, given, parsed.data);
  return parsed.data;
}

/** @throws LabError `bad-argument` if the measured system would override the value of a given flag */
function requireTaken(flags: SettingTexts, given: Experiment, taken: Experiment): void {
  const chosen = SETTING_IDS.filter((id) => flags[id] !== undefined);
  const [first] = overruledSettings(chosen, given, taken);
  if (first === undefined) return;
  const name = typedName(first.id === 'electionTimeoutMin' ? 'electionTimeout' : first.id);
  throw new LabError('bad-argument', `${name}: ${first.why} It would be ${first.taken}, not ${first.given}.`);
}

/** Builds cluster settings from the flags. @throws LabError `bad-argument` if the flags conflict */
export function clusterOf(
  flags: Partial<Values<typeof CLUSTER_FLAGS>> & Pick<Experiment, 'system'>,
): ClusterSettings {
  if (flags.system !== undefined) return settingsOf(experimentOf(flags));
  const given = withSettings(withTimeout(flags));
  const parsed = clusterSettingsSchema.safeParse(given.cluster);
  if (parsed.success && flags.nodeTimeout === undefined) return parsed.data;
  if (parsed.success) {
    const { conditions } = experimentOf({ nodes: String(parsed.data.nodes), nodeTimeout: flags.nodeTimeout });
    return settingsOf({ cluster: parsed.data, conditions });
  }
  const issues = parsed.error.issues.map((issue) => ({ ...issue, path: ['cluster', ...issue.path] }));
  throw refusal(issues, given);
}

/** Replaces field names in a validation message with flag names, such as `outageMs` with `--outage`. */
export function withFlagNames(message: string): string {
  const flagOfField = (field: string): string => {
    const id = SETTING_IDS.find(
      (each) => each in EXPERIMENT_FLAGS && SETTINGS[each].path.split('.').at(-1) === field,
    );
    return id === undefined ? field : typedName(id);
  };
  return message.replaceAll(/(?<!-)\b(engine|kind): /g, '--$1 ').replaceAll(/\b[a-z]+[A-Z]\w*/g, flagOfField);
}

function refusal(issues: readonly z.core.$ZodIssue[], given: Experiment): LabError {
  const remedies = new Set(issues.flatMap((issue) => remedyFor(issue, given)));
  const problems = new Set(issues.map((issue) => issueOfFlag(issue, given)));
  return new LabError('bad-argument', [`${withFlagNames([...problems].join('; '))}.`, ...remedies].join(' '));
}

/** Returns a sentence on where else to ask for a setting that fast mode or another system refuses, if anywhere. */
function remedyFor({ path }: z.core.$ZodIssue, given: Experiment): string[] {
  const { system, cluster } = given;
  const place = path.join('.');
  if (place === 'fast') return ['Remove --fast.'];
  if (place === 'stretch') return given.fast === true ? [] : ['Add --fast.'];
  if (system === undefined) return [];
  if (place === 'system' || (place === SETTINGS.nodeTimeouts.path && whyNoMemberTimeouts(system) === null))
    return [`For a model of it, use raft-lab predict --system ${system}.`];
  if (place === SETTINGS.persist.path) return [`For a model, use raft-lab advise --for ${system} --persist.`];
  const isOwn = place === 'environment' || place === 'kind' || whyNotSetAt(place, system) !== null;
  const setting = systemSetting(system, withNodeTimeouts(settingsOf(given), []));
  if (!isOwn || 'problem' in setting) return [];
  const words = ['--nodes', cluster.nodes, ...builtInWords(setting.timing)];
  return [`To try it on the built-in nodes, remove --system and use ${words.join(' ')}.`];
}

/** Formats a validation issue, prefixed with the flag that caused it if there is one: `--outage: …`. */
function issueOfFlag(issue: z.core.$ZodIssue, given: Experiment): string {
  const place = issue.path.map(String).join('.');
  const flags = SETTING_IDS.filter((id) => id in EXPERIMENT_FLAGS);
  if (place.startsWith(SETTINGS.nodeTimeouts.path))
    return `${typedName('nodeTimeout')}: ${issueInWords({ ...issue, path: [] })}`;
  const name =
    flags.find((id) => `${place}.`.startsWith(`${SETTINGS[id].path}.`)) ??
    // The issue names a whole group of settings: blame the one that this experiment does not support.
    flags.find((id) => {
      const { path, belongsTo, isDefault } = SETTINGS[id];
      return path.startsWith(`${place}.`) && !belongsTo(given) && !isDefault(given);
    }) ??
    place.split('.')[0] ??
    '';
  return name in EXPERIMENT_FLAGS
    ? `${typedName(name)}: ${issueInWords({ ...issue, path: [] })}`
    : issueInWords(issue);
}
