import type { SweepCell, SweepData, SweepProgress } from '../../../shared/sweep/sweepData';
import type { SweepMachine } from '../../../shared/sweep/machines';
import { gridSize } from '../../../shared/sweep/grid';
import type { Sweep } from '../../../shared/sweep/sweep';
import { share } from '../../basics/share';

/** A sweep as the window shows it, running or from disk. */
export interface SweepView {
  readonly sweepId: string;
  readonly sweep: Sweep;
  readonly state: SweepProgress['state'];
  /** By number; null for those without trials. */
  readonly cells: readonly (SweepCell | null)[];
  readonly cellsDone: number;
  readonly trialsDone: number;
  readonly trialsTotal: number | null;
  readonly trialsPerSecond: number | null;
  readonly remainingMs: number | null;
  readonly problem: string | null;
  /** Who works on it, or has, where machines share it; else null. */
  readonly machines: readonly SweepMachine[] | null;
}

/** The view after a frame with progress. `known` is the same sweep before it, if it is known. */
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

/** A sweep from disk. One that is not complete and does not run was stopped, whatever stopped it. */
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
