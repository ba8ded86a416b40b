import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { LabError } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { measuredStallsSchema } from '../../shared/delays/measuredStalls';
import { sweepSchema } from '../../shared/sweep/sweep';
import { readJson } from '../runs/jsonFile';
import { recordedOnShape } from '../runs/runFiles';

/** A sweep's folder: these files, and in `cells` a run's folder for each cell that has trials. */
export const SWEEP_FILES = {
  sweep: 'sweep.json',
  progress: 'progress.json',
  cells: 'cells.csv',
  machines: 'machines.json',
} as const;
export const CELLS_FOLDER = 'cells';
/** Copies of cells as they were before a repair. */
export const BACKUP_FOLDER = 'backup';

/** The name of a cell's folder, which is its run id: `cell-0007`. */
export function cellRunId(cell: number): string {
  return `cell-${String(cell).padStart(4, '0')}`;
}

/** Sweeps are in a folder beside the runs' or, where that has a custom name, inside it. */
export function sweepsFolderFor(runsFolder: string): string {
  return basename(runsFolder) === 'runs' ? join(dirname(runsFolder), 'sweeps') : join(runsFolder, 'sweeps');
}

/** sweep.json: the sweep with all defaults, and the versions and host that it began on. */
const sweepFileSchema = z.object({
  format: z.literal(1),
  sweepId: z.string(),
  name: z.string().transform(plainLine),
  /** UTC, ISO 8601. */
  startedAt: z.iso.datetime(),
  sweep: sweepSchema,
  ...recordedOnShape,
});
export type SweepFile = z.infer<typeof sweepFileSchema>;

/** progress.json: how far it got when that was last written down. The trials themselves may be further. */
const sweepStandSchema = z.object({
  format: z.literal(1),
  complete: z.boolean(),
  cells: z.int(),
  cellsDone: z.int(),
  trialsDone: z.int(),
  /** Cells that cannot have trials, and why. */
  problems: z.array(z.object({ cell: z.int(), problem: z.string() })),
  /** Of all cells' trials.csv when the sweep was complete; absent in sweeps from before it was written down. */
  trialsBytes: z.int().optional(),
  /** Of all cells together; absent unless built-in nodes were measured on this machine. */
  stalls: measuredStallsSchema.optional(),
});
export type SweepStand = z.infer<typeof sweepStandSchema>;

/**
 * The folder of a sweep. A sweep's id is a plain folder name: one that could lead elsewhere names no sweep.
 *
 * @throws LabError `no-such-run`
 */
export function sweepFolderOf(sweepsFolder: string, sweepId: string): string {
  if (/^[A-Za-z0-9][A-Za-z0-9._-]*$/.test(sweepId)) return join(sweepsFolder, sweepId);
  throw noSuchSweep(sweepsFolder, sweepId);
}

/** @throws LabError `no-such-run`, or `bad-file` when its file cannot be read */
export async function readSweepFile(sweepsFolder: string, sweepId: string): Promise<SweepFile> {
  const path = join(sweepFolderOf(sweepsFolder, sweepId), SWEEP_FILES.sweep);
  const file = await readJson(path, sweepFileSchema);
  if (file === 'missing') throw noSuchSweep(sweepsFolder, sweepId);
  if (file !== 'damaged') return file;
  throw new LabError('bad-file', `${path} is damaged or from another version of Raft Lab.`);
}

/** Null where none was written yet, or not whole. */
export async function readStand(folder: string): Promise<SweepStand | null> {
  const stand = await readJson(join(folder, SWEEP_FILES.progress), sweepStandSchema);
  return typeof stand === 'string' ? null : stand;
}

export function noSuchSweep(sweepsFolder: string, sweepId: string): LabError {
  return new LabError(
    'no-such-run',
    `There is no sweep ${JSON.stringify(sweepId)} in ${sweepsFolder}. A sweep's id is the name of its folder there.`,
  );
}
