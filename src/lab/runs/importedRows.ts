import { columnOf } from '../../shared/basics/csv';
import { LabError } from '../../shared/basics/errors';
import {
  COMPACT_CSV,
  EXPORT_OF_RUN,
  ownCsvOf,
  TRIALS_CSV,
  whyNotImported,
} from '../../shared/results/ownCsv';
import { NOT_IN_COMPACT } from '../../shared/results/trialColumns';
import { missingCompactColumns } from './compactColumns';
import { columnNames, quotedRows, wholeLines, withLineFeeds } from './csvLines';
import { foreignCsv } from './foreignCsv';
import { missingColumns, TrialReader, type TrialRow } from './trialReader';
import { requirePossibleTimes } from './trialTimes';

export type TextPieces = AsyncIterable<string> | Iterable<string>;

/**
 * Streams the rows of a full or compact trials CSV in batches, even if a spreadsheet, pandas or R has saved it.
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

function requireColumns(headerLine: string): void {
  const header = columnNames(quotedRows(headerLine)[0] ?? []);
  const kind = ownCsvOf(headerLine);
  const isCompact = kind === COMPACT_CSV && !NOT_IN_COMPACT.some((field) => header.includes(columnOf(field)));
  const missing = isCompact ? missingCompactColumns(header) : missingColumns(header);
  if (missing.length === 0) return;
  if (kind !== null && kind !== TRIALS_CSV && kind !== COMPACT_CSV)
    throw new LabError('bad-file', whyNotImported(kind));
  const more = missing.length > 3 ? ` and ${missing.length - 3} more` : '';
  const advice = isCompact
    ? `A compact CSV can be imported only with all its settings, so ${EXPORT_OF_RUN}.`
    : 'Only a Raft Lab trials CSV can be imported.';
  throw new LabError(
    'bad-file',
    `Line 1: there is no column ${missing.slice(0, 3).join(', ')}${more}. ${advice}`,
  );
}
