import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { inRoom } from '../../shared/basics/characters';
import { LONGEST_NAME } from '../../shared/results/labels';
import type { RunData } from '../../shared/results/runs/run';
import { LabError } from '../../shared/basics/errors';
import type { RunSummary } from '../../shared/results/runStatistics';
import type {
  SweepCell,
  SweepCellRequest,
  SweepData,
  RelabelSweep,
  SweepInfo,
} from '../../shared/sweep/sweepData';
import type { SweepExportRequest } from '../../shared/sweep/sweepExport';
import { experimentOfCell, gridSize, valuesOf } from '../../shared/sweep/grid';
import { definitionOf } from '../../shared/sweep/sweep';
import { originOf } from '../runs/runFiles';
import { readAbout, writeAbout } from '../runs/about';
import { TRIALS_HEADER } from '../runs/trialsCsv';
import { MIME_TYPES, outgoingFile, textFile, type OutgoingFile, type Prepared } from '../runs/outgoingFile';
import { storedRows } from '../runs/storedRows';
import { inSlices } from '../basics/inSlices';
import { RUN_FILES } from '../runs/folder';
import { namesIn } from '../runs/fileCalls';
import { stateOfRun } from '../runs/damage';
import { loadRun } from '../runs/library';
import { openRun } from '../runs/openRun';
import { isBeingWritten } from '../runs/resultLock';
import { moveToTrash, takeFromTrash } from '../runs/trash';
import { formatJson } from '../runs/jsonFile';
import { countsOf } from '../../shared/results/stopRule';
import { summarise } from '../trial/summary';
import { cellState } from './cellLog';
import { CellPredictions } from './cellPredictions';
import { formatCells } from './cellsCsv';
import { formatCompactCells } from './compactCells';
import { bytesOfTrials, lostTrials, sweepWithoutFile } from './damage';
import { readMachines } from './machines';
import { planCells } from './plan';
import {
  cellRunId,
  CELLS_FOLDER,
  readNamedSweep,
  readStand,
  readSweepFile,
  requireSweep,
  sweepFolderOf,
  type SweepFile,
  type SweepStand,
} from './sweepFiles';
import { upgradedRows } from '../runs/upgradeTrials';

/** Lists the folder's sweeps, newest first. Skips other and unreadable subfolders, and returns [] if the folder is missing. */
export async function listSweeps(sweepsFolder: string): Promise<SweepInfo[]> {
  const sweeps = await inSlices(await namesIn(sweepsFolder), (name) =>
    sweepInfo(sweepsFolder, name).catch(() => null),
  );
  return sweeps
    .filter((sweep) => sweep !== null)
    .sort((a, b) => b.startedAt.localeCompare(a.startedAt) || b.sweepId.localeCompare(a.sweepId));
}

/** Reads one sweep's entry for the library's list. @throws LabError `no-such-run` */
export async function sweepInfo(sweepsFolder: string, sweepId: string): Promise<SweepInfo> {
  const folder = requireSweep(sweepsFolder, sweepId);
  const state = await stateOfSweep(sweepsFolder, sweepId).catch((error: unknown) => {
    if (error instanceof LabError) return sweepWithoutFile(sweepsFolder, sweepId);
    throw error;
  });
  const { name = state.name, tags, note, pinned } = await readAbout(folder);
  return { ...state, name, tags, note, pinned };
}

/** Reads a sweep's saved progress, or recounts it from the cells if it is missing or out of date. */
async function stateOfSweep(
  sweepsFolder: string,
  sweepId: string,
): Promise<Omit<SweepInfo, 'tags' | 'note' | 'pinned'>> {
  const file = await readSweepFile(sweepsFolder, sweepId);
  const { name, startedAt, sweep } = file;
  const folder = sweepFolderOf(sweepsFolder, sweepId);
  const stand = await readStand(folder);
  const { complete, cellsDone, trialsDone } =
    stand !== null && (await isCurrent(stand, folder)) ? stand : await countSweep(sweepsFolder, sweepId);
  const were = stand?.trialsDone ?? trialsDone;
  return {
    sweepId,
    name,
    startedAt,
    sweep,
    origin: originOf(file),
    complete,
    cells: gridSize(sweep.axes),
    cellsDone,
    cellsFailed: stand?.problems.length ?? 0,
    trialsDone,
    damage: trialsDone < were ? lostTrials(trialsDone, were) : null,
  };
}

