import { setImmediate as nextTurn } from 'node:timers/promises';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import type { AdvicePoint } from '../../../shared/predict/advice';
import { withTimeouts, type Timeouts } from '../../../shared/predict/timeouts';
import { settingInWords } from '../../../shared/predict/adviceFigures';
import type { RangeQuestion } from '../../../shared/predict/adviceInputs';
import { isSameSetting } from '../../../shared/predict/sameSetting';
import type { TradeOff, TradePoint } from '../../../shared/predict/tradeOff';
import { sampleOf } from '../clusterModel';
import { MEDIUM, USUAL_SAMPLE, type SampleSize } from '../failovers/sampleSize';
import { goalDowntime, withShownFigures } from '../shownFigures';
import { pointAt } from './rangeSearch';
import { chooseRange, ruleFor } from './recommendRange';
import { stepsAlong, unstablePart } from './tradeOffLine';

/** The highest number of equal steps along a line. */
const STEPS = 12;

function scaled({ minMs, maxMs, heartbeatMs }: Timeouts, toMinMs: number): Timeouts {
  const times = (ms: number): number => Number(((toMinMs / minMs) * ms).toPrecision(3));
  return { minMs: toMinMs, maxMs: times(maxMs), heartbeatMs: times(heartbeatMs) };
}

/**
 * Predicts the current and the recommended range at other minimums. The thread answers its other calls between two points.
 *
 * @throws LabError as `chooseRange` does
 */
export async function rangeTradeOff(question: RangeQuestion): Promise<TradeOff> {
  const { cluster } = question;
  const { preVote, checkQuorum } = cluster;
  const rule = ruleFor(question);
  const chosen = chooseRange(question);

  /** With a downtime goal, every point has the figure that decides it, or the line would mix idle and busy leaders. */
  function pointOf(point: AdvicePoint, size: SampleSize): TradePoint {
    const hasGoal = rule.goal.p99DowntimeMs < Infinity && point.heartbeatMs <= point.minMs;
    const forGoal = hasGoal && goalDowntime(withTimeouts(cluster, point), size);
    const outlook = { ...point.outlook, ...(forGoal && { forGoal }) };
    return { ...point, outlook, preVote, checkQuorum, timeoutMs: point.minMs, words: settingInWords(point) };
  }

  /** Adds the client load, which the figures of a marked range include. */
  function between(timeouts: Timeouts): TradePoint {
    const idle = pointAt(rule, timeouts, MEDIUM);
    if (idle.outlook.p99DowntimeMs === null) return pointOf(idle, MEDIUM);
    const p99Ms = sampleOf(withTimeouts(cluster, timeouts)).take(MEDIUM).p99Ms();
    const outlook = { ...idle.outlook, p99DowntimeMs: p99Ms < Infinity ? p99Ms : null };
    return pointOf({ ...idle, outlook }, MEDIUM);
  }

  const marked = (point: AdvicePoint): TradePoint =>
    pointOf(withShownFigures(point, cluster, USUAL_SAMPLE), USUAL_SAMPLE);
  const current = marked(chosen.current);
  const advised = isSameSetting(chosen.recommended, current) ? null : marked(chosen.recommended);

  async function lineThrough(own: TradePoint): Promise<TradePoint[]> {
    const line: TradePoint[] = [];
    for (const minMs of stepsAlong([current.minMs, chosen.recommended.minMs], STEPS).timeoutsMs) {
      const timeouts = scaled(own, minMs);
      if (minMs < 1 || timeouts.maxMs > MAX_TIMEOUT_MS) continue;
      await nextTurn();
      const point = minMs === own.minMs ? own : between(timeouts);
      line.unshift(point);
      // Shorter timeouts are slow to simulate, and no better.
      if (point.outlook.p99DowntimeMs === null && minMs <= own.minMs) break;
    }
    return line;
  }

  const line = await lineThrough(advised ?? current);
  const isOnLine = advised === null || isSameSetting(scaled(advised, current.minMs), current);
  const firstCalm = line.findIndex(({ outlook }) => outlook.spurious.perDay <= rule.goal.spuriousPerDay);
  const onUsualDay = firstCalm === 0 ? undefined : line.at(firstCalm);
  return {
    current,
    advised,
    isCurrentAssumed: false,
    line,
    currentLine: isOnLine ? [] : await lineThrough(current),
    unstable:
      unstablePart(line, rule.goal, (point) => rule.instabilitiesOf(point)) ??
      (onUsualDay && { hardship: { kind: 'usual-day' }, untilMs: onUsualDay.timeoutMs }),
    addsPreVote: false,
    unprovenBelowMs: 0,
  };
}
