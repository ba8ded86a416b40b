import { createHash } from 'node:crypto';
import { LabError } from '../../shared/basics/errors';
import type { Experiment } from '../../shared/experiment/experiment';
import { cellInWords, cellOf, gridSize, valuesOf } from '../../shared/sweep/grid';
import type { Sweep } from '../../shared/sweep/sweep';
import { SETTINGS } from '../../shared/settings/settings';
import { whyNotSetAt } from '../../shared/systems/support';
import { requireBearableLoad, requireQuorum } from '../trial/requireQuorum';

/** One cell of a sweep before its first trial. */
export interface PlannedCell {
  /** Counted from 0. */
  readonly cell: number;
  readonly values: readonly string[];
  readonly experiment: Experiment;
}

/**
 * All cells of a sweep, each with a seed of its own.
 *
 * @throws LabError `bad-argument` or `unsupported` that names the first cell of which there cannot be trials
 */
export function planCells(sweep: Sweep): PlannedCell[] {
  return Array.from({ length: gridSize(sweep.axes) }, (_, cell) => {
    const resolved = cellOf(sweep, cell);
    if ('illegal' in resolved) throw new LabError('bad-argument', `${resolved.illegal}.`);
    const experiment = { ...resolved.experiment, seed: cellSeed(sweep, cell) };
    try {
      requireQuorum(experiment);
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      const where = cellInWords(sweep.axes, cell);
      throw new LabError(error.code, `The cell with ${where} is invalid: ${error.message}`, { cause: error });
    }
    return { cell, values: valuesOf(sweep.axes, cell), experiment };
  });
}

/**
 * The same for a sweep that is about to begin. One that is stored opens whatever it varied.
 *
 * @throws LabError as `planCells`, and `bad-argument` for an axis or a load that the measured system does not take
 */
export function planNewSweep(sweep: Sweep): PlannedCell[] {
  for (const { parameter } of sweep.axes) {
    const { label, path } = SETTINGS[parameter];
    const why = whyNotSetAt(path, sweep.base.system);
    if (why !== null) throw new LabError('bad-argument', `${label} cannot be varied: ${why}`);
  }
  const cells = planCells(sweep);
  for (const { experiment } of cells) requireBearableLoad(experiment);
  return cells;
}

/**
 * An unsigned 32-bit number of the sweep's seed and the cell's own values, whatever other values the axes have and in
 * whatever order: a cell's trials stay the same when the grid around it grows.
 */
function cellSeed({ base, axes }: Sweep, cell: number): number {
  const values = valuesOf(axes, cell);
  const settings = axes.map(({ parameter }, axis) => `${parameter}=${values[axis] ?? ''}`).sort();
  return createHash('sha256')
    .update([base.seed, ...settings].join('\n'))
    .digest()
    .readUInt32BE();
}
