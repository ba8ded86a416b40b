import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { LabError } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { measuredStallsSchema } from '../../shared/delays/measuredStalls';
import { storedSweepSchema } from '../../shared/migrations/sweep';
import type { Sweep } from '../../shared/sweep/sweep';
import { readAbout } from '../runs/about';
import { isFolderName, runIdOf, SWEEP_FILES } from '../runs/folder';
import { isResult } from '../runs/recognise';
import { readJson } from '../runs/jsonFile';
import type { RecordedBy } from '../runs/recorder';
import { recordedHere, recordedOnShape } from '../runs/runFiles';

export { CELLS_FOLDER, SWEEP_FILES } from '../runs/folder';

/** The name of a cell's folder, which is its run id: `cell-0007`. */
export function cellRunId(cell: number): string {
  return `cell-${String(cell).padStart(4, '0')}`;
}

/** Returns the sweeps folder: next to the runs folder if that is named `runs`, otherwise inside it. */
export function sweepsFolderFor(runsFolder: string): string {
  return basename(runsFolder) === 'runs' ? join(dirname(runsFolder), 'sweeps') : join(runsFolder, 'sweeps');
}

/** Schema of sweep.json: the sweep with all defaults filled in, and the versions and host it started on. */
const sweepFileSchema = z.object({
  format: z.literal(1),
  sweepId: z.string(),
  name: z.string().transform(plainLine),
  /** UTC, ISO 8601. */
  startedAt: z.iso.datetime(),
  sweep: storedSweepSchema,
  ...recordedOnShape,
});
export type SweepFile = z.infer<typeof sweepFileSchema>;

export function sweepFileOf(sweepId: string, startedAt: Date, sweep: Sweep, by: RecordedBy): SweepFile {
  return {
    format: 1,
    sweepId,
    name: sweep.name,
    startedAt: startedAt.toISOString(),
    sweep,
    ...recordedHere(by.version, by.system),
  };
}

/** Schema of progress.json: a sweep's progress at the last checkpoint. More trials may have been stored since. */
const sweepStandSchema = z.object({
  format: z.literal(1),
  complete: z.boolean(),
  cells: z.int(),
  cellsDone: z.int(),
  trialsDone: z.int(),
  /** Failed cells, each with the reason it cannot run trials. */
  problems: z.array(z.object({ cell: z.int(), problem: z.string() })),
  /** Total size of all cells' trials.csv files when the sweep ended or stopped. Missing after a crash. */
  trialsBytes: z.int().optional(),
  /** Stalls measured across all cells. Present only if built-in nodes were measured on this machine. */
  stalls: measuredStallsSchema.optional(),
});
export type SweepStand = z.infer<typeof sweepStandSchema>;

/** @throws LabError `no-such-run` if the id is not a folder's name, which prevents path traversal */
export function sweepFolderOf(sweepsFolder: string, sweepId: string): string {
  if (isFolderName(sweepId)) return join(sweepsFolder, sweepId);
  throw noSuchSweep(sweepsFolder, sweepId);
}

/** Returns the folder of a sweep. @throws LabError `no-such-run` if that folder holds anything else */
export function requireSweep(sweepsFolder: string, sweepId: string): string {
  const folder = sweepFolderOf(sweepsFolder, sweepId);
  if (isResult(folder, 'sweep')) return folder;
  throw noSuchSweep(sweepsFolder, sweepId);
}

/** @throws LabError `no-such-run` if sweep.json is missing, or `bad-file` if it is damaged */
export async function readSweepFile(sweepsFolder: string, sweepId: string): Promise<SweepFile> {
  const path = join(sweepFolderOf(sweepsFolder, sweepId), SWEEP_FILES.sweep);
  const file = await readJson(path, sweepFileSchema);
  if (file === 'missing') throw noSuchSweep(sweepsFolder, sweepId);
  if (file !== 'damaged') return file;
  throw new LabError('bad-file', `${path} is damaged or from another version of Raft Lab.`);
}

export interface NamedSweepFile extends SweepFile {
  /** The start of the names of exported files: the sweep's ID or, after a renaming, its start time and new name. */
  readonly stem: string;
}

/** Reads a sweep's file with the name that the user gave the sweep last. @throws LabError as `readSweepFile` */
export async function readNamedSweep(sweepsFolder: string, sweepId: string): Promise<NamedSweepFile> {
  const file = await readSweepFile(sweepsFolder, sweepId);
  const { name = file.name } = await readAbout(sweepFolderOf(sweepsFolder, sweepId));
  if (name === file.name) return { ...file, stem: sweepId };
  const sweep = { ...file.sweep, name, base: { ...file.sweep.base, name } };
  return { ...file, name, sweep, stem: runIdOf(new Date(file.startedAt), name) };
}

/** Reads a sweep's progress.json, or returns null if it is missing or damaged. */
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
