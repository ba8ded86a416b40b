import { LabError } from '../../shared/basics/errors';
import { ownCsvOf, TRIALS_CSV, whyNotImported } from '../../shared/results/ownCsv';
import { wholeLines, withLineFeeds } from './csvLines';
import { foreignCsv } from './foreignCsv';
import { missingColumns, TrialReader, type TrialRow } from './trialsCsv';
import { requirePossibleTimes } from './trialTimes';

export type TextPieces = AsyncIterable<string> | Iterable<string>;

/**
 * Streams the rows of a trials CSV in batches, even if a spreadsheet, pandas or R has saved it.
 *
 * @throws LabError `bad-file` if it is another kind of file, or a row is invalid
 */
export async function* importedRows(pieces: TextPieces): AsyncGenerator<TrialRow[]> {
  const reader = new TrialReader();
  let asOurs: ((lines: string) => string) | null = null;
  let isFirst = true;
  for await (const { lines: written } of wholeLines(withLineFeeds(pieces))) {
    const lines = isFirst ? withoutTitle(written) : written;
    if (isFirst) {
      asOurs = foreignCsv(lines);
      const [header = ''] = lines.trimStart().split('\n', 1);
      requireColumns(asOurs?.(header) ?? header);
    }
    isFirst = false;
    const rows = reader.readRows(asOurs?.(lines) ?? lines);
    for (const row of rows) requirePossibleTimes(row);
    yield rows;
  }
  if (isFirst) throw new LabError('bad-file', 'The file is empty.');
}

/**
 * Strips byte-order marks, of which each program that saved the file may have added one. Also blanks the lines above
 * the CSV header, such as a title or a spreadsheet's `sep=;`.
 */
function withoutTitle(written: string): string {
  const lines = written.replace(/^\uFEFF+/, '');
  const header = lines.search(/^.*\brun_id\b/im);
  return header <= 0 ? lines : lines.slice(0, header).replaceAll(/[^\r\n]/g, '') + lines.slice(header);
}

function requireColumns(header: string): void {
  const missing = missingColumns(header);
  if (missing.length === 0) return;
  const kind = ownCsvOf(header);
  if (kind !== null && kind !== TRIALS_CSV) throw new LabError('bad-file', whyNotImported(kind));
  const more = missing.length > 3 ? ` and ${missing.length - 3} more` : '';
  throw new LabError(
    'bad-file',
    `Line 1: there is no column ${missing.slice(0, 3).join(', ')}${more}. Only a Raft Lab trials CSV can be imported.`,
  );
}
