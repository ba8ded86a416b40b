import { usualStretch } from '../experiment/stretching';
import { electionMs } from '../experiment/trialCap';
import { cellExperiments } from '../sweep/grid';
import { sweepSchema, type Sweep } from '../sweep/sweep';
import { withStatedDisk } from './experiment';

/**
 * A sweep of 0.5.0 or 0.6.0 says only `stretch: auto`. Its cells' factors follow the first timeout, even if elections
 * await a later one.
 */
function withCellStretches(stored: Sweep): Sweep {
  if (stored.base.stretch !== 'auto' || stored.cellStretches !== undefined) return stored;
  const cellStretches = cellExperiments(stored).map((cell) =>
    cell === null ? 1 : usualStretch(cell, electionMs),
  );
  return { ...stored, cellStretches };
}

/** Reads a sweep that any version has stored. */
export const storedSweepSchema = sweepSchema
  .transform((sweep): Sweep => ({ ...sweep, base: withStatedDisk(sweep.base) }))
  .transform(withCellStretches);
