import type { z } from 'zod';
import { cached } from '../basics/cache';
import { issueInWords } from '../basics/issues';
import { experimentSchema, type Experiment } from '../experiment/experiment';
import { EXPERIMENT_KINDS, type ExperimentKind } from '../experiment/experimentKinds';
import { NEEDS_CLIENT, withFailureDefaults } from '../experiment/failureTrials';
import type { StopRule } from '../experiment/precision';
import { usualStretch } from '../experiment/stretching';
import type { SweepAxis } from './axis';
import { withPingLoss, type PingLosses } from './pingLosses';
import { SETTING_IDS, SETTINGS } from '../settings/settings';
import { withUnit } from '../settings/valueForms';
import { hasClients, mostPerSecond } from '../cluster/load';

/** This file maps a sweep's axes to its cells, which are numbered from 0 with the last axis varying fastest. */

interface Grid {
  readonly base: Experiment;
  readonly axes: readonly SweepAxis[];
  readonly stop: StopRule;
  readonly heartbeat: 'proportional' | 'fixed';
  readonly cellStretches?: readonly number[] | undefined;
  readonly pingLosses?: PingLosses | undefined;
}

type Axes = readonly { readonly values: readonly string[] }[];

export function gridSize(axes: Axes): number {
  return axes.reduce((cells, { values }) => cells * values.length, 1);
}

/** Returns a cell's 0-based value index on each axis. */
export function placesOf(axes: Axes, cell: number): number[] {
  let rest = cell;
  return axes
    .toReversed()
    .map(({ values }) => {
      const place = rest % values.length;
      rest = Math.floor(rest / values.length);
      return place;
    })
    .reverse();
}

/** Returns the number of the cell with the given value index on each axis. Inverse of `placesOf`. */
export function cellAt(axes: Axes, places: readonly number[]): number {
  return axes.reduce((cell, { values }, axis) => cell * values.length + (places[axis] ?? 0), 0);
}

/** The cell's value on each axis, in canonical form. */
export function valuesOf(axes: Axes, cell: number): string[] {
  return placesOf(axes, cell).map((place, axis) => axes[axis]?.values[place] ?? '');
}

export function kindsOf({ base, axes }: Pick<Grid, 'base' | 'axes'>): readonly ExperimentKind[] {
  if (axes.some(({ parameter }) => parameter === 'failure')) return ['workload'];
  const varied = axes.find(({ parameter }) => parameter === 'kind')?.values;
  return varied === undefined ? [base.kind] : EXPERIMENT_KINDS.filter((kind) => varied.includes(kind));
}

/** Whether any of a sweep's cells has a named failure. */
export function hasFailures({ base, axes }: Pick<Grid, 'base' | 'axes'>): boolean {
  return base.failure !== undefined || axes.some(({ parameter }) => parameter === 'failure');
}

/** Returns the highest client load of any cell, in commands/s. Infinity if it is closed-loop or `clients` varies. */
export function mostClientLoad({ base, axes }: Pick<Grid, 'base' | 'axes'>): number {
  if (axes.some(({ parameter }) => parameter === 'clients')) return Infinity;
  const varied = axes.find(({ parameter }) => parameter === 'load')?.values;
  return varied === undefined
    ? mostPerSecond(withFailureDefaults(base).cluster)
    : Math.max(...varied.map(Number));
}

/** Describes a cell by its axis values, such as `Election timeout 150-300 ms, Latency 15 ms`. */
export function cellInWords(axes: readonly SweepAxis[], cell: number): string {
  const values = valuesOf(axes, cell);
  return axes
    .map(({ parameter }, axis) => {
      const { label, unit } = SETTINGS[parameter];
      return `${label} ${withUnit(values[axis] ?? '', unit)}`;
    })
    .join(', ');
}

/**
 * Returns a cell's experiment, or a message explaining why its settings are invalid. The experiment has the base's
 * seed; a per-cell seed is derived later.
 */
export function cellOf(
  sweep: Grid,
  cell: number,
): { readonly experiment: Experiment } | { readonly illegal: string } {
  const { axes, base, stop } = sweep;
  const values = valuesOf(axes, cell);
  const where = cellInWords(axes, cell);
  const varied = new Map(axes.map(({ parameter }, axis) => [parameter, values[axis] ?? '']));
  let experiment: Experiment = {
    ...base,
    name: where.slice(0, 80),
    trials: 'trials' in stop ? stop.trials : stop.maxTrials,
  };
  for (const id of SETTING_IDS) {
    const value = varied.get(id);
    if (value !== undefined) experiment = SETTINGS[id].apply(value, experiment);
    else if (id === 'heartbeat' && sweep.heartbeat === 'proportional') {
      experiment = withProportionalHeartbeat(experiment, base);
    }
  }
  if (takesPingLosses(sweep)) experiment = withPingLoss(experiment, sweep.pingLosses ?? []);
  const isLoadVaried = varied.has('load') || varied.has('clients');
  if (experiment.failure !== undefined && isLoadVaried && !hasClients(experiment.cluster))
    return { illegal: `The cell with ${where} is invalid: ${NEEDS_CLIENT}` };
  const parsed = experimentSchema.safeParse(experiment);
  if (parsed.success) {
    const { data } = parsed;
    if (base.stretch !== 'auto') return { experiment: data };
    return { experiment: { ...data, stretch: sweep.cellStretches?.[cell] ?? usualStretch(data) } };
  }
  const why = parsed.error.issues.map(whyNot).join('; ');
  return { illegal: `The cell with ${where} is invalid: ${why}` };
}

/** Whether each cell has the loss of its own ping files. A loss in the base or on an axis takes precedence. */
export function takesPingLosses({ base, axes, pingLosses }: Grid): boolean {
  return (
    pingLosses !== undefined && base.cluster.loss === 0 && axes.every(({ parameter }) => parameter !== 'loss')
  );
}

/** Formats a cell's validation issue with the setting's name and unit. Conflicts keep their own message. */
function whyNot(issue: z.core.$ZodIssue): string {
  const words = issueInWords({ ...issue, path: [] });
  const place = issue.path.join('.');
  const setting = SETTING_IDS.map((id) => SETTINGS[id]).find(({ path }) => path === place);
  return issue.code === 'custom' || setting === undefined
    ? words
    : `${setting.label} must be ${withUnit(words, setting.unit)}`;
}

export function withProportionalHeartbeat(experiment: Experiment, { cluster }: Experiment): Experiment {
  const { electionTimeoutMinMs } = experiment.cluster;
  if (electionTimeoutMinMs === cluster.electionTimeoutMinMs) return experiment;
  const heartbeatMs = (cluster.heartbeatMs * electionTimeoutMinMs) / cluster.electionTimeoutMinMs;
  return {
    ...experiment,
    cluster: { ...experiment.cluster, heartbeatMs: Number(heartbeatMs.toPrecision(12)) },
  };
}

/** Returns a cell's experiment, or null if the cell's settings are invalid. */
export function experimentOfCell(...where: Parameters<typeof cellOf>): Experiment | null {
  const resolved = cellOf(...where);
  return 'experiment' in resolved ? resolved.experiment : null;
}

/** Caches each sweep's cell experiments, whose validation would dominate every update of a running sweep. */
const experiments = new WeakMap<Grid, readonly (Experiment | null)[]>();

/** Returns `experimentOfCell` for every cell, by cell number. */
export function cellExperiments(sweep: Grid): readonly (Experiment | null)[] {
  return cached(experiments, sweep, () =>
    Array.from({ length: gridSize(sweep.axes) }, (_, cell) => experimentOfCell(sweep, cell)),
  );
}
