import { MAX_TABLE_COLUMNS } from '../../shared/basics/limits';
import { numberFormatOf } from '../../shared/basics/numberFormat';
import { delimiterOf, rowsOf, withinColumns } from '../../shared/basics/table';
import { endOfLineAt } from './csvLines';

/** How much of a file is read to see whether another program saved it, characters. */
const HEAD = 20_000;
const NOTHING = /^(?:na|nan|null|none|#n\/a|<na>)$/i;
/** Spreadsheets write them in their own language. */
const TRUE = /^(?:true|wahr|vrai|verdadero|vero|verdadeiro|waar|prawda|sant|истина)$/i;
const FALSE = /^(?:false|falsch|faux|falso|onwaar|fałsz|falskt|ложь)$/i;
const OTHERS_WORDS = /(?<=^|[,;\t"])(?:TRUE|FALSE|True|False|NA|NaN|nan|NULL|None)(?=[,;\t"\r\n]|$)/m;
const PADDED_HEADER = /^\s*\w+ *, /;

/**
 * How to rewrite a CSV that a spreadsheet, pandas or R has saved as the lab writes its own: commas between the fields,
 * decimal points, `true` and `false`, nothing where nothing is known. Null where it is like that already.
 *
 * @param head the beginning of the file
 * @returns takes whole lines, as many as there are, and keeps their number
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
  // Counts are whole in either format, so only numbers with a mark decide.
  const plain = numberFormatOf(
    rows.flat().filter((cell) => /[.,]/.test(cell)),
    { delimiter },
  );
  // R's names of rows, which have no header.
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

/** R's `write.table` escapes the quotes in the experiment's JSON with backslashes. */
function withDoubledQuotes(line: string): string {
  return line.includes('"{\\"') ? line.replaceAll('\\"', '""') : line;
}

function asOurs(cell: string): string {
  if (TRUE.test(cell)) return 'true';
  if (FALSE.test(cell)) return 'false';
  if (NOTHING.test(cell)) return '';
  return /[",]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}
