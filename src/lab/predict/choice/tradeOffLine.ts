import { multiplesOf, niceStep } from '../../../shared/basics/histogram';
import type { AdviceGoal } from '../../../shared/predict/adviceRequest';
import type { Instability } from '../../../shared/predict/failureCase';
import type { TradeOff, TradePoint } from '../../../shared/predict/tradeOff';

/** This file lays out the lines of a trade-off, for the built-in nodes and for other systems. */

/** A line extends to this multiple of the longest timeout that it must cover. */
const REACH = 2;

/**
 * Returns the timeouts of a line, the longest first: the marked ones, and round ones in equal steps.
 *
 * @param steps the highest number of steps
 * @param alsoMs a further timeout that the line must cover
 */
export function stepsAlong(markedMs: readonly number[], steps: number, alsoMs = 0) {
  const endMs = REACH * Math.max(...markedMs, alsoMs);
  const stepMs = niceStep(endMs / steps);
  const all = new Set([stepMs / 2, ...markedMs, ...multiplesOf(stepMs, stepMs, endMs)]);
  return { timeoutsMs: [...all].sort((a, b) => b - a), stepMs };
}

/** Returns the part of a line that lies below the goal for spurious elections, but is unstable in a failure case. */
export function unstablePart(
  line: readonly TradePoint[],
  goal: AdviceGoal,
  instabilitiesOf: (point: TradePoint) => readonly Instability[],
): TradeOff['unstable'] {
  const calm = line.filter(({ outlook }) => outlook.spurious.perDay <= goal.spuriousPerDay);
  const at = calm.findLastIndex((point) => instabilitiesOf(point).length > 0);
  const last = calm[at];
  const [hardship] = last === undefined ? [] : instabilitiesOf(last);
  return last && hardship && { hardship, untilMs: (calm[at + 1] ?? last).timeoutMs };
}
