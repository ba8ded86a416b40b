import { count, percentTick, plural, threeDigits } from '../basics/format';
import { MAX_TRIALS } from '../experiment/fields';
import type { Precision } from '../experiment/precision';
import type { RunSummary } from './runStatistics';
import { countsOf, halfWidthOf, isTooUncertain, trialsForPrecision, wantedHalfWidth } from './stopRule';

/** Returns a message on how far a run fell short of the requested precision and what to do, or null if it did not. */
export function missedPrecisionInWords(precision: Precision | null, summary: RunSummary): string | null {
  if (precision === null || summary.trials === 0) return null;
  const isRate = 'halfWidth' in precision;
  const counted = countsOf(summary);
  const reached = halfWidthOf(precision, counted);
  if (reached <= wantedHalfWidth(precision)) return null;

  const inWords = (halfWidth: number) =>
    `± ${isRate ? percentTick(halfWidth) : `${threeDigits(halfWidth)} ms`}`;
  const subject = isRate ? 'the split-vote rate' : `downtime ${precision.downtime}`;
  const missed = `The precision of ${inWords(wantedHalfWidth(precision))} was not reached: after ${plural(summary.trials, 'trial')}`;
  if (reached === Infinity) {
    const cap = summary.capped > 0 ? ', or raise the trial cap' : '';
    return `${missed}, the interval of ${subject} is still unbounded. Allow more trials${cap}.`;
  }
  if (isTooUncertain(precision, counted)) {
    return `${missed}, ${subject} is known to ${inWords(reached)}. Too many outcomes are unknown for more trials to help.`;
  }
  const needed = trialsForPrecision(precision, counted);
  const remedy =
    needed > MAX_TRIALS
      ? `Ask for less precision: this one needs more than ${count(MAX_TRIALS)} trials.`
      : `Allow about ${count(needed)} trials, or ask for less precision.`;
  return `${missed}, ${subject} is known to ${inWords(reached)}. ${remedy}`;
}
