import { LabError } from '../../../shared/basics/errors';
import { asSentence } from '../../../shared/basics/format';
import { baseExperimentSchema, type Experiment } from '../../../shared/experiment/experiment';
import { SIMULATION_SEED } from '../../../shared/experiment/seed';
import type { ExperimentKind } from '../../../shared/experiment/experimentKinds';
import type { PrecisionOf } from '../../../shared/experiment/precision';
import { defaultHeartbeatMs } from '../../../shared/experiment/liveSettings';
import { withAllExpanded } from '../../../shared/sweep/axis';
import { withPossibleFailures } from '../../../shared/sweep/failureAxis';
import { heartbeatShare } from '../../../shared/sweep/baseFacts';
import { gridSize, kindsOf } from '../../../shared/sweep/grid';
import { SETTINGS, type SettingId } from '../../../shared/settings/settings';
import {
  sweepSchema,
  withDefaultHeartbeatOfCells,
  type Sweep,
  type SweepInput,
  type SweepStop,
} from '../../../shared/sweep/sweep';
import { expandValues } from '../../../shared/sweep/values';
import { closedLoad, openLoad } from '../../../shared/cluster/load';

export interface AxisDraft {
  /** Identifier of the axis, unique within the form and stable across edits. */
  readonly key: number;
  readonly parameter: SettingId;
  /** Values in short form: `0,5,10`, `0..30/5`. */
  readonly text: string;
}

/** The form's rule for ending a cell. Holds the values of both rules, so that switching loses no input. */
export interface StopDraft {
  readonly rule: 'trials' | 'precision';
  readonly trials: number;
  readonly of: PrecisionOf;
  readonly halfWidth: number;
  readonly halfWidthMs: number;
  readonly minTrials: number;
  readonly maxTrials: number;
}

/** A sweep in the form: complete, but perhaps not valid yet. */
export interface SweepDraft {
  readonly name: string;
  readonly base: Experiment;
  readonly axes: readonly AxisDraft[];
  readonly stop: StopDraft;
  readonly heartbeat: Sweep['heartbeat'];
  readonly pingLosses?: Sweep['pingLosses'];
  /** Whether the user or a file chose the base seed. If undefined, any seed but the default counts as chosen. */
  readonly hasOwnSeed?: boolean | undefined;
  /** Whether the user or a file stated the heartbeat. Otherwise the usual one follows the ranges per node. */
  readonly hasOwnHeartbeat?: boolean | undefined;
  /** Whether the cluster on Live takes the place of the base's; see `withLive`. */
  readonly followsLive?: boolean | undefined;
}

/** Whether each start of this sweep draws a new seed. */
export function drawsSeed({ base, hasOwnSeed = base.seed !== SIMULATION_SEED }: SweepDraft): boolean {
  return base.engine === 'processes' && !hasOwnSeed;
}

/** Client load for a workload experiment that has no clients yet, commands per second. */
export const DEFAULT_LOAD = 100;

const DEFAULT_STOP: StopDraft = {
  rule: 'trials',
  trials: 1000,
  of: 'split',
  halfWidth: 0.01,
  halfWidthMs: 5,
  minTrials: 100,
  maxTrials: 20_000,
};

/** Converts a sweep definition to form values, filling in defaults for omitted fields. */
export function draftOf(input: SweepInput): SweepDraft {
  const base = baseExperimentSchema.parse(input.base);
  const stop = input.stop ?? { trials: DEFAULT_STOP.trials };
  return {
    name: input.name ?? 'sweep',
    base,
    axes: input.axes.map(({ parameter, values }, key) => ({
      key,
      parameter,
      text: [values].flat().map(String).join(', '),
    })),
    stop: stopDraftOf(stop),
    heartbeat: input.heartbeat ?? 'proportional',
    ...(input.pingLosses && { pingLosses: input.pingLosses }),
    ...(base.engine === 'processes' && { hasOwnSeed: true }),
  };
}

/** Converts an experiment to a sweep of one cell, with the experiment's own trials or precision. */
export function draftOfExperiment(experiment: Experiment): SweepDraft {
  const { name, system, trials, precision } = experiment;
  // A sweep needs an axis. Other systems derive their range from other settings.
  const parameter = system === undefined ? 'electionTimeout' : 'nodes';
  return draftOf({
    name,
    base: { ...experiment, precision: null },
    axes: [{ parameter, values: SETTINGS[parameter].read(experiment) }],
    stop: precision === null ? { trials } : { ...precision, maxTrials: trials },
  });
}

function stopDraftOf(stop: NonNullable<SweepInput['stop']>): StopDraft {
  if ('trials' in stop) return { ...DEFAULT_STOP, ...stop };
  if ('halfWidth' in stop) return { ...DEFAULT_STOP, ...stop, rule: 'precision' };
  const { downtime, ...numbers } = stop;
  return { ...DEFAULT_STOP, ...numbers, rule: 'precision', of: downtime };
}

export type AxisReading =
  | { readonly values: readonly string[]; readonly problem: null }
  | { readonly values: null; readonly problem: string };

/** Parses an axis's text into canonical values, or returns an error message. */
export function readAxis({ parameter, text }: AxisDraft): AxisReading {
  try {
    const values = withAllExpanded(parameter, expandValues(text)).map((value) =>
      SETTINGS[parameter].canonical(value),
    );
    const twice = values.find((value, i) => values.indexOf(value) !== i);
    return twice === undefined
      ? { values, problem: null }
      : { values: null, problem: `${twice} is listed twice.` };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return { values: null, problem: error.message };
  }
}

