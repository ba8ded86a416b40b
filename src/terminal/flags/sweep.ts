import { isDeepStrictEqual } from 'node:util';
import { durationMs, plainNumber } from '../../shared/basics/quantity';
import { splitJitter, withJitter } from '../../shared/delays/jitter';
import { asRun } from '../../shared/experiment/chargedWrites';
import { withProportionalHeartbeat, cellExperiments, takesPingLosses } from '../../shared/sweep/grid';
import { typedName } from '../commandLine/words';
import { LabError } from '../../shared/basics/errors';
import type { Experiment } from '../../shared/experiment/experiment';
import { FAILURE_TRIALS } from '../../shared/experiment/failureTrials';
import { MAX_TRIALS } from '../../shared/experiment/fields';
import { DEFAULT_MAX_TRIALS } from '../../shared/experiment/precision';
import { flagOf, SETTING_IDS, SETTINGS, type SettingId } from '../../shared/settings/settings';
import { systemParameter } from '../../shared/files/clusterFields';
import { failureOfBase, sweepAxisSchema } from '../../shared/sweep/axis';
import type { NamedFile } from '../../shared/delays/linkFiles';
import { sweepWithFileLoss } from '../../shared/sweep/fileLoss';
import { valuesWithFilesRead, type ReadDelays } from '../../shared/sweep/namedFiles';
import {
  heartbeatRuleOf,
  sweepSchema,
  withDefaultCapOfCells,
  withDefaultHeartbeatOfCells,
  type Sweep,
  type SweepInput,
} from '../../shared/sweep/sweep';
import {
  grouped,
  integer,
  text,
  texts,
  describeDefault,
  itemsIn,
  QUOTE_LISTS,
  type Flags,
  type Values,
} from '../commandLine/flag';
import { fileReader } from './delay';
import { notePingFiles } from './pingFiles';
import { filesOfFlags, filesWithRates, nodesForSites } from './settings';
import { baseOf, CELL_FLAGS, FAILURE_TRIALS_HELP, overridden, withFlagNames } from './experiment';
import { requireJitterFits } from './jitter';
import { sweepWithFileRates } from './fileRates';
import { reportUnusedFlags } from './unusedFlags';
import { precision, within } from './precision';

const DEFAULT_TRIALS: Readonly<Record<Experiment['engine'], number>> = { simulation: 1000, processes: 100 };

export const PARAMETER_NAMES = SETTING_IDS.map(flagOf).join(', ');

export const SWEEP_FLAGS = {
  ...grouped('Sweep', {
    vary: texts(
      '<name=values>',
      `Setting to vary (up to 4), with a list (0,5,10) or a range and step (0..30/5). failure=all takes every failure that applies. Names: ${PARAMETER_NAMES}`,
    ),
    trials: describeDefault(
      `${DEFAULT_TRIALS.simulation} simulated, ${DEFAULT_TRIALS.processes} real; ${FAILURE_TRIALS_HELP}`,
      integer({ min: 1, max: MAX_TRIALS }, 'Trials per cell (with --precision, the maximum)'),
    ),
    precision: precision('Stop each cell at this precision, as in measure'),
    resume: text(
      '<sweep>',
      'Resume a stopped or interrupted sweep, by its id or folder, with the settings that it began with',
    ),
  }),
  ...CELL_FLAGS,
} satisfies Flags;

type SweepValues = Values<typeof SWEEP_FLAGS>;

/** Builds a sweep from the flags, with one axis per `--vary`. @throws LabError `bad-argument` */
export function sweepOf(flags: SweepValues): Sweep {
  const { vary, name, heartbeat } = flags;
  const { read, files } = fileReader();
  const axes = axesOf(vary, read).map(({ parameter, values: typed }) =>
    listedAxis(typed, (values) => ({
      parameter: flags.system === undefined ? parameter : systemParameter(parameter, values),
      values,
    })),
  );
  const sizes = sweepAxisSchema.safeParse(axes.find(({ parameter }) => parameter === 'nodes')).data?.values;
  // The base must have the nodes that flags name, and may be smaller than every cell.
  const nodes = flags.nodes ?? ((flags.down ?? flags.nodeTimeout) === undefined ? undefined : sizes?.[0]);
  // The cells decide whether the write rate of a file applies, because they may vary the load.
  const persist = flags.persist && { ...flags.persist, files: [] };
  const failure = flags.failure ?? failureOfBase(axes);
  const base = baseOf(
    { ...flags, failure, nodes, persist, jitter: undefined, trials: undefined, precision: undefined },
    axes.some(({ parameter }) => parameter === 'durability'),
  );
  refuseVaried(flags, axes);
  const given: SweepInput = {
    name: name ?? axes.map(({ parameter }) => flagOf(parameter)).join(' by '),
    base,
    axes: [...axes, ...downPerLeader(flags, base, axes)],
    stop: stopOf(flags, base),
    heartbeat: heartbeat === undefined ? 'proportional' : heartbeatRuleOf(heartbeat),
  };
  const timed = heartbeat === undefined ? withDefaultHeartbeatOfCells(checked(given)) : checked(given);
  const varied = withJitterInCells(timed, flags);
  const sweep = withPingFiles(
    sweepWithFileRates(varied, [...filesWithRates(flags), ...files]),
    [...filesOfFlags(flags), ...files],
    flags.loss !== undefined,
  );
  reportUnusedFlags(flags, experimentsOf(sweep));
  return flags.trialCap === undefined ? withDefaultCapOfCells(sweep) : sweep;
}

