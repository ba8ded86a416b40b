import { byAudience } from '../basics/audience';
import { MAX_TABLE_CELLS, MAX_TABLE_COLUMNS, tooMany } from '../basics/limits';
import { isFormattedNumber, numberFormatOf, withDecimalPoint } from '../basics/numberFormat';
import { durationMs, plainNumber } from '../basics/quantity';
import {
  delimiterOf,
  isRule,
  isSpreadsheetError,
  rowsOf,
  withinColumns,
  type TableRow,
} from '../basics/table';
import { LONGEST_DELAY_MS } from './distribution';
import { LabError } from '../basics/errors';
import { jsonRows } from './jsonRows';
import { asOneColumn, isOneColumn, oneOrTwo, refuseCutNumbers, wholePairIn } from './splitNumbers';
import { totalsOf } from './statedTotals';
import { checkSummaryRows, isSummaryRow, refuseUnlabeledSummary } from './summaryRows';
import { timeHeaderOf, type TimeHeader } from './timeColumn';

const NO_VALUE = /^(?:|-|\*|na|n\/a|nan|null|none|timeout|lost)$/i;

/** Matches a cell in a table's row of units, such as `ms` or `[s]`. An empty cell or `-` means no unit. */
const UNIT = /^[[(]?(?:-|#|n|[nuµμm]?s|m?secs?|(?:milli|micro|nano)?seconds)?[\])]?$/i;

export interface DelayColumn {
  readonly valuesMs: number[];
  /** The column's header, or its 1-based number. Null for the only column of a file without a header. */
  readonly name: string | null;
  readonly isRoundTrip: boolean;
  /** True if neither the header nor the values state a unit. */
  readonly isBare: boolean;
  /** Line numbers of the summary rows (totals, averages) that were skipped. */
  readonly summaryLines: readonly number[];
  readonly missing: number;
}

interface Column {
  readonly at: number;
  readonly name: string | null;
  readonly says: TimeHeader;
}

/**
 * Extracts the delays from a table: the column whose header names a time, or the only column with plausible values.
 *
 * @param wanted the column to read, by header or 1-based number
 * @throws LabError `bad-file` with the offending line or the available columns
 */
export function delayColumnIn(text: string, wanted?: string): DelayColumn {
  const { header, rows: body, delimiter } = tableIn(text);
  const rows = body.filter((row) => !isSummaryRow(row));
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.length), 0);
  if (width * rows.length > MAX_TABLE_CELLS) throw tooMany('The file', MAX_TABLE_CELLS, 'cells');
  const columns = Array.from({ length: width }, (_, at): Column => {
    const name = header?.cells[at] ?? null;
    return { at, name, says: timeHeaderOf(name ?? '') };
  });
  const [only] = columns.length === 1 && wanted === undefined ? columns : [];
  const column = only?.says.isOtherNumber === false ? only : chosen(columns, rows, wanted);
  if (column === undefined) throw noDelays();
  const { at, name, says } = column;
  let isBare = says.unitMs === null;
  const plain = numberFormatOf(
    rows.map(({ cells }) => cells[at] ?? ''),
    { delimiter, others: () => rows.flatMap(({ cells }) => cells) },
  );
  const valuesMs = rows.flatMap(({ line, cells }) => {
    const cell = cells[at] ?? '';
    if (NO_VALUE.test(cell)) return [];
    if (isSpreadsheetError(cell)) {
      throw new LabError(
        'bad-file',
        `Line ${line} has the spreadsheet error "${cell}" instead of a delay. Correct the cell or remove the row.`,
      );
    }
    isBare &&= numberIn(cell) !== null;
    const value = delayIn(plain(cell, line), says.unitMs ?? 1);
    if (value !== null) return [value];
    throw new LabError(
      'bad-file',
      `Line ${line} has "${cell.slice(0, 40)}" instead of a delay: expected a number of ms from 0 to ${LONGEST_DELAY_MS}.`,
    );
  });
  if (valuesMs.length === 0) throw noDelays();
  refuseUnlabeledSummary(
    rows.filter(({ cells }) => !NO_VALUE.test(cells[at] ?? '')),
    at,
    valuesMs,
  );
  const summaries = body.filter(isSummaryRow);
  checkSummaryRows(
    summaries,
    { ...totalsOf(valuesMs), count: rows.length },
    says.unitMs ?? 1,
    ({ cells, line }) => (isNumeric(cells[at] ?? '') ? plain(cells[at] ?? '', line) : ''),
  );
  return {
    valuesMs,
    name: name ?? (width > 1 ? String(at + 1) : null),
    isRoundTrip: says.isRoundTrip,
    isBare,
    missing: rows.length - valuesMs.length,
    summaryLines: summaries.map(({ line }) => line),
  };
}

function chosen(columns: readonly Column[], rows: readonly TableRow[], wanted?: string): Column | undefined {
  const names = columns.map(({ at, name }) => name ?? String(at + 1));
  if (wanted !== undefined) {
    const at = names.findIndex((name) => name.toLowerCase() === wanted.toLowerCase());
    const found = columns[at] ?? columns[Number(wanted) - 1];
    if (found !== undefined) return found;
    throw new LabError('bad-file', `There is no column ${wanted}. Available columns: ${names.join(', ')}.`);
  }
  const ranked = columns.filter(({ at, says }) => !says.mayBeMoment || hasNumbers(rows, at));
  const best = Math.max(...ranked.map(({ says }) => says.rank));
  const possible = columns.filter(({ at, says }) => !says.isOtherNumber && canBeDelays(rows, at));
  const named = ranked.filter(({ says }) => best > 0 && says.rank === best);
  const isSure = named.some(({ at, says }) => !says.mayBeMoment || !neverFalls(rows, at));
  const candidates = isSure || possible.length === 0 ? named : possible;
  if (candidates.length <= 1) return candidates[0];
  const choice = candidates.map(({ at }) => names[at] ?? '');
  const remedy = byAudience({
    terminal: `Select one with empirical:FILE#${choice[0]}, or remove the others.`,
    window: 'Keep one, and remove the others.',
  });
  throw new LabError('bad-file', `Several columns could hold the delays: ${choice.join(', ')}. ${remedy}`);
}

/** Returns true if a column is mostly plausible delays and not a counter. Tolerates a few bad cells. */
function canBeDelays(rows: readonly TableRow[], at: number): boolean {
  const values = rows.map(({ cells }) => cells[at] ?? '').filter((cell) => !NO_VALUE.test(cell));
  const numbers = values.filter(isNumeric).map((value) => delayIn(value, 1));
  const words = values.filter((value) => !isNumeric(value) && !isSpreadsheetError(value));
  if (numbers.length <= words.length || numbers.includes(null)) return false;
  const isCounter =
    numbers.length > 1 &&
    numbers.every((value, i) => i === 0 || Number(value) - Number(numbers[i - 1]) === 1);
  return !isCounter;
}

function hasNumbers(rows: readonly TableRow[], at: number): boolean {
  return rows.some(({ cells }) => isNumeric(cells[at] ?? '') || isFormattedNumber(cells[at] ?? ''));
}

function neverFalls(rows: readonly TableRow[], at: number): boolean {
  const values = rows.map(({ cells }) => numberIn(cells[at] ?? '') ?? Number.NaN);
  return values.every((value, i) => i === 0 || value >= Number(values[i - 1]));
}

function delayIn(cell: string, unitMs: number): number | null {
  const value = durationMs(withDecimalPoint(cell), unitMs);
  return value !== null && value <= LONGEST_DELAY_MS ? value : null;
}

function isNumeric(cell: string): boolean {
  return durationMs(withDecimalPoint(cell.replace(/^-/, ''))) !== null;
}

function numberIn(cell: string): number | null {
  return plainNumber(withDecimalPoint(cell));
}

interface DelayTable {
  readonly header: TableRow | null;
  readonly rows: readonly TableRow[];
  /** The column delimiter. Null for a JSON table. */
  readonly delimiter: string | null;
}

/** Splits text into a header and data rows. The header precedes the first numbers; a title above it is skipped. */
function tableIn(text: string): DelayTable {
  const json = jsonRows(text);
  const delimiter = json === null ? delimiterOf(text) : null;
  const rows = (json ?? rowsIn(text, delimiter ?? ',')).filter(({ cells }) => !cells.every(isRule));
  const first = rows.findIndex(({ cells }) =>
    cells.some((cell) => isNumeric(cell) || isSpreadsheetError(cell)),
  );
  if (first === -1) throw noDelays();
  const { header, end } = headerAbove(rows, first);
  const body = rows
    .slice(end)
    .filter(({ cells: [cell = ''] }) => !cell.startsWith('#') || isSpreadsheetError(cell));
  if (delimiter === ',' && !HAS_ROW_NAMES.test(text)) {
    if (isOneColumn(header, body)) return { header, rows: asOneColumn(body), delimiter };
    const pair = header === null ? wholePairIn(body) : undefined;
    if (pair !== undefined && canBeDelays(body, 0) && canBeDelays(body, 1))
      throw oneOrTwo(pair.line, pair.cells, 'add a header row with column names');
    refuseCutNumbers(header, body);
  }
  return { header: besideRowNames(header, body), rows: body, delimiter };
}

/** Splits text into rows of cells. If whitespace separates the columns, commas are treated as part of the numbers. */
function rowsIn(text: string, delimiter: string): readonly TableRow[] {
  const rows = rowsOf(text, delimiter);
  if (delimiter !== ',' || /\D,|,\D/.test(text) || !text.includes(',')) return inColumns(rows);
  const lines = asOneColumn(rows);
  const columns = inColumns(lines);
  const fits = columns.every(({ cells }) =>
    cells.every((cell) => !cell.includes(',') || isFormattedNumber(cell)),
  );
  return columns !== lines && fits ? columns : inColumns(rows);
}

/** Matches the quoted row numbers that R writes at the start of CSV rows: `"1",1200`. */
const HAS_ROW_NAMES = /^"\d+",\d/m;

/** Prepends an empty header cell if every row is one cell longer, because R writes no header for its row names. */
function besideRowNames(header: TableRow | null, body: readonly TableRow[]): TableRow | null {
  if (header === null) return null;
  const { line, cells } = header;
  const isShort = body.every((row) => row.cells.length === cells.length + 1 && row.cells.at(-1) !== '');
  return isShort ? { line, cells: ['', ...cells] } : header;
}

/**
 * Finds the header above the first numeric row, and merges in a row of units if one follows the names. Rows with
 * missing or invalid values may lie between the header and the first number.
 *
 * @returns the header, and the index of the first row after it
 */
function headerAbove(rows: readonly TableRow[], first: number): { header: TableRow | null; end: number } {
  const above = rows.slice(0, first);
  const named = above.findLastIndex(({ cells }) => cells.some((cell) => timeHeaderOf(cell).rank > 0));
  const [next] = above.slice(named + 1).filter(({ cells }) => !cells.some((cell) => NO_VALUE.test(cell)));
  const isHeader = named !== -1 && (next === undefined || !mayBeTitle(above[named], next));
  const at = isHeader ? named : above.length - 1;
  const unitsAt = [at + 1, at].find((i) => i > 0 && above[i]?.cells.every((cell) => UNIT.test(cell)));
  const [names, units] = unitsAt === undefined ? [] : above.slice(unitsAt - 1);
  if (unitsAt === undefined || names === undefined || units === undefined)
    return { header: above[at] ?? null, end: at + 1 };
  const cells = names.cells.map((name, i) => `${name} ${units.cells[i] ?? ''}`.trim());
  return { header: { line: names.line, cells }, end: unitsAt + 1 };
}

/** A title fills fewer cells than the header below it, or is a phrase above a single column. */
function mayBeTitle(row: TableRow | undefined, below: TableRow): boolean {
  const filled = row?.cells.filter((cell) => cell !== '') ?? [];
  const [text = ''] = filled;
  if (below.cells.length > 1) return filled.length < below.cells.filter((cell) => cell !== '').length;
  return text.includes(' ') && (timeHeaderOf(text).unitMs ?? 1) === 1;
}

/** Splits single-cell rows at whitespace if that gives consistent columns. Otherwise returns the rows unchanged. */
function inColumns(rows: readonly TableRow[]): readonly TableRow[] {
  const split: TableRow[] = [];
  for (const { line, cells } of rows) {
    // Do not split between a number and its unit.
    const blanks = /\s+(?!(?:[nuµμm]?s|[mu]?secs?)(?:\s|$))/;
    const columns = cells.length === 1 ? (cells[0] ?? '').split(blanks, MAX_TABLE_COLUMNS + 1) : [];
    if (columns.length < 2 || columns.length !== (split[0]?.cells ?? columns).length) return rows;
    split.push({ line, cells: withinColumns(columns).slice() });
    if (split.length * columns.length > MAX_TABLE_CELLS) throw tooMany('The file', MAX_TABLE_CELLS, 'cells');
  }
  return rows.some(({ cells }) => delayIn(cells[0] ?? '', 1) === null) ? split : rows;
}

function noDelays(): LabError {
  return new LabError(
    'bad-file',
    'The file has no delays: expected a column of numbers, in ms or with a unit in its header.',
  );
}
