import type { Value } from '../../../shared/blocks/blocks';
import { capitalised, duration, rangeInWords } from '../../../shared/basics/format';
import { REFERENCE_VERDICTS } from '../../../shared/blocks/referenceBlocks';
import { overallVerdict, type ReferenceVerdict } from '../../../shared/reference/verdict';
import { FIGURE_16_TRIALS, type Figure16Progress } from '../../../shared/reference/reference';
import { count, plural } from '../../basics/format';

/**
 * Combines the verdicts on the lines of a published figure into one verdict on whether it was reproduced.
 *
 * @param lines result per line, or null for a line that has no result yet
 * @param trials number of trials requested per line
 */
export function overall(
  lines: readonly ({ readonly verdict: ReferenceVerdict | null } | null)[],
  trials: number,
): Value {
  const verdicts = lines.flatMap((line) => (line === null ? [] : [line.verdict]));
  const verdict = overallVerdict(verdicts);
  if (verdict === null || verdicts.length < lines.length)
    return { tone: 'soft', text: `${verdicts.length} of ${plural(lines.length, 'line')}` };
  const shown = REFERENCE_VERDICTS[verdict];
  const which =
    verdict === 'reproduced'
      ? 'every judged line'
      : plural(verdicts.filter((other) => other === verdict).length, 'line');
  const few = trials < FIGURE_16_TRIALS ? `, with only ${trials} trials per line` : '';
  return { ...shown, text: `${capitalised(shown.text)} (${which}${few})` };
}

/** Formats Figure 16 progress, e.g. "150–155 ms, 340 of 1000; 12 contaminated; 18 min left". */
export function progressInWords(progress: Figure16Progress): string {
  const { line, done, total, contaminated, remainingMs } = progress;
  return [
    `${rangeInWords(line)}, ${count(done)} of ${count(total)}`,
    `${count(contaminated)} contaminated`,
    ...(remainingMs === null ? [] : [`${duration(remainingMs, 'coarse')} left`]),
  ].join('; ');
}