/** Result of validating the sweep form: the parsed axes, the sweep's size, and the sweep or an error message. */
export interface DraftReading {
  readonly axes: readonly AxisReading[];
  /** Number of cells, or null if there is no axis or an axis is invalid. */
  readonly cells: number | null;
  /** Total number of trials (an upper bound if cells stop on precision), or null if the cell count is unknown. */
  readonly trials: number | null;
  readonly problem: string | null;
  readonly sweep: Sweep | null;
}

export function readDraft(draft: SweepDraft): DraftReading {
  const axes = draft.axes.map(readAxis);
  const lengths = axes.map(({ values }) => values?.length ?? null);
  const cells = lengths.reduce<number | null>(
    (product, length) => (product === null || length === null ? null : product * length),
    1,
  );
  const most = draft.stop.rule === 'trials' ? draft.stop.trials : draft.stop.maxTrials;
  const known = { axes, cells, trials: cells === null ? null : cells * most };
  if (draft.axes.length === 0)
    return { ...known, cells: null, trials: null, problem: 'Add a parameter to vary.', sweep: null };
  if (cells === null) return { ...known, problem: null, sweep: null };
  if (draft.name.trim() === '') return { ...known, problem: 'Enter a name for the sweep.', sweep: null };
  const parsed = sweepSchema.safeParse(inputOf(draft));
  if (parsed.success) {
    const possible = withPossibleFailures(parsed.data);
    const sweep = hasDefaultHeartbeat(draft) ? withDefaultHeartbeatOfCells(possible) : possible;
    const size = gridSize(sweep.axes);
    return { axes, cells: size, trials: size * most, problem: null, sweep };
  }
  const [issue] = parsed.error.issues;
  return { ...known, problem: asSentence(issue?.message ?? 'This cannot be swept'), sweep: null };
}

export function hasDefaultHeartbeat({ base, heartbeat, hasOwnHeartbeat = false }: SweepDraft): boolean {
  return (
    !hasOwnHeartbeat && heartbeat === 'proportional' && base.cluster.heartbeatMs === defaultHeartbeatMs(base)
  );
}

/** Converts a sweep that must run as it is defined, even if its cells would get another heartbeat by default. */
export function draftOfComplete(input: SweepInput): SweepDraft {
  const draft = draftOf(input);
  const { sweep } = readDraft(draft);
  return { ...draft, hasOwnHeartbeat: sweep !== null && sweep.heartbeat !== draft.heartbeat };
}

/** Returns the form with the heartbeat that its sweep gets, if that is valid. */
export function withHeartbeatOfSweep(draft: SweepDraft, sweep: Sweep | null): SweepDraft {
  if (sweep === null) return draft;
  const cluster = { ...draft.base.cluster, heartbeatMs: sweep.base.cluster.heartbeatMs };
  return { ...draft, base: { ...draft.base, cluster }, heartbeat: sweep.heartbeat };
}

/** Converts the form to an unvalidated sweep definition, in the format of a sweep file. */
export function inputOf(draft: SweepDraft): SweepInput {
  const { name, axes, stop, heartbeat, pingLosses } = draft;
  const base = withoutHiddenLoad(draft);
  return {
    name,
    base: drawsSeed(draft) ? { ...base, seed: undefined } : base,
    axes: axes.map(({ parameter, text }) => ({ parameter, values: text })),
    stop: stopOf(stop),
    heartbeat,
    ...(pingLosses && { pingLosses }),
  };
}

/**
 * The form hides both kinds of load while one of them varies, so the other must not remain in a cell of 0. The base gets
 * some load of the varied kind, which a workload requires and each cell replaces.
 */
function withoutHiddenLoad({ base, axes }: SweepDraft): Experiment {
  const varies = (id: SettingId): boolean => axes.some(({ parameter }) => parameter === id);
  const { cluster } = base;
  if (varies('clients') && cluster.clientLoadPerSecond > 0)
    return { ...base, cluster: { ...cluster, ...closedLoad(1) } };
  if (varies('load') && cluster.clients)
    return { ...base, cluster: { ...cluster, ...openLoad(DEFAULT_LOAD) } };
  return base;
}

function stopOf({ rule, trials, of, halfWidth, halfWidthMs, minTrials, maxTrials }: StopDraft): SweepStop {
  if (rule === 'trials') return { trials };
  return of === 'split'
    ? { halfWidth, minTrials, maxTrials }
    : { downtime: of, halfWidthMs, minTrials, maxTrials };
}

/** Returns the experiment kinds among the sweep's cells. An invalid kind axis counts as the base kind. */
export function kindsIn({ base, axes }: Pick<SweepDraft, 'base' | 'axes'>): readonly ExperimentKind[] {
  const read = axes.map((axis) => ({
    parameter: axis.parameter,
    values: [...(readAxis(axis).values ?? [base.kind])],
  }));
  return kindsOf({ base, axes: read });
}

/** Returns the base settings that the axes override. */
export function variedBy(draft: SweepDraft): ReadonlySet<string> {
  return new Set(draft.axes.flatMap(({ parameter }) => SETTINGS[parameter].decides));
}

/** Returns the heartbeat as a percentage of the minimum timeout if it differs between the cells, or else null. */
export function scaledHeartbeat(draft: SweepDraft): string | null {
  const isScaled = draft.heartbeat === 'proportional' && variedBy(draft).has('timeoutMin');
  return isScaled ? heartbeatShare(draft.base, 5) : null;
}
