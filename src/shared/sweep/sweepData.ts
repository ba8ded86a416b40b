import { z } from 'zod';
import { resultIdSchema } from '../results/resultId';
import type { Risks, Stability } from '../predict/stability';
import type { RunSummary } from '../results/runStatistics';
import { labelChangeSchema, type Labelled } from '../results/labels';
import type { Origin } from '../results/runs/run';
import type { SweepMachine } from './machines';
import type { Sweep } from './sweep';

/** The state of a sweep cell. `failed` means that it cannot run trials (see `problem`); other cells continue. */
export type SweepCellState = 'waiting' | 'running' | 'done' | 'failed';

export interface SweepCell {
  /** The cell's 0-based number in the grid; see `placesOf` and `cellAt`. */
  readonly cell: number;
  /** The cell's value on each axis, in canonical form. */
  readonly values: readonly string[];
  readonly state: SweepCellState;
  readonly summary: RunSummary;
  /** The calculated stability of the cell's range. Undefined if the cell has no trials. */
  readonly stability?: Stability & Risks;
  /** Set if Live recommends this cell's range in place of the base's, with the predicted median downtime. */
  readonly advised?: { readonly p50Ms: number | null };
  readonly problem: string | null;
}

interface SweepExtent {
  readonly sweepId: string;
  /** Start time in UTC, ISO 8601. */
  readonly startedAt: string;
  readonly sweep: Sweep;
  /** Whether every cell is done or failed. An incomplete sweep can be resumed. */
  readonly complete: boolean;
  readonly cellsDone: number;
  readonly trialsDone: number;
}

export interface SweepInfo extends SweepExtent, Labelled {
  /** The machine and system version that started the sweep. Undefined if unknown. */
  readonly origin?: Origin;
  readonly cells: number;
  /** Number of failed cells. They are included in `cellsDone`. */
  readonly cellsFailed: number;
  /** A message describing which of the sweep's files are damaged and what remains. Null if all are intact. */
  readonly damage: string | null;
}

export interface SweepData extends SweepExtent {
  /** All cells of the grid, in cell number order. */
  readonly cells: readonly SweepCell[];
  /** The machines that ran trials. Present only for a distributed sweep. */
  readonly machines?: readonly SweepMachine[];
}

export interface SweepProgress {
  readonly sweepId: string;
  readonly state: 'running' | 'done' | 'stopped' | 'failed';
  readonly sweep: Sweep;
  readonly cells: number;
  readonly cellsDone: number;
  readonly trialsDone: number;
  /** Total number of trials. An estimate from the results so far if cells stop at a target precision. */
  readonly trialsTotal: number;
  /** Time elapsed since the sweep was last started or resumed. */
  readonly elapsedMs: number;
  /** Throughput over the last few seconds. Null until it can be estimated. */
  readonly trialsPerSecond: number | null;
  readonly remainingMs: number | null;
  /** The worker machines. Present only for a distributed sweep. */
  readonly machines?: readonly SweepMachine[];
  /** Cells that changed since the previous progress update. A window's first update lists all cells with trials. */
  readonly changed: readonly SweepCell[];
  readonly problem: string | null;
}

export const sweepIdSchema = resultIdSchema;

/** A request to update a sweep's name, tags or note. Omitted fields stay unchanged. */
export const relabelSweepSchema = z.strictObject({ sweepId: sweepIdSchema, ...labelChangeSchema.shape });
export type RelabelSweep = z.infer<typeof relabelSweepSchema>;

export const sweepCellRequestSchema = z.strictObject({ sweepId: sweepIdSchema, cell: z.int().min(0) });
export type SweepCellRequest = z.infer<typeof sweepCellRequestSchema>;
