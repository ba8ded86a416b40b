import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { withinColumns } from '../../shared/basics/table';
import { MAX_CSV_LINE, MAX_TABLE_COLUMNS, tooMany } from '../../shared/basics/limits';
import { columnOf } from '../../shared/basics/csv';
import { LabError } from '../../shared/basics/errors';
import { issueInWords } from '../../shared/basics/issues';
import { plainLine } from '../../shared/basics/plainLine';

const rowsSchema = z.array(z.array(z.string()));

/** A CSV line without quotes, as the range [`from`, `end`) of `text`. The range excludes the line break. */
export interface Line {
  readonly text: string;
  readonly from: number;
  readonly end: number;
}

export function fieldsOf({ text, from, end }: Line): string[] {
  return withinColumns(text.slice(from, end).split(',', MAX_TABLE_COLUMNS + 1));
}

export function isEmpty({ text, from, end }: Line): boolean {
  let at = from;
  while (at < end && ', \t'.includes(text.charAt(at))) at += 1;
  return at === end;
}

export function isFieldEnd({ text, end }: Line, at: number): boolean {
  return at === end || (at < end && text[at] === ',');
}

export function columnNames(header: readonly string[]): string[] {
  return header.map((name) => name.trim().toLowerCase());
}

/** Yields CSV rows: parsed into fields up to the last quote (usually in row 1), then as unsplit lines for speed. */
export function* rowsIn(text: string): Generator<string[] | Line> {
  const end = text.includes('"') ? endOfLineAt(text, text.lastIndexOf('"')) : 0;
  if (end > 0) yield* quotedRows(text.slice(0, end));
  yield* linesOf(text.slice(end));
}

/** Returns the index just past the end of the line that contains index `at`. */
export function endOfLineAt(text: string, at: number): number {
  return text.indexOf('\n', at) + 1 || text.length;
}

function* linesOf(text: string): Generator<Line> {
  for (let from = text.startsWith('\uFEFF') ? 1 : 0; from < text.length;) {
    const found = text.indexOf('\n', from);
    const next = found === -1 ? text.length : found;
    yield { text, from, end: next > from && text[next - 1] === '\r' ? next - 1 : next };
    from = next + 1;
  }
}

/** Parses CSV text that may contain quotes into rows of fields. An empty line gives an empty row. */
export function quotedRows(text: string): string[][] {
  return parsedRows(text).map(withinColumns);
}

function parsedRows(text: string): string[][] {
  try {
    const rows = rowsSchema.parse(
      parse(text, { bom: true, relax_column_count: true, record_delimiter: ['\r\n', '\n', '\r'] }),
    );
    return rows.map((row) => (row.length === 1 && row[0] === '' ? [] : row));
  } catch (error) {
    throw new LabError('bad-file', 'This is not a run’s CSV file: its quotes are unbalanced.', {
      cause: error,
    });
  }
}

/**
 * Returns the data of a successful schema check of a CSV row or field.
 *
 * @param cells the row's values by field name, for the error message
 * @param field the field that was checked; omit it if the whole row was checked
 * @throws LabError `bad-file` with the line, column and value if the check failed
 */
export function checked<T>(
  result: z.ZodSafeParseResult<T>,
  line: number,
  cells: ReadonlyMap<string, unknown>,
  field = '',
): T {
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const name = String(issue?.path[0] ?? field);
  const reason = issue === undefined ? 'cannot be read' : issueInWords({ ...issue, path: [] });
  throw new LabError(
    'bad-file',
    `Line ${line}, column ${columnOf(name)}: ${reason}${foundIn(cells.get(name))}.`,
  );
}

function foundIn(cell: unknown): string {
  if (cell === undefined) return '';
  return cell === null || cell === ''
    ? ', but the cell is empty'
    : `, but the cell has ${plainLine(JSON.stringify(cell)).slice(0, 60)}`;
}

export function toMicroseconds(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

/** Replaces each lone carriage return in a stream of text chunks with a line feed. */
export async function* withLineFeeds(
  pieces: AsyncIterable<string> | Iterable<string>,
): AsyncGenerator<string> {
  let held = '';
  for await (const piece of pieces) {
    const text = held + piece;
    held = text.endsWith('\r') ? '\r' : '';
    yield text
      .slice(0, text.length - held.length)
      .replaceAll(/\r+\n?/g, (ends) => (ends.endsWith('\n') ? ends : '\n'.repeat(ends.length)));
  }
  if (held !== '') yield '\n';
}

/** Regroups text chunks into whole lines, flagging a partial last line. @throws LimitError on an overlong line */
export async function* wholeLines(
  pieces: AsyncIterable<string> | Iterable<string>,
  maxLine = MAX_CSV_LINE,
): AsyncGenerator<{ readonly lines: string; readonly isTorn: boolean }> {
  let rest = '';
  let end = 0;
  for await (const piece of pieces) {
    const text = rest + piece;
    if (rest.length - end + (piece.indexOf('\n') + 1 || piece.length) > maxLine)
      throw tooMany('The file', maxLine, 'characters in one line');
    if (piece.includes('\n')) end = rest.length + piece.lastIndexOf('\n') + 1;
    // Keep the header in one block with a very long first row: detecting the CSV dialect needs both.
    const isMostlyWhole = end > text.length / 2;
    rest = isMostlyWhole ? text.slice(end) : text;
    if (!isMostlyWhole) continue;
    yield { lines: text.slice(0, end), isTorn: false };
    end = 0;
  }
  if (end > 0) yield { lines: rest.slice(0, end), isTorn: false };
  if (end < rest.length) yield { lines: rest.slice(end), isTorn: true };
}
