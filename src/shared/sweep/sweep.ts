import { z } from 'zod';
import { baseExperimentSchema } from '../experiment/experiment';
import { MAX_STRETCH, MAX_TRIALS } from '../experiment/fields';
import {
  downtimePrecisionShape,
  precisionShape,
  DEFAULT_MAX_TRIALS,
  type StopRule,
} from '../experiment/precision';
import { KIND_TRAITS } from '../experiment/experimentKinds';
import { defaultHeartbeatMs } from '../experiment/liveSettings';
import { usualStretch } from '../experiment/stretching';
import { defaultCapMs } from '../experiment/trialCap';
import { sweepAxisSchema, type SweepAxis } from './axis';
import { SETTINGS } from '../settings/settings';
import { cellExperiments, cellOf, experimentOfCell, gridSize, kindsOf } from './grid';
import { pingLossesSchema } from './pingLosses';
import { MAX_CELLS } from './values';

/** This file defines a sweep: a grid of experiments, with one cell for each combination of the axes' values. */

export const MAX_AXES = 4;

const trialCount = z.int().min(1).max(MAX_TRIALS);

const maxTrials = trialCount.default(DEFAULT_MAX_TRIALS);

/** Each cell ends after a number of trials, or once its split-vote rate or downtime is precise enough. */
const stopSchema = z
  .union([
    z.strictObject({ trials: trialCount }),
    z.strictObject({ ...precisionShape, maxTrials }),
    z.strictObject({ ...downtimePrecisionShape, maxTrials }),
  ])
  .refine((stop) => 'trials' in stop || stop.minTrials <= stop.maxTrials, {
    path: ['maxTrials'],
    error: 'the maximum number of trials per cell must not be below the minimum',
  }) satisfies z.ZodType<StopRule>;
export type SweepStop = z.infer<typeof stopSchema>;

export const sweepSchema = z
  .strictObject({
    /** The sweep's display name, also used in its folder name. */
    name: z.string().trim().min(1).max(80).default('sweep'),
    /** The settings from which each cell is derived, including its seed. The name and number of trials are ignored. */
    base: baseExperimentSchema,
    axes: z
      .array(sweepAxisSchema)
      .min(1, { error: 'a sweep must vary at least one setting', abort: true })
      .max(MAX_AXES, { error: `a sweep can vary at most ${MAX_AXES} settings`, abort: true }),
    stop: stopSchema.default({ trials: 1000 }),
    /**
     * Heartbeat interval rule when no axis varies the heartbeat: `proportional` keeps the base's ratio to the minimum
     * election timeout in every cell, and `fixed` keeps the base's value in ms.
     */
    heartbeat: z.enum(['proportional', 'fixed']).default('proportional'),
    /** The factor that `stretch: auto` chose for each cell when the sweep was created. */
    cellStretches: z.array(z.int().min(1).max(MAX_STRETCH)).max(MAX_CELLS).optional(),
    /** Present only if the cells' ping files differ in loss. */
    pingLosses: pingLossesSchema.optional(),
  })
  .superRefine((sweep, context) => {
    const problem = conflictOf(sweep.axes) ?? tooManyCells(sweep.axes);
    if (problem !== null) {
      context.addIssue({ code: 'custom', path: ['axes'], message: problem });
      return;
    }
    const without = kindsOf(sweep).find((kind) => !KIND_TRAITS[kind].elects);
    if (!('trials' in sweep.stop) && without !== undefined) {
      const message = `${without} does not force an election, so its cells need a fixed number of trials`;
      context.addIssue({ code: 'custom', path: ['stop'], message });
    }
    for (let cell = 0; cell < gridSize(sweep.axes); cell += 1) {
      const resolved = cellOf(sweep, cell);
      if ('illegal' in resolved) {
        context.addIssue({ code: 'custom', path: ['axes'], message: resolved.illegal });
        return;
      }
    }
  });
export type Sweep = z.infer<typeof sweepSchema>;
/** A sweep before parsing: defaults may be omitted, and values may use range shorthand. */
export type SweepInput = z.input<typeof sweepSchema>;

/** Returns the rule for an entered heartbeat: a percentage follows each cell's minimum timeout, and a time does not. */
export function heartbeatRuleOf(entered: string): Sweep['heartbeat'] {
  return entered.trimEnd().endsWith('%') ? 'proportional' : 'fixed';
}

/**
 * Gives a sweep for which nobody entered a heartbeat one that suits its ranges per node: half of the lowest minimum of
 * any node in any cell. That is a fixed time, because a node's own range does not scale with the cluster's.
 */
export function withDefaultHeartbeatOfCells(sweep: Sweep): Sweep {
  const { base, axes } = sweep;
  const cells = cellExperiments(sweep).flatMap((cell) => cell ?? []);
  const hasRangesPerNode = cells.some(({ conditions }) => conditions.nodeTimeouts.length > 0);
  if (!hasRangesPerNode || axes.some(({ parameter }) => parameter === 'heartbeat')) return sweep;
  if (cells.every((cell) => cell.cluster.heartbeatMs === defaultHeartbeatMs(cell))) return sweep;
  const cluster = { ...base.cluster, heartbeatMs: Math.min(...cells.map(defaultHeartbeatMs)) };
  return { ...sweep, base: { ...base, cluster }, heartbeat: 'fixed' };
}

/** Gives a sweep for which nobody entered a time cap the longest default cap of its cells. */
export function withDefaultCapOfCells(sweep: Sweep): Sweep {
  const cells = Array.from({ length: gridSize(sweep.axes) }, (_, cell) => experimentOfCell(sweep, cell));
  // The base must stay valid too, so its own outage must fit.
  const trialCapMs = Math.max(...[sweep.base, ...cells].flatMap((one) => (one ? defaultCapMs(one) : [])));
  return { ...sweep, base: { ...sweep.base, trialCapMs } };
}

function conflictOf(axes: readonly SweepAxis[]): string | null {
  const decided = new Map<string, string>();
  for (const { parameter } of axes) {
    const { label, decides } = SETTINGS[parameter];
    for (const what of decides) {
      const other = decided.get(what);
      if (other !== undefined) {
        return other === label
          ? `${label} appears twice: put all its values on one axis`
          : `${other} and ${label} set the same value: use only one`;
      }
      decided.set(what, label);
    }
  }
  return null;
}

function tooManyCells(axes: readonly SweepAxis[]): string | null {
  const cells = gridSize(axes);
  return cells <= MAX_CELLS
    ? null
    : `${axes.map(({ values }) => values.length).join(' × ')} makes ${cells} cells: a sweep can have at most ${MAX_CELLS}`;
}

/** Returns a sweep as the user defines it, without the factors that were chosen for its cells. */
export function definitionOf({ name, base, axes, stop, heartbeat, pingLosses }: Sweep): Sweep {
  return { name, base, axes, stop, heartbeat, ...(pingLosses && { pingLosses }) };
}

/** Gives each cell of a new fast sweep the factor that a run of its settings would get, unless the sweep states one. */
export function withStretchPerCell(wanted: Sweep): Sweep {
  const sweep = definitionOf(wanted);
  const { fast, stretch = 'auto' } = sweep.base;
  if (fast !== true || stretch !== 'auto') return sweep;
  const cellStretches = cellExperiments(sweep).map((cell) => (cell === null ? 1 : usualStretch(cell)));
  return { ...sweep, base: { ...sweep.base, stretch }, cellStretches };
}
