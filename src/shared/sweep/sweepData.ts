import { z } from 'zod';
import type { RunSummary } from '../results/runStatistics';
import { labelChangeSchema, type Labelled } from '../results/labels';
import type { Origin } from '../results/runs/run';
import type { SweepMachine } from './machines';
import type { Sweep } from './sweep';

/** What windows receive about sweeps, and the arguments of calls about them. */

/** `failed`: its settings allow no trial, see `problem`; the other cells go on. */
export type SweepCellState = 'waiting' | 'running' | 'done' | 'failed';

/** One cell of the grid with what its trials have shown so far. */
export interface SweepCell {
  /** Its number: see `placesOf`, `cellAt`. */
  readonly cell: number;
  /** Its value on each axis, in canonical form. */
  readonly values: readonly string[];
  readonly state: SweepCellState;
  readonly summary: RunSummary;
  /** Why it failed, when it did. */
  readonly problem: string | null;
}

/** A sweep, and how far it is. */
interface SweepExtent {
  readonly sweepId: string;
  /** UTC, ISO 8601. */
  readonly startedAt: string;
  readonly sweep: Sweep;
  /** All cells are done (or failed); else it can be resumed. */
  readonly complete: boolean;
  readonly cellsDone: number;
  readonly trialsDone: number;
}

export interface SweepInfo extends SweepExtent, Labelled {
  /** The origin of the lab that started the sweep. Absent: unknown. */
  readonly origin?: Origin;
  readonly cells: number;
  /** Of those that are done: what cannot have trials. */
  readonly cellsFailed: number;
  /** What it has lost of its files and what is left, for people; null where all are whole. */
  readonly damage: string | null;
}

export interface SweepData extends SweepExtent {
  /** All of the grid, in the order of their numbers. */
  readonly cells: readonly SweepCell[];
  /** Where machines have shared it. */
  readonly machines?: readonly SweepMachine[];
}

/** Progress of the sweep that runs, or ran last. */
export interface SweepProgress {
  readonly sweepId: string;
  readonly state: 'running' | 'done' | 'stopped' | 'failed';
  readonly sweep: Sweep;
  readonly cells: number;
  readonly cellsDone: number;
  readonly trialsDone: number;
  /** Where cells end by precision, an estimate from their rates so far. */
  readonly trialsTotal: number;
  /** Of this start; a sweep that was resumed has older trials. */
  readonly elapsedMs: number;
  /** Since this start, over the last seconds; null until it is known. */
  readonly trialsPerSecond: number | null;
  readonly remainingMs: number | null;
  /** Where it is shared out among machines. */
  readonly machines?: readonly SweepMachine[];
  /** Cells with new trials since the last frame; in a window's first frame, all cells with trials. */
  readonly changed: readonly SweepCell[];
  /** Why it failed, when it did. */
  readonly problem: string | null;
}

export const sweepIdSchema = z.string().min(1).max(200);

/** Absent fields stay unchanged. */
export const relabelSweepSchema = z.strictObject({ sweepId: sweepIdSchema, ...labelChangeSchema.shape });
export type RelabelSweep = z.infer<typeof relabelSweepSchema>;

export const sweepCellRequestSchema = z.strictObject({ sweepId: sweepIdSchema, cell: z.int().min(0) });
export type SweepCellRequest = z.infer<typeof sweepCellRequestSchema>;

/** `cells`: one CSV row a cell · `trials`: all cells' trials in one CSV · `sweep`: the file that repeats it · `report`: a page. */
export const sweepExportKindSchema = z.enum(['cells', 'trials', 'sweep', 'report']);
export type SweepExportKind = z.infer<typeof sweepExportKindSchema>;

export const sweepExportRequestSchema = z.strictObject({
  sweepId: sweepIdSchema,
  kind: sweepExportKindSchema,
});
export type SweepExportRequest = z.infer<typeof sweepExportRequestSchema>;