/** Whether saved progress can be listed. After a crash it lags behind for good, and in a running sweep only briefly. */
async function isCurrent({ complete, trialsBytes }: SweepStand, folder: string): Promise<boolean> {
  if (trialsBytes !== undefined) return trialsBytes === (await bytesOfTrials(folder));
  return complete || isBeingWritten(folder);
}

/** Updates a sweep's name, tags, note and pin. @throws LabError `no-such-run`, `io` */
export async function relabelSweep(
  sweepsFolder: string,
  { sweepId, ...labels }: RelabelSweep,
): Promise<SweepInfo> {
  await writeAbout(requireSweep(sweepsFolder, sweepId), labels);
  return sweepInfo(sweepsFolder, sweepId);
}

/** Loads a sweep with each cell's state, summary and prediction. @throws LabError as `countSweep` */
export async function loadSweep(sweepsFolder: string, sweepId: string): Promise<SweepData> {
  const data = await countSweep(sweepsFolder, sweepId);
  const stand = await readStand(sweepFolderOf(sweepsFolder, sweepId));
  const predictions = CellPredictions.of(data.sweep);
  const cells: SweepCell[] = [];
  // Asking for one cell at a time lets other brief predictions pass.
  for (const counted of data.cells) {
    const experiment = counted.summary.trials === 0 ? null : experimentOfCell(data.sweep, counted.cell);
    if (experiment !== null) await predictions.obtain(counted.cell, experiment);
    cells.push(experiment === null ? counted : predictions.addTo(counted, experiment, stand?.stalls));
  }
  return { ...data, cells };
}

/** Loads a sweep without predicting its cells. @throws LabError `no-such-run`, `bad-file` if unreadable */
export async function countSweep(sweepsFolder: string, sweepId: string): Promise<SweepData> {
  const file = await readSweepFile(sweepsFolder, sweepId);
  const folder = sweepFolderOf(sweepsFolder, sweepId);
  const stand = await readStand(folder);
  const numbers = Array.from({ length: gridSize(file.sweep.axes) }, (_, cell) => cell);
  const cells = await inSlices(numbers, (cell) => loadCell(file, folder, cell, stand));
  const machines = await readMachines(folder);
  return {
    sweepId,
    startedAt: file.startedAt,
    sweep: file.sweep,
    cells,
    // Derive completeness from the stored trials, since the saved progress may be out of date.
    complete: cells.every(({ state }) => state === 'done' || state === 'failed'),
    cellsDone: cells.filter(({ state }) => state === 'done' || state === 'failed').length,
    trialsDone: cells.reduce((sum, { summary }) => sum + summary.trials, 0),
    ...(machines !== null && { machines }),
  };
}

async function loadCell(
  { sweep }: SweepFile,
  folder: string,
  cell: number,
  stand: SweepStand | null,
): Promise<SweepCell> {
  const problem = stand?.problems.find((failed) => failed.cell === cell)?.problem ?? null;
  const summary = await summaryOf(join(folder, CELLS_FOLDER), cellRunId(cell));
  const state = cellState(sweep.stop, countsOf(summary), problem);
  return { cell, values: valuesOf(sweep.axes, cell), state, problem, summary };
}

async function summaryOf(cellsFolder: string, runId: string): Promise<RunSummary> {
  try {
    const { summary, damage } = await stateOfRun(await openRun(cellsFolder, runId));
    return summary === null || damage?.trialsLeft === 0 ? summarise([], null) : summary;
  } catch (error) {
    if (error instanceof LabError && error.code === 'no-such-run') return summarise([], null);
    throw error;
  }
}

