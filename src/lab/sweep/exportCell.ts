import { join } from 'node:path';
import type { ExportKind } from '../../shared/results/export';
import type { SweepCellRequest } from '../../shared/sweep/sweepData';
import { exportRun, type MakeReport } from '../runs/exportRun';
import type { OutgoingFile } from '../runs/outgoingFile';
import { cellRunId, CELLS_FOLDER, sweepFolderOf } from './sweepFiles';

/** @throws LabError as `exportRun` */
export async function exportSweepCell(
  sweepsFolder: string,
  { sweepId, cell, kind }: SweepCellRequest & { readonly kind: ExportKind },
  makeReport: MakeReport,
): Promise<OutgoingFile> {
  const cells = join(sweepFolderOf(sweepsFolder, sweepId), CELLS_FOLDER);
  const file = await exportRun(cells, { runId: cellRunId(cell), kind }, makeReport);
  return { ...file, fileName: `${sweepId}-${file.fileName}` };
}
