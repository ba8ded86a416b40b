import type { Value } from '../../../shared/blocks/blocks';
import { FIGURE_16_ENOUGH_TRIALS, type Figure16Progress } from '../../../shared/reference/reference';
import { lineName } from '../../../shared/reference/figure16';
import { count, plural, timeLeft } from '../../basics/format';

/**
 * Combines the verdicts on the lines of a published figure into one verdict on whether it was reproduced.
 *
 * @param lines verdict per line, or null for a line that has no result yet
 * @param trials number of trials requested per line
 */
export function overall(lines: readonly (Value | null)[], trials: number): Value {
  const judged = lines.filter((line) => line !== null);
  if (judged.length < lines.length)
    return { tone: 'soft', text: `${judged.length} of ${plural(lines.length, 'line')}` };
  const outside = judged.filter(({ tone }) => tone === 'warn').length;
  const few = trials < FIGURE_16_ENOUGH_TRIALS ? `, but with only ${trials} trials per line` : '';
  return outside === 0
    ? { tone: 'good', text: `Reproduced: every judged line within tolerance${few}` }
    : { tone: 'warn', text: `Not reproduced: ${plural(outside, 'line')} out of tolerance${few}` };
}

/** Formats Figure 16 progress, e.g. "150–155 ms, 340 of 1000; 12 contaminated; 18 min left". */
export function progressInWords(progress: Figure16Progress): string {
  const { line, done, total, contaminated, remainingMs } = progress;
  const left = timeLeft(remainingMs);
  return [
    `${lineName(line)}, ${count(done)} of ${count(total)}`,
    `${count(contaminated)} contaminated`,
    ...(left === '' ? [] : [`${left} left`]),
  ].join('; ');
}
