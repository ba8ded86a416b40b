import { join } from 'node:path';
import type { ExportKind } from '../../shared/results/export';
import type { SweepCellRequest } from '../../shared/sweep/sweepData';
import { exportRun, type MakeReport } from '../runs/exportRun';
import { openRun, type OpenRun } from '../runs/openRun';
import type { OutgoingFile } from '../runs/outgoingFile';
import { cellRunId, CELLS_FOLDER, readNamedSweep, sweepFolderOf } from './sweepFiles';

const cellsOf = (sweepsFolder: string, sweepId: string): string =>
  join(sweepFolderOf(sweepsFolder, sweepId), CELLS_FOLDER);

/** Opens a sweep's cell as a run. @throws LabError with the same codes as `openRun` */
export function openCell(sweepsFolder: string, { sweepId, cell }: SweepCellRequest): Promise<OpenRun> {
  return openRun(cellsOf(sweepsFolder, sweepId), cellRunId(cell));
}

/** Exports a sweep's cell as a run. @throws LabError with the same codes as `exportRun` */
export async function exportSweepCell(
  sweepsFolder: string,
  { sweepId, cell, kind }: SweepCellRequest & { readonly kind: ExportKind },
  makeReport: MakeReport,
): Promise<OutgoingFile> {
  const cells = cellsOf(sweepsFolder, sweepId);
  const file = await exportRun(cells, { runId: cellRunId(cell), kind }, makeReport);
  const { stem } = await readNamedSweep(sweepsFolder, sweepId);
  return { ...file, fileName: `${stem}-${file.fileName}` };
}
