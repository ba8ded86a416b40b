import { hasMoreThan, MAX_TABLE_CELLS, MAX_TABLE_COLUMNS, tooMany } from './limits';
import { LabError } from './errors';

/** Tables as people save them: with commas, semicolons, tabs or bars between the columns, and quotes. */

export interface TableRow {
  /** From 1. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** How many lines are read to find the column separator. */
const LINES_LOOKED_AT = 50;
/** In one cell. Each takes room on the stack of the pattern below. */
const MAX_QUOTES = 1_000_000;
const DELIMITERS = [';', '\t', '|'] as const;

/**
 * The column separator. A blank counts after a quote, as R writes it; a comma only if there is no other, as it may be a
 * decimal comma.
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
 * The rows that hold anything, without blanks around their cells.
 *
 * @throws LabError `bad-file` for a quote that is not closed
 */
export function rowsOf(text: string, delimiter = delimiterOf(text)): TableRow[] {
  if (hasMoreThan(MAX_TABLE_CELLS, [delimiter, '\n'], text))
    throw tooMany('The file', MAX_TABLE_CELLS, 'cells');
  const rows: TableRow[] = [];
  let cells: string[] = [];
  let line = 1;
  let rowLine = 1;
  // An array that has grown keeps spare room, which its copy does not.
  const endRow = (): void => {
    if (cells.some((cell) => cell !== '')) rows.push({ line: rowLine, cells: cells.slice() });
    cells = [];
  };
  const between = delimiter === '\t' ? String.raw`\t` : delimiter;
  // One cell with what ends it; in quotes, two quotes are one.
  const cell = new RegExp(
    String.raw`[ ]*(?:"([^"]*(?:""[^"]*){0,${MAX_QUOTES}})"[ ]*|(?!")([^${between}\r\n]*))([${between}]|\r\n|\n|\r|$)`,
    'y',
  );
  // A row that is still open at the end of the text has one more cell, an empty one.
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
    cells.push(quoted === undefined ? plain.trim() : quoted.replaceAll('""', '"').trim());
    withinColumns(cells);
    line += quoted?.match(/\r\n|\n|\r/g)?.length ?? 0;
    if (end === delimiter) continue;
    endRow();
    line += 1;
    rowLine = line;
  }
  return rows;
}

/** @throws LimitError */
export function withinColumns<Cells extends readonly unknown[]>(cells: Cells): Cells {
  if (cells.length > MAX_TABLE_COLUMNS) throw tooMany('The file', MAX_TABLE_COLUMNS, 'columns');
  return cells;
}

/** `---` between a table's header and its rows, as in Markdown and in databases' shells. */
export function isRule(cell: string): boolean {
  return /^(?::?[-=+]{2,}:?)?$/.test(cell);
}

/** What a spreadsheet saves for a formula that failed, in any language: `#DIV/0!`, `#NAME?`, `#N/A`, `Err:502`. */
export function isSpreadsheetError(cell: string): boolean {
  return /^(?:#[¡¿]?[\p{Lu}/0_.]+[!?]|#(?:N\/[ABD]|NV|Н\/Д)|Err:\d{3})$/u.test(cell);
}
