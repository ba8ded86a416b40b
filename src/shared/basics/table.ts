import { hasMoreThan, MAX_TABLE_CELLS, MAX_TABLE_COLUMNS, tooMany } from './limits';
import { LabError } from './errors';

/** This file parses delimited text tables: comma, semicolon, tab or bar separators, with optional quotes. */

export interface TableRow {
  /** The row's 1-based line number. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** How many lines are read to find the column separator. */
const LINES_LOOKED_AT = 50;
/** Maximum number of escaped quotes in one cell. Each one uses stack space in the regular expression for cells. */
const MAX_QUOTES = 1_000_000;
const DELIMITERS = [';', '\t', '|'] as const;
const EMPHASIS = /(?<![\p{L}\p{N}])(\*{1,3}|_{1,3}|`)([^\s*].{0,200}?)\1(?![\p{L}\p{N}](?<=_.))/gu;
const LINK_OR_TAG = /\[([^[\]]{1,200})\]\([^\s()]{0,500}[/#][^\s()]{0,500}\)|<\/?(?:b|i|strong|em|code)>/gi;

/**
 * Detects a table's column separator. A space counts only after a quoted cell, as R writes it. The comma is the last
 * resort, because it may be a decimal comma.
 */
export function delimiterOf(text: string): string {
  const lines: string[] = [];
  let spaced = 0;
  for (const [written] of text.matchAll(/[^\r\n]+/g)) {
    const line = written.replaceAll(/"[^"]*"/g, '');
    if (line.trim() !== '') lines.push(line);
    if (/^"[^"]*" +[^\s,;|]/.test(written)) spaced += 1;
    if (lines.length === LINES_LOOKED_AT) break;
  }
  const found = DELIMITERS.find(
    (one) => lines.filter((line) => line.includes(one)).length > lines.length / 2,
  );
  return found ?? (spaced > 0 && spaced >= lines.length / 2 ? ' ' : ',');
}

/**
 * Parses a table into its non-empty rows, with trimmed cells.
 *
 * @throws LabError `bad-file` if a quote is not closed
 */
export function rowsOf(text: string, delimiter = delimiterOf(text)): TableRow[] {
  if (hasMoreThan(MAX_TABLE_CELLS, [delimiter, '\n'], text))
    throw tooMany('The file', MAX_TABLE_CELLS, 'cells');
  const rows: TableRow[] = [];
  let cells: string[] = [];
  let line = 1;
  let rowLine = 1;
  // Store a copy of `cells`, because an array grown by push keeps spare capacity.
  const endRow = (): void => {
    if (cells.some((cell) => cell !== '')) rows.push({ line: rowLine, cells: cells.slice() });
    cells = [];
  };
  const between = delimiter === '\t' ? String.raw`\t` : delimiter;
  // Matches one cell and its terminator. Inside quotes, a doubled quote is an escaped quote.
  const cell = new RegExp(
    String.raw`[ ]*(?:"([^"]*(?:""[^"]*){0,${MAX_QUOTES}})"[ ]*|(?!")([^${between}\r\n]*))([${between}]|\r\n|\n|\r|$)`,
    'y',
  );
  // If the text ends with a delimiter, loop once more to add the final empty cell.
  while (cell.lastIndex < text.length || cells.length > 0) {
    const at = cell.lastIndex;
    const found = cell.exec(text);
    if (found === null) {
      throw new LabError(
        'bad-file',
        `Line ${line}: a quote is not closed, or is followed by text: ${text.slice(at, at + 30)}`,
      );
    }
    const [, quoted, plain = '', end = ''] = found;
    const content = (quoted?.replaceAll('""', '"') ?? plain).trim();
    cells.push(delimiter === '|' ? withoutEmphasis(content) : content);
    withinColumns(cells);
    line += quoted?.match(/\r\n|\n|\r/g)?.length ?? 0;
    if (end === delimiter) continue;
    endRow();
    line += 1;
    rowLine = line;
  }
  return rows;
}

/** Removes Markdown's bold, italics, code marks and link targets from a cell. Underscores within a word stay. */
export function withoutEmphasis(cell: string): string {
  return cell
    .replaceAll(LINK_OR_TAG, '$1')
    .replaceAll(EMPHASIS, (_all, _mark, inner: string) => withoutEmphasis(inner));
}

export function withinColumns<Cells extends readonly unknown[]>(cells: Cells): Cells {
  if (cells.length > MAX_TABLE_COLUMNS) throw tooMany('The file', MAX_TABLE_COLUMNS, 'columns');
  return cells;
}

/** Whether a cell is empty or part of a separator line such as `---`, as in Markdown and database shells. */
export function isRule(cell: string): boolean {
  return /^(?::?[-=+]{2,}:?|:-:?|-:)?$/.test(cell);
}

/** Whether a cell is a spreadsheet formula error, in common languages: `#DIV/0!`, `#NAME?`, `#N/A`, `Err:502`. */
export function isSpreadsheetError(cell: string): boolean {
  return /^(?:#[¡¿]?[\p{Lu}/0_.]+[!?]|#(?:N\/[ABD]|NV|Н\/Д)|Err:\d{3})$/u.test(cell);
}