/**
 * Applies flags as overrides to a sweep loaded from a file. `--engine` and `--system` are applied earlier, when the
 * file is parsed.
 *
 * @param flags only the flags given on the command line
 * @param statedNodes the node count of the file, which `--places` raises only for more sites. 0 if it states none.
 * @throws LabError `bad-argument`
 */
export function withFlags(
  sweep: Sweep,
  flags: Partial<SweepValues>,
  statedNodes = sweep.base.cluster.nodes,
): Sweep {
  const { name = sweep.name, heartbeat, trials, precision: wanted } = flags;
  refuseVaried(flags, sweep.axes);
  const keepsShare = heartbeat === undefined && sweep.heartbeat === 'proportional';
  const nodes = flags.nodes ?? nodesForSites(flags, statedNodes);
  const base = overridden(sweep.base, { ...flags, nodes, jitter: undefined }, (changed) =>
    keepsShare ? withProportionalHeartbeat(changed, sweep.base) : changed,
  );
  const stop =
    wanted !== undefined || (trials !== undefined && 'trials' in sweep.stop)
      ? stopOf(
          {
            trials: trials ?? ('maxTrials' in sweep.stop ? sweep.stop.maxTrials : undefined),
            precision: wanted,
          },
          base,
        )
      : trials === undefined || 'trials' in sweep.stop
        ? sweep.stop
        : { ...sweep.stop, minTrials: Math.min(sweep.stop.minTrials, trials), maxTrials: trials };
  const axes = [...sweep.axes, ...downPerLeader(flags, base, sweep.axes)];
  return withJitterInCells(
    checked({
      ...sweep,
      ...(sweep.pingLosses && flags.loss !== undefined && { pingLosses: undefined }),
      name,
      base,
      axes,
      stop,
      heartbeat: heartbeat === undefined ? sweep.heartbeat : heartbeatRuleOf(heartbeat),
    }),
    flags,
  );
}

/** Gives a new sweep the loss of its ping files, unless it states or varies one, and says which applies. */
export function withPingFiles(given: Sweep, files: readonly NamedFile[], isLossStated: boolean): Sweep {
  const hasLoss = isLossStated || given.axes.some(({ parameter }) => parameter === 'loss');
  const sweep = hasLoss ? given : sweepWithFileLoss(given, files);
  notePingFiles(files, experimentsOf(sweep), takesPingLosses(sweep));
  return sweep;
}

export function experimentsOf(sweep: Sweep): Experiment[] {
  return cellExperiments(sweep).flatMap((experiment) => experiment ?? []);
}

/** Applies `--jitter` to the base and to the varied latencies and sites. @throws LabError `bad-argument` */
function withJitterInCells(sweep: Sweep, { jitter = 0 }: Partial<SweepValues>): Sweep {
  if (jitter === 0) return sweep;
  requireJitterFits(
    experimentsOf(sweep).map(({ cluster }) => cluster),
    jitter,
  );
  const jittered = (experiment: Experiment): Experiment => ({
    ...experiment,
    cluster: withJitter(experiment.cluster, jitter),
  });
  const axes = sweep.axes.map((axis) => {
    if (axis.parameter !== 'latency' && axis.parameter !== 'places') return axis;
    const { read, apply } = SETTINGS[axis.parameter];
    return { ...axis, values: axis.values.map((value) => read(jittered(apply(value, sweep.base)))) };
  });
  return checked({ ...sweep, base: jittered(sweep.base), axes });
}

/**
 * Checks that the flags given when resuming a sweep match the settings it began with.
 * @param flags only the flags given on the command line
 * @throws LabError `bad-argument` if a flag would change the sweep
 */
export function requireUnchanged(sweep: Sweep, flags: Partial<SweepValues>): void {
  const running = (one: Sweep): Sweep => ({ ...one, base: asRun(one.base) });
  for (const [key, value] of Object.entries(flags)) {
    const isSame =
      key === 'engine' || key === 'system'
        ? value === sweep.base[key]
        : key === 'jitter'
          ? value === Math.max(...experimentsOf(sweep).map(({ cluster }) => splitJitter(cluster).jitterMs))
          : isDeepStrictEqual(running(withFlags(sweep, { [key]: value })), running(withFlags(sweep, {})));
    if (isSame) continue;
    const name = typedName(key);
    throw new LabError(
      'bad-argument',
      `${name}: a resumed sweep keeps the settings that it began with. Resume it without ${name}, or start a new sweep.`,
    );
  }
}

