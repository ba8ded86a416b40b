import { LabError } from '../basics/errors';
import { count, duration } from '../basics/format';

/** This file checks the delays that a reader found against the count and the maximum that their file states. */

export interface Totals {
  readonly count: number;
  readonly maxMs: number;
}

/** Covers the three significant digits in which ping and ioping print their figures. */
const ROUNDING = 0.01;

export function totalsOf(valuesMs: readonly number[]): Totals {
  return { count: valuesMs.length, maxMs: valuesMs.reduce((a, b) => Math.max(a, b), 0) };
}

/** Returns the least value that a figure such as `2.50` may have been rounded from. */
export function leastRoundedTo(written: string): number {
  const [, decimals = ''] = written.split(/[.,]/);
  return Number(written.replace(',', '.')) - 0.5 * 10 ** -decimals.length;
}

/**
 * Refuses a file that states more delays than were read, or a longer one.
 *
 * @param source where the file states its totals, such as "The summary of ping"
 * @param noun the delays, in the plural
 * @throws LabError `bad-file`
 */
export function checkReadWhole(source: string, noun: string, stated: Partial<Totals>, read: Totals): void {
  const { count: statedCount = 0, maxMs = 0 } = stated;
  const refusal = (problem: string): LabError =>
    new LabError(
      'bad-file',
      `${source} ${problem}. The slow ones may be missing: provide all lines, unchanged.`,
    );
  if (statedCount > read.count)
    throw refusal(`counts ${count(statedCount)} ${noun}, but only ${count(read.count)} could be read`);
  if (maxMs > (1 + ROUNDING) * read.maxMs)
    throw refusal(
      `has a maximum of ${duration(maxMs)}, but the ${noun} that could be read reach only ${duration(read.maxMs)}`,
    );
}
