import { LabError } from '../basics/errors';
import { durationMs, plainNumber } from '../basics/quantity';
import type { TableRow } from '../basics/table';
import { checkReadWhole, leastRoundedTo, type Totals } from './statedTotals';

const STATISTICS = [
  '(?:grand |sub-?)?totals?|sum|overall|average|avg|mean|median|min(?:imum)?|max(?:imum)?|count',
  String.raw`std?\.? ?dev\w*|std|standard deviation|variance|p\d\d(?:\.?\d+)?|\d\d(?:\.\d+)?(?:th)? percentile`,
  'summe|gesamt(?:ergebnis|summe)?|mittelwert|durchschnitt|somme|moyenne|suma|promedio|totale|totaal|gemiddelde',
  'итого|среднее|合计|总计|合計|平均值?',
].join('|');
/** Matches labels of summary rows: `Total`, `Average:`, `Mean RTT (ms)`, or a subtotal such as `london Total`. */
const LABEL = new RegExp(String.raw`^(?:(?:${STATISTICS})(?:[ :(].*|\.)?|.+ (?:total|average))$`, 'i');
/** Summary labels recognized beyond a row's first cell. Limited to words unlikely to be a remark on a measurement. */
const LATER_LABEL = /^(?:total|sum|average|avg|mean|median):?$/i;
/** Minimum number of preceding values for detecting an unlabeled total. With fewer, chance matches are too likely. */
const MIN_SUMMED = 4;
const RELATIVE_ROUNDING = 1e-4;

export function isSummaryLabel(cell: string): boolean {
  return LABEL.test(cell);
}

export function isSummaryRow({ cells }: TableRow): boolean {
  // Do not skip a lone label as a summary: its value may be in the next row and would then be read as a delay.
  if (cells.length === 1 && !/\d/.test(cells[0] ?? '')) return false;
  return (
    isSummaryLabel(cells.find((cell) => cell !== '') ?? '') || cells.some((cell) => LATER_LABEL.test(cell))
  );
}

/**
 * Checks a column against the rows labelled `Count` and `Max`.
 *
 * @param figureIn returns a row's cell in that column
 * @throws LabError `bad-file` if a row states more values than were read, or a longer one
 */
export function checkSummaryRows(
  rows: readonly TableRow[],
  read: Totals,
  unitMs: number,
  figureIn: (row: TableRow) => string,
): void {
  for (const row of rows) {
    const label = row.cells.find((cell) => cell !== '') ?? '';
    const check = (stated: Partial<Totals>): void => {
      checkReadWhole(`Line ${row.line}`, 'values', stated, read);
    };
    if (/^count:?$/i.test(label)) check({ count: plainNumber(figureIn(row)) ?? 0 });
    if (/^max(?:imum)?(?:[.:]| \(\w+\))?$/i.test(label)) {
      const least = figureIn(row).replace(/^[\d.,]+/, (amount) => String(leastRoundedTo(amount)));
      check({ maxMs: durationMs(least, unitMs) ?? 0 });
    }
  }
}

/**
 * Rejects a table whose last row is an unlabeled total or average.
 *
 * @param rows the row of each value
 * @param at index of the column that holds the values
 * @throws LabError `bad-file` if the last value is the sum of the others, or is their mean and alone in its row
 */
export function refuseUnlabeledSummary(
  rows: readonly TableRow[],
  at: number,
  values: readonly number[],
): void {
  const [previous, row] = rows.slice(-2);
  const [above, last = 0] = [values.slice(0, -1), values.at(-1)];
  if (previous === undefined || row === undefined || above.length < MIN_SUMMED) return;
  const sum = above.reduce((total, value) => total + value, 0);
  const equals = (value: number): boolean => Math.abs(last - value) < RELATIVE_ROUNDING * value;
  const isAlone = ({ cells }: TableRow): boolean => cells.every((cell, i) => i === at || cell === '');
  const isSum = equals(sum) && !above.includes(last);
  if (!isSum && !(equals(sum / above.length) && isAlone(row) && !isAlone(previous))) return;
  throw new LabError(
    'bad-file',
    `Line ${row.line} has "${row.cells[at] ?? ''}", the ${isSum ? 'total' : 'average'} of the rows above. Remove the row, or move it up if it is a measurement.`,
  );
}
