import type { FileOffers } from '../../service/windows/fileOffers';
import { inSeries } from '../../shared/basics/format';

export interface ExportingLab {
  readonly files: FileOffers;
  readonly alert: (message: string) => void;
}

/**
 * Waits for the files that are being written, while the window shows their progress and can cancel them. Resolves to
 * false if one fails, so that the page stays and shows the reason.
 */
export function finishExports(
  lab: ExportingLab,
  purpose: 'quit' | 'reload' | 'switch folders',
): Promise<boolean> {
  const names = lab.files.writing.map(({ file }) => file.fileName);
  if (names.length > 0) lab.alert(`Raft Lab will ${purpose} after saving ${inSeries(names)}.`);
  return lab.files.finish();
}