/** @throws LabError `bad-argument` if a flag sets a value that the sweep's axes override in every cell */
function refuseVaried(flags: Partial<SweepValues>, axes: readonly Pick<GivenAxis, 'parameter'>[]): void {
  const varied = new Set(axes.flatMap(({ parameter }) => SETTINGS[parameter].decides));
  const isKey = durationMs(flags.electionTimeout ?? '') !== null;
  const given = { ...flags, nodeTimeouts: flags.nodeTimeout };
  const id = SETTING_IDS.find((each) => {
    const { decides } = SETTINGS[each === 'electionTimeout' && isKey ? 'electionTimeoutMin' : each];
    return given[each] !== undefined && decides.length > 0 && decides.every((what) => varied.has(what));
  });
  if (id === undefined) return;
  const name = typedName(id === 'nodeTimeouts' ? 'nodeTimeout' : id);
  throw new LabError(
    'bad-argument',
    `${name}: the sweep varies this setting. Remove ${name}, or change the varied values.`,
  );
}

/**
 * Returns an axis with the number of `--down` as its only value, if some cell's leader is down in the base. The base
 * can only name nodes, whereas an axis is counted anew in each cell, and skips that cell's leader.
 */
function downPerLeader(
  { down }: Partial<SweepValues>,
  { conditions }: Experiment,
  axes: SweepInput['axes'],
): GivenAxis[] {
  if (down === undefined || plainNumber(down) === null) return [];
  const leaders = sweepAxisSchema.safeParse(axes.find(({ parameter }) => parameter === 'leader')).data
    ?.values;
  const isLeaderDown = conditions.down.some((node) => leaders?.includes(String(node)));
  return isLeaderDown ? [{ parameter: 'down', values: down }] : [];
}

function checked(given: SweepInput): Sweep {
  const parsed = sweepSchema.safeParse(given);
  if (parsed.success) return parsed.data;
  // Omit the issues' field paths, which mean nothing to a user who passed flags.
  throw new LabError(
    'bad-argument',
    withFlagNames(parsed.error.issues.map(({ message }) => `${message}.`).join(' ')),
  );
}

interface GivenAxis {
  readonly parameter: SettingId;
  readonly values: string;
}

function axesOf(vary: readonly string[], read: ReadDelays): GivenAxis[] {
  if (vary.length === 0) {
    throw new LabError(
      'bad-argument',
      'sweep needs --vary NAME=VALUES at least once, such as --vary latency=1..21/5, or a file.',
    );
  }
  return vary.map((given) => {
    const [, name = '', values = ''] = /^\s*([^=]+?)\s*=(.*)$/s.exec(given) ?? [];
    const parameter = SETTING_IDS.find((id) => id === name || flagOf(id) === name);
    if (parameter !== undefined && values.trim() !== '')
      return { parameter, values: valuesWithFilesRead(values, read, parameter) };
    throw new LabError(
      'bad-argument',
      `--vary must be NAME=VALUES, such as latency=1..21/5, where NAME is one of ${PARAMETER_NAMES}; got "${given}".`,
    );
  });
}

/** Reads values that only spaces separate as a list. @throws LabError `bad-argument` if that is not certain */
function listedAxis(typed: string, axisOf: (values: string) => GivenAxis): GivenAxis {
  const [whole, items] = [axisOf(typed), itemsIn(typed)];
  if (typed.includes(',') || items.length === 1) return whole;
  const list = axisOf(items.join(','));
  const isOne = sweepAxisSchema.safeParse(whole).success;
  const { error } = sweepAxisSchema.safeParse(list);
  if (!isOne && error === undefined) return list;
  if (isOne && error !== undefined && items.some((item) => durationMs(item) === null)) return whole;
  const problem = isOne
    ? `"${typed}" could be one value or ${items.length}. Write one value without spaces`
    : (error?.issues[0]?.message ?? typed);
  throw new LabError('bad-argument', `--vary ${flagOf(whole.parameter)}: ${problem}. ${QUOTE_LISTS}`);
}

function stopOf(
  { trials, precision: wanted }: Pick<SweepValues, 'trials' | 'precision'>,
  { engine, failure }: Experiment,
): SweepInput['stop'] {
  if (wanted === undefined) return { trials: trials ?? (failure ? FAILURE_TRIALS : DEFAULT_TRIALS)[engine] };
  const maxTrials = trials ?? DEFAULT_MAX_TRIALS;
  return { ...within(maxTrials, wanted), maxTrials };
}
