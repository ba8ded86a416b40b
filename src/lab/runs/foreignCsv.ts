import { MAX_TABLE_COLUMNS } from '../../shared/basics/limits';
import { numberFormatOf } from '../../shared/basics/numberFormat';
import { delimiterOf, rowsOf, withinColumns } from '../../shared/basics/table';
import { endOfLineAt } from './csvLines';

/** Number of leading characters examined to detect a CSV file's dialect. */
const HEAD = 20_000;
const NOTHING = /^(?:na|nan|null|none|#n\/a|<na>)$/i;
/** Matches "true" as spreadsheets write it in English and several other European languages. */
const TRUE = /^(?:true|wahr|vrai|verdadero|vero|verdadeiro|waar|prawda|sant|истина)$/i;
const FALSE = /^(?:false|falsch|faux|falso|onwaar|fałsz|falskt|ложь)$/i;
const OTHERS_WORDS = /(?<=^|[,;\t"])(?:TRUE|FALSE|True|False|NA|NaN|nan|NULL|None)(?=[,;\t"\r\n]|$)/m;
const PADDED_HEADER = /^\s*\w+ *, /;

/**
 * Returns a converter from a CSV saved by a spreadsheet, pandas or R to Raft Lab's format: comma delimiters, decimal
 * points, `true` and `false`, and empty fields for missing values. Returns null if `head` shows no need to convert.
 * @param head the beginning of the file
 * @returns a function that converts any number of whole lines and preserves the line count
 */
export function foreignCsv(head: string): ((lines: string) => string) | null {
  const start = head.slice(0, endOfLineAt(head, HEAD));
  const delimiter = delimiterOf(start);
  if (delimiter === ',' && !OTHERS_WORDS.test(start) && !PADDED_HEADER.test(start)) return null;
  const cellsOf = (line: string): readonly string[] =>
    line.includes('"')
      ? (rowsOf(withDoubledQuotes(line), delimiter)[0]?.cells ?? [])
      : withinColumns(line.split(delimiter, MAX_TABLE_COLUMNS + 1)).map((cell) => cell.trim());
  const rows = start
    .trim()
    .split(/\r\n|\n|\r/)
    .map(cellsOf);
  const [header = [], row = []] = rows;
  // Plain digits reveal nothing about the locale, so only cells with a period or comma determine the number format.
  const plain = numberFormatOf(
    rows.flat().filter((cell) => /[.,]/.test(cell)),
    { delimiter },
  );
  // Detect R's row names: an extra first column that has no header.
  const named = row.length === header.length + 1 && /^\s*"?\d/.test(row[0] ?? '') ? row.length : null;
  return (lines) =>
    lines
      .split(/\r\n|\n|\r/)
      .map((line) => {
        const written = cellsOf(line);
        const cells = written.length === named ? written.slice(1) : written;
        return cells.every((cell) => cell === '') ? '' : cells.map((cell) => asOurs(plain(cell))).join(',');
      })
      .join('\n');
}

/** R's `write.table` escapes the quotes in JSON with backslashes. */
function withDoubledQuotes(line: string): string {
  return /["=][[{]*\\"(?!")/.test(line) ? line.replaceAll('\\"', '""') : line;
}

function asOurs(cell: string): string {
  if (TRUE.test(cell)) return 'true';
  if (FALSE.test(cell)) return 'false';
  if (NOTHING.test(cell)) return '';
  return /[",]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}
