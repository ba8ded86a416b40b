import { LabError } from '../basics/errors';
import { isFormattedNumber } from '../basics/numberFormat';
import type { TableRow } from '../basics/table';
import { isSummaryRow } from './summaryRows';

/** This file detects numbers such as `0,41` and `2,500` that were split because commas also separate the columns. */

const filled = ({ cells }: TableRow): readonly string[] =>
  cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1);
const isDigits = (cell: string): boolean => /^\d+$/.test(cell);

/** Rejoins each row's cells with commas into a single cell. Summary rows are left unchanged. */
export function asOneColumn(rows: readonly TableRow[]): TableRow[] {
  return rows.map((row) => (isSummaryRow(row) ? row : { line: row.line, cells: [filled(row).join(',')] }));
}

/** Returns true if the table really has one column, and its commas are decimal or thousands separators. */
export function isOneColumn(header: TableRow | null, body: readonly TableRow[]): boolean {
  const rows = body.filter((row) => !isSummaryRow(row));
  const cut = rows.filter((row) => filled(row).length > 1);
  // Decide by majority, so that one mistyped number does not turn the table into two columns.
  const numbers = cut.filter((row) => isFormattedNumber(filled(row).join(',')));
  if (numbers.length <= cut.length / 2) return false;
  const isNumbered = rows.every(({ cells }, at) => Number(cells[0]) === Number(rows[0]?.cells[0]) + at);
  const hasPoints = cut.some(({ cells }) => cells.some((cell) => cell.includes('.')));
  if (header !== null) return filled(header).length === 1 && !(isNumbered && hasPoints);
  if (rows.some(({ cells }) => cells.length === 1 && /^\d/.test(cells[0] ?? ''))) return !isNumbered;
  const belowOne = cut.filter(({ cells }) => cells[0] === '0');
  return belowOne.length > rows.length / 2 || cut.some(({ cells }) => /^0\d/.test(cells[1] ?? ''));
}

/** Returns the first row if every row consists of exactly two integers, otherwise undefined. */
export function wholePairIn(rows: readonly TableRow[]): TableRow | undefined {
  return rows.every(({ cells }) => cells.length === 2 && cells.every(isDigits)) ? rows[0] : undefined;
}

/** @throws LabError `bad-file` for a row that is wider than the table and has digits on both sides of a comma */
export function refuseCutNumbers(header: TableRow | null, body: readonly TableRow[]): void {
  const rows = body.filter((row) => !isSummaryRow(row));
  const widths = rows.map(({ cells }) => cells.length).sort((a, b) => a - b);
  const width = header?.cells.length ?? widths[widths.length >> 1] ?? 0;
  if (width < 2) return;
  for (const row of rows) {
    const cells = filled(row);
    if (cells.length <= width) continue;
    const at = cells.findLastIndex(
      (cell, i) => isDigits(cells[i - 1] ?? '') && isFormattedNumber(`${cells[i - 1]},${cell}`),
    );
    if (at !== -1) throw oneOrTwo(row.line, cells.slice(at - 1, at + 1), 'name every column in a header row');
  }
}

export function oneOrTwo(line: number, cells: readonly string[], remedy: string): LabError {
  const forms = [cells.join('.'), ...(/^[1-9]\d{0,2},\d{3}$/.test(cells.join(',')) ? [cells.join('')] : [])];
  return new LabError(
    'bad-file',
    `Line ${line} has "${cells.join(',')}", which could be one number or two. Write ${forms.join(' or ')}, or ${remedy}.`,
  );
}
