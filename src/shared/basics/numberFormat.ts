import { LabError } from './errors';

/** A file's decimal separator, which determines what `2,500` and `2.500` mean. */

type Mark = '.' | ',';

/** Matches digits with commas and points, then an optional exponent and unit. */
const MARKED = /^(-?)(\d[\d.,]{0,40}\d)((?:e[+-]?\d+)?)(\s*[a-zµμ%]*)$/i;
const WHOLE = /^\d+\s*[a-zµμ]*$/i;
const FORMS: Readonly<Record<Mark, RegExp>> = {
  '.': /^(?:\d+|[1-9]\d{0,2}(?:,\d{3})+)(?:\.\d+)?$/,
  ',': /^(?:\d+|[1-9]\d{0,2}(?:\.\d{3})+)(?:,\d+)?$/,
};
const MARKS = ['.', ','] as const;

/** Returns the decimal separators under which a cell is a valid number: both for `2,500`, none for a word. */
function marksOf(cell: string): readonly Mark[] {
  const [, , digits, exponent = ''] = MARKED.exec(cell) ?? [];
  if (digits === undefined) return [];
  return MARKS.filter((mark) => FORMS[mark].test(digits) && (exponent === '' || digits.includes(mark)));
}

function withMark(cell: string, mark: Mark): string {
  return mark === '.' ? cell.replaceAll(',', '') : cell.replaceAll('.', '').replace(',', '.');
}

/** Whether a text is a number with either decimal separator, such as `0,6 ms` or `1,234.5`. */
export function isFormattedNumber(cell: string): boolean {
  return marksOf(cell).length > 0;
}

export function isAmbiguous(cell: string): boolean {
  return marksOf(cell).length > 1 && /[.,]/.test(cell);
}

/**
 * Rewrites a number with a decimal point and no grouping. Reads a lone separator as decimal, for sources that never
 * group.
 */
export function withDecimalPoint(cell: string): string {
  const marks = marksOf(cell);
  const mark = marks.length > 1 ? marks.find((one) => cell.includes(one)) : marks[0];
  return mark === undefined ? cell : withMark(cell, mark);
}

export interface NumberContext {
  /** Returns the file's other cells, used to detect the format if these numbers are ambiguous. */
  readonly others?: () => readonly string[];
  /** The file's column delimiter. Spreadsheets use semicolons in locales with a decimal comma. */
  readonly delimiter?: string | null;
}

/**
 * Detects the number format of a file's cells.
 *
 * @returns a function that rewrites a number with a decimal point and no grouping, and leaves other text unchanged
 * @throws LabError `bad-file` from the returned function, if a cell remains ambiguous
 */
export function numberFormatOf(
  cells: readonly string[],
  { others, delimiter }: NumberContext = {},
): (cell: string, line?: number) => string {
  let decided: ((cell: string) => Mark | null) | undefined;
  const decide = (): ((cell: string) => Mark | null) => {
    const own = decimalMarksIn(cells);
    // Skip other cells with two or more points: an IP address looks like a number with grouping points.
    const [usual, rare] =
      own.length > 0 ? own : decimalMarksIn(others?.().filter((cell) => !/\..*\./.test(cell)) ?? []);
    if (usual !== undefined) return (cell) => (rare === undefined || cell.includes(usual) ? usual : null);
    const hasWholes = cells.some((cell) => WHOLE.test(cell));
    return (cell) => {
      if (cell.includes(',')) return delimiter === ';' && !hasWholes ? ',' : null;
      // A program that writes 2 without decimals would not write 2.5 as 2.500, so such a cell stays ambiguous.
      return hasWholes && (delimiter === ';' || /\.\d\d0/.test(cell)) ? null : '.';
    };
  };
  return (cell, line) => {
    if (!cell.includes(',') && !/\.\d{3}(?!\d)/.test(cell)) return cell;
    const [only, other] = marksOf(cell);
    if (only === undefined) return cell;
    const mark = other === undefined ? only : (decided ??= decide())(cell);
    if (mark !== null) return withMark(cell, mark);
    const [small, large] = [
      Number.parseFloat(withDecimalPoint(cell)),
      Number.parseFloat(cell.replace(/[.,]/, '')),
    ];
    throw new LabError(
      'bad-file',
      `${line === undefined ? 'The file' : `Line ${line}`} has "${cell}", which could be ${small} or ${large}. Write one of the two, and save numbers without a thousands separator.`,
    );
  };
}

/** Returns the decimal separators used by the unambiguous cells, most frequent first. */
function decimalMarksIn(cells: readonly string[]): readonly Mark[] {
  const counts = { '.': 0, ',': 0 };
  for (const cell of cells) {
    const [only, other] = marksOf(cell);
    if (only !== undefined && other === undefined) counts[only] += 1;
  }
  return MARKS.filter((mark) => counts[mark] > 0).sort((a, b) => counts[b] - counts[a]);
}
