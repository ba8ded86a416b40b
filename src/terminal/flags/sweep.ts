import { LabError } from '../../shared/basics/errors';
import { MAX_TRIALS, whyNotFast, type Experiment } from '../../shared/experiment/experiment';
import { DEFAULT_MAX_TRIALS } from '../../shared/experiment/precision';
import { flagOf, SETTING_IDS, type SettingId } from '../../shared/settings/settings';
import { systemParameter } from '../../shared/files/clusterFields';
import { sweepSchema, type Sweep, type SweepInput } from '../../shared/sweep/sweep';
import { grouped, integer, text, texts, describeDefault, type Flags, type Values } from '../commandLine/flag';
import { CELL_FLAGS, experimentOf, withFlagNames } from './experiment';
import { precision, within } from './precision';

const DEFAULT_TRIALS: Readonly<Record<Experiment['engine'], number>> = { simulation: 1000, processes: 100 };

export const PARAMETER_NAMES = SETTING_IDS.map(flagOf).join(', ');

export const SWEEP_FLAGS = {
  ...grouped('Sweep', {
    vary: texts(
      '<name=values>',
      `Setting to vary (up to 4), with a list (0,5,10) or a range and step (0..30/5). Names: ${PARAMETER_NAMES}`,
    ),
    trials: describeDefault(
      `${DEFAULT_TRIALS.simulation} simulated, ${DEFAULT_TRIALS.processes} real`,
      integer({ min: 1, max: MAX_TRIALS }, 'Trials per cell (with --precision, the maximum)'),
    ),
    precision: precision('Stop each cell at this precision, as in measure'),
    resume: text('<folder>', 'Resume a stopped or interrupted sweep'),
  }),
  ...CELL_FLAGS,
} satisfies Flags;

type SweepValues = Values<typeof SWEEP_FLAGS>;

/**
 * The sweep that the flags describe: `--vary` for each axis, and the settings that all cells share.
 * @throws LabError `bad-argument`
 */
export function sweepOf(flags: SweepValues): Sweep {
  const { vary, name, heartbeat } = flags;
  const base = experimentOf({ ...flags, trials: undefined, precision: undefined });
  const axes = axesOf(vary).map(({ parameter, values }) => ({
    parameter: flags.system === undefined ? parameter : systemParameter(parameter, values),
    values,
  }));
  const given: SweepInput = {
    name: name ?? axes.map(({ parameter }) => flagOf(parameter)).join(' by '),
    base,
    axes,
    stop: stopOf(flags, base.engine),
    heartbeat: heartbeat === undefined ? 'proportional' : 'fixed',
  };
  return checked(given);
}

/** The sweep of a file, in fast mode if the flag asks for it. @throws LabError `bad-argument` */
export function withFast(sweep: Sweep, { fast }: Pick<SweepValues, 'fast'>): Sweep {
  if (!fast) return sweep;
  const why = whyNotFast(sweep.base);
  if (why !== null) throw new LabError('bad-argument', `--fast: ${why}.`);
  return checked({ ...sweep, base: { ...sweep.base, fast } });
}

function checked(given: SweepInput): Sweep {
  const parsed = sweepSchema.safeParse(given);
  if (parsed.success) return parsed.data;
  // The place in the sweep's data says nothing to who wrote flags.
  throw new LabError(
    'bad-argument',
    withFlagNames(parsed.error.issues.map(({ message }) => `${message}.`).join(' ')),
  );
}

interface GivenAxis {
  readonly parameter: SettingId;
  readonly values: string;
}

function axesOf(vary: readonly string[]): GivenAxis[] {
  if (vary.length === 0) {
    throw new LabError(
      'bad-argument',
      'sweep needs --vary NAME=VALUES at least once, such as --vary latency=1..21/5, or a file.',
    );
  }
  return vary.map((given) => {
    const [, name = '', values = ''] = /^\s*([^=]+?)\s*=(.*)$/s.exec(given) ?? [];
    const parameter = SETTING_IDS.find((id) => id === name || flagOf(id) === name);
    if (parameter !== undefined && values.trim() !== '') return { parameter, values };
    throw new LabError(
      'bad-argument',
      `--vary must be NAME=VALUES, such as latency=1..21/5, where NAME is one of ${PARAMETER_NAMES}; got "${given}".`,
    );
  });
}

function stopOf(
  { trials, precision: wanted }: SweepValues,
  engine: Experiment['engine'],
): SweepInput['stop'] {
  if (wanted === undefined) return { trials: trials ?? DEFAULT_TRIALS[engine] };
  const maxTrials = trials ?? DEFAULT_MAX_TRIALS;
  return { ...within(maxTrials, wanted), maxTrials };
}
