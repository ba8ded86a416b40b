import type { SweepCell, SweepData, SweepProgress } from '../../../shared/sweep/sweepData';
import type { SweepMachine } from '../../../shared/sweep/machines';
import { gridSize } from '../../../shared/sweep/grid';
import type { Sweep } from '../../../shared/sweep/sweep';
import { share } from '../../basics/share';

export interface SweepView extends Omit<
  SweepProgress,
  'cells' | 'trialsTotal' | 'elapsedMs' | 'machines' | 'changed'
> {
  /** Cells by number; null for a cell of which no result has been received yet. */
  readonly cells: readonly (SweepCell | null)[];
  readonly trialsTotal: number | null;
  /** Machines that work or have worked on the sweep, or null if it is not distributed. */
  readonly machines: readonly SweepMachine[] | null;
}

/** Applies a frame's sweep progress to `known`, the previous view of the same sweep if there is one. */
export function reduceSweep(known: SweepView | null, progress: SweepProgress): SweepView {
  const before = known?.sweepId === progress.sweepId ? known : null;
  const { sweepId, sweep, state, cellsDone, trialsDone, trialsTotal, trialsPerSecond, remainingMs, problem } =
    progress;
  const next = { state, cellsDone, trialsDone, trialsTotal, trialsPerSecond, remainingMs, problem };
  return {
    ...next,
    sweepId,
    machines: progress.machines ?? null,
    sweep: before === null ? sweep : share(before.sweep, sweep),
    cells: withCells(before?.cells ?? emptyCells(sweep), progress.changed),
  };
}

/** Returns the view of a sweep loaded from disk. An incomplete sweep is shown as stopped, whatever the cause. */
export function sweepViewOf(data: SweepData): SweepView {
  return {
    sweepId: data.sweepId,
    sweep: data.sweep,
    state: data.complete ? 'done' : 'stopped',
    cells: withCells(emptyCells(data.sweep), data.cells),
    cellsDone: data.cellsDone,
    trialsDone: data.trialsDone,
    trialsTotal: null,
    trialsPerSecond: null,
    remainingMs: null,
    problem: null,
    machines: data.machines ?? null,
  };
}

function emptyCells(sweep: Sweep): readonly null[] {
  return new Array<null>(gridSize(sweep.axes)).fill(null);
}

function withCells(
  cells: readonly (SweepCell | null)[],
  changed: readonly SweepCell[],
): readonly (SweepCell | null)[] {
  if (changed.length === 0) return cells;
  const next = [...cells];
  for (const cell of changed) if (cell.cell < next.length) next[cell.cell] = cell;
  return next;
}
