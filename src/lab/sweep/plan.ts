import { createHash } from 'node:crypto';
import { LabError } from '../../shared/basics/errors';
import type { Experiment } from '../../shared/experiment/experiment';
import { requireStretchable } from '../../shared/experiment/stretching';
import { whyCapIsTooShort } from '../../shared/experiment/trialCap';
import { whyInNoCell } from '../../shared/sweep/failureAxis';
import { cellInWords, cellOf, gridSize, valuesOf } from '../../shared/sweep/grid';
import type { Sweep } from '../../shared/sweep/sweep';
import { SETTINGS } from '../../shared/settings/settings';
import { whyNotSetAt } from '../../shared/systems/support';
import { requireBearableLoad, requireQuorum } from '../trial/requireQuorum';

export interface PlannedCell {
  /** Zero-based index of the cell in the sweep's grid. */
  readonly cell: number;
  readonly values: readonly string[];
  readonly experiment: Experiment;
}

/**
 * Expands a sweep into its cells, each with its own seed.
 *
 * @throws LabError `bad-argument` or `unsupported`, naming the first cell that cannot be run
 */
export function planCells(sweep: Sweep): PlannedCell[] {
  return Array.from({ length: gridSize(sweep.axes) }, (_, cell) => planCell(sweep, cell));
}

export function planCell(sweep: Sweep, cell: number): PlannedCell {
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
}

/**
 * Like `planCells`, with additional checks for a new sweep. Stored sweeps skip them so that they can still be opened.
 * @throws LabError as `planCells` does, and `bad-argument` for an axis or load that the measured system does not
 * support, a failure that no cell can have, or a time cap that is too short
 */
export function planNewSweep(sweep: Sweep): PlannedCell[] {
  for (const { parameter } of sweep.axes) {
    const { label, path } = SETTINGS[parameter];
    const why = whyNotSetAt(path, sweep.base.system);
    if (why !== null) throw new LabError('bad-argument', `${label} cannot be varied: ${why}`);
  }
  const cells = planCells(sweep);
  for (const failure of new Set(cells.map(({ experiment }) => experiment.failure))) {
    const why = failure === undefined ? null : whyInNoCell(failure, sweep);
    if (why !== null) throw new LabError('bad-argument', why);
  }
  for (const { cell, experiment } of cells) {
    requireBearableLoad(experiment);
    requireStretchable(experiment);
    const why = whyCapIsTooShort(experiment);
    if (why !== null)
      throw new LabError('bad-argument', `The cell with ${cellInWords(sweep.axes, cell)} is invalid: ${why}`);
  }
  return cells;
}

/**
 * Derives a cell's unsigned 32-bit seed from the sweep's seed and the cell's own axis values. It does not depend on
 * other values or on axis order, so a cell's trials stay the same when the grid grows.
 */
function cellSeed({ base, axes }: Sweep, cell: number): number {
  const values = valuesOf(axes, cell);
  const settings = axes.map(({ parameter }, axis) => `${parameter}=${values[axis] ?? ''}`).sort();
  return createHash('sha256')
    .update([base.seed, ...settings].join('\n'))
    .digest()
    .readUInt32BE();
}
