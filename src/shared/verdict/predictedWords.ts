import { asSentence, duration, rangeInWords } from '../basics/format';
import { valueOf, type RangeAdvice, type Recommendation } from '../predict/advice';
import type { Timeouts } from '../predict/timeouts';
import { leaderInWords, settingInWords } from '../predict/adviceFigures';
import { JITTER } from '../predict/caveatWords';
import type { FailureCase } from '../predict/failureCase';
import { firstFixInWords } from '../predict/firstFix';
import type { Goals } from '../predict/goals';
import { isSameRange, isSameSetting } from '../predict/sameSetting';
import type { VerdictWords } from './verdictWords';

/** This file words the verdict that stands until measurements give one. */

const ASSUMED: Readonly<Record<FailureCase['kind'], string>> = {
  'lost-site': `That allows for ${JITTER}.`,
  'node-down': `That allows for ${JITTER}.`,
  'bad-day': 'A bad day has twice the latency.',
  'usual-day': '',
};

/** Words a recommendation. The downtime goal comes first, unless something else is the reason for the advice. */
export function predictedVerdictInWords(
  advice: Recommendation,
  { p99DowntimeMs: limitMs }: Goals,
): VerdictWords {
  const { current, recommended, firstFix, reachableGoalMs, tradeParts } = advice;
  const { forGoal, survivesPauseMs } = recommended.outlook;
  const usual = withoutGoal(advice);
  if (limitMs === null || forGoal === undefined || firstFix !== null) return usual;
  const p99 = `a p99 of ${duration(forGoal.p99Ms)} ${leaderInWords(forGoal)}`;
  if (reachableGoalMs !== undefined)
    return {
      headline: 'No range meets your goal',
      why: `The nearest is ${settingInWords(recommended)}, with ${p99} (predicted).`,
    };
  if (!recommended.feasible) return usual;
  const isForGoal = (valueOf(current.outlook, 'p99DowntimeMs') ?? Infinity) > limitMs;
  const why =
    isForGoal || (isSameSetting(recommended, current) && tradeParts.proviso === '')
      ? `Meets your goal with ${p99} (predicted), if the leader never pauses for more than ${duration(survivesPauseMs)}.`
      : `${usual.why} That meets your goal.`;
  return { ...usual, why };
}

function withoutGoal({
  current,
  recommended,
  firstFix,
  tradeParts: { lead, effect },
}: RangeAdvice): VerdictWords {
  const changes = !isSameSetting(recommended, current);
  if (firstFix !== null) {
    // The line on the unstated traits has a button that states them.
    const headline = firstFixInWords({ ...firstFix, traits: [] });
    return {
      headline,
      why: asSentence(changes ? `as a stopgap, ${lead} ${effect} (predicted)` : `${lead}: ${effect}`),
    };
  }
  return changes
    ? { headline: `Recommended: ${lead}`, why: asSentence(`${effect} (predicted)`) }
    : { headline: lead, why: asSentence(effect) };
}

/** Returns a sentence on the limits of a recommendation, or ''. */
export function provisoOf({ hardship, tradeParts }: RangeAdvice): string {
  if (hardship !== null) return ASSUMED[hardship.kind];
  return tradeParts.isPlainKeep ? '' : tradeParts.proviso;
}

/** Words the verdict on a measured range that beats the prediction for the recommended one. */
export function overrulingInWords(measured: Timeouts, recommended: Timeouts): VerdictWords {
  const inWords = isSameRange(measured, recommended) ? settingInWords : rangeInWords;
  return {
    headline: `${inWords(measured)} is best so far`,
    why: `It measured better than the prediction for ${inWords(recommended)}.`,
  };
}