/** Loads one cell's trials as a run. @throws LabError `no-such-run`, also for a cell that has no trials yet */
export async function loadSweepCell(
  sweepsFolder: string,
  { sweepId, cell }: SweepCellRequest,
): Promise<RunData> {
  return loadRun(join(sweepFolderOf(sweepsFolder, sweepId), CELLS_FOLDER), cellRunId(cell));
}

export type MakeSweepReport = (sweepsFolder: string, request: SweepExportRequest) => Promise<string>;

/**
 * Exports a sweep as a file: cells or trials as CSV, the definition as JSON, or the report as HTML.
 *
 * @throws LabError with the same codes as `loadSweep`
 */
export async function exportSweep(
  sweepsFolder: string,
  request: SweepExportRequest,
  makeReport: MakeSweepReport,
): Promise<OutgoingFile> {
  const { sweepId, kind } = request;
  const file = await readNamedSweep(sweepsFolder, sweepId);
  const { sweep, stem } = file;
  switch (kind) {
    case 'cells':
    case 'compact': {
      const table = allCells(
        sweepsFolder,
        sweepId,
        file,
        kind === 'cells' ? formatCells : formatCompactCells,
      );
      return outgoingFile(`${stem}-${kind}.csv`, MIME_TYPES.csv, table);
    }
    case 'trials': {
      const folder = join(sweepFolderOf(sweepsFolder, sweepId), CELLS_FOLDER);
      return outgoingFile(`${stem}-trials.csv`, MIME_TYPES.csv, allTrials(folder, file));
    }
    case 'sweep':
      return textFile(`${stem}.json`, MIME_TYPES.json, formatJson(definitionOf(sweep)));
    case 'report':
      return textFile(`${stem}.html`, MIME_TYPES.html, makeReport(sweepsFolder, request));
  }
}

async function allCells(
  sweepsFolder: string,
  sweepId: string,
  file: SweepFile,
  format: typeof formatCells,
): Promise<Prepared> {
  const { sweep, cells } = await loadSweep(sweepsFolder, sweepId);
  const plan = planCells(sweep);
  const rows = cells.flatMap((cell) => {
    const experiment = plan[cell.cell]?.experiment;
    return experiment === undefined ? [] : [{ ...cell, runId: cellRunId(cell.cell), experiment }];
  });
  return { rows: rows.length, open: () => [format(file, rows)] };
}

/** Prepares the trials of all cells as one CSV file. Their run ids match those in cells.csv. */
function allTrials(cellsFolder: string, { name, sweep, sweepId, versions }: SweepFile): Promise<Prepared> {
  const sources = planCells(sweep).flatMap(({ cell, experiment }) => {
    const path = join(cellsFolder, cellRunId(cell), RUN_FILES.trials);
    const runId = cellRunId(cell);
    const givenName = `${inRoom(name, LONGEST_NAME - runId.length - 1)} ${runId}`;
    return existsSync(path)
      ? { path, read: () => upgradedRows(path, { experiment, sweepId, versions, givenName }) }
      : [];
  });
  return storedRows(TRIALS_HEADER, sources);
}

/**
 * Moves a sweep with all its trials to the trash folder.
 *
 * @returns the undo token for `restoreSweep`
 * @throws LabError `no-such-run`, `busy` if the sweep is running, `io`
 */
export async function deleteSweep(sweepsFolder: string, sweepId: string): Promise<string> {
  requireSweep(sweepsFolder, sweepId);
  return moveToTrash(sweepsFolder, sweepId, 'sweep');
}

/** Restores a deleted sweep. @throws LabError `no-such-run` if it is no longer in the trash, `io` */
export async function restoreSweep(sweepsFolder: string, undoToken: string): Promise<void> {
  await takeFromTrash(sweepsFolder, undoToken, 'sweep');
}
