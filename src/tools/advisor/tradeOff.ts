import { multiplesOf, niceStep } from '../../shared/basics/histogram';
import { MAX_TIMEOUT_MS } from '../../shared/cluster/settings';
import { type Advice, type AdviceGoal, type AdvicePoint } from '../../shared/predict/advice';
import { adviceQuestion } from '../../shared/predict/adviceEnvironment';
import { settingInWords } from '../../shared/predict/adviceFigures';
import { sourceOf } from '../../shared/predict/evidence';
import type { Instability } from '../../shared/predict/failureCase';
import { isSameSetting } from '../../shared/predict/sameSetting';
import type { JudgedSetting } from '../../shared/predict/systemAdvice';
import type { TradeOff, TradePoint } from '../../shared/predict/tradeOff';
import { SHORTEST_USUAL_TIMEOUT_MS } from '../../shared/systems/elections';
import { addsPreVote } from '../../shared/systems/system';
import { ruleFor } from '../../lab/predict/choice/recommendRange';
import { isUnproven } from './bestSetting';
import { candidatesFor, DEFAULT_SHAPE, isInReach, scaledSetting, timeoutOf } from './candidates';
import type { Finding } from './warnings';
import { pointAt } from '../../lab/predict/choice/rangeSearch';
import { USUAL_SAMPLE } from '../../lab/predict/failovers/sampleSize';

/** The line extends to this multiple of the longest timeout that it must cover. */
const REACH = 2;
/** The highest number of equal steps along the line. */
const STEPS = 20;

export function systemTradeOff({ system, judge, present, isAssumed, advised }: Finding): TradeOff {
  const pointOf = ({ setting, point }: JudgedSetting): TradePoint => ({
    ...point,
    preVote: setting.timing.preVote,
    checkQuorum: setting.timing.checkQuorum,
    timeoutMs: timeoutOf(setting),
    words: setting.inShort,
  });
  const changes = advised.point.feasible && advised.setting.text !== present.setting.text;
  const { setting } = changes ? advised : present;
  const marked = { current: pointOf(present), advised: changes ? pointOf(advised) : null };
  const scaled = (factor: number): TradePoint | null => {
    const other = scaledSetting(system, setting, factor);
    return isInReach(other, present.setting) ? pointOf(judge.sketch(other)) : null;
  };
  // If the goals conflict, the line continues to the first stable timeout, which shows what the conflict is.
  const stable = candidatesFor(system, present.setting, DEFAULT_SHAPE).find(
    (other) => timeoutOf(other) >= timeoutOf(setting) && judge.isStable(other),
  );
  const provenMs = isUnproven(present.setting, judge) ? Infinity : timeoutOf(present.setting);
  const line = system.needs === null ? [] : lineAround(marked, scaled, stable && timeoutOf(stable));
  const instabilitiesOf = ({ timeoutMs }: TradePoint): Instability[] =>
    judge.instabilitiesOf(scaledSetting(system, setting, timeoutMs / timeoutOf(setting)));
  return {
    ...marked,
    isCurrentAssumed: isAssumed,
    line,
    unstable: unstablePart(line, judge.goal, instabilitiesOf),
    addsPreVote: addsPreVote(scaledSetting(system, setting, 1), present.setting),
    unprovenBelowMs: Math.min(SHORTEST_USUAL_TIMEOUT_MS, timeoutOf(system.installed), provenMs),
  };
}

export function rangeTradeOff({ request, current, recommended }: Advice): TradeOff {
  const question = adviceQuestion(request);
  const { cluster } = question;
  const rule = ruleFor(question);
  const pointOf = (point: AdvicePoint): TradePoint => ({
    ...point,
    preVote: cluster.preVote,
    checkQuorum: cluster.checkQuorum,
    timeoutMs: point.minMs,
    words: settingInWords(point),
  });
  const changes = !isSameSetting(recommended, current);
  const marked = { current: pointOf(current), advised: changes ? pointOf(recommended) : null };
  const scaled = (factor: number): TradePoint | null => {
    if (factor === 1) return pointOf(recommended);
    const times = (ms: number): number => Number((factor * ms).toPrecision(3));
    const { minMs, maxMs, heartbeatMs } = recommended;
    const timeouts = { minMs: times(minMs), maxMs: times(maxMs), heartbeatMs: times(heartbeatMs) };
    return timeouts.minMs < 1 || timeouts.maxMs > MAX_TIMEOUT_MS
      ? null
      : pointOf(pointAt(rule, timeouts, USUAL_SAMPLE));
  };
  const isCurrentAssumed = sourceOf(request.evidence, 'range') === 'assumed';
  const line = lineAround(marked, scaled);
  return {
    ...marked,
    isCurrentAssumed,
    line,
    unstable: unstablePart(line, request.goal, (point) => rule.instabilitiesOf(point)),
    addsPreVote: false,
    unprovenBelowMs: 0,
  };
}

/** Returns the part of a line that lies below the goal for spurious elections, but is unstable in a failure case. */
function unstablePart(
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

/**
 * Evaluates round timeouts from the longest down. Stops at the first that elects no leader, because shorter ones are
 * slow to simulate and no better.
 *
 * @param scaled returns the advised setting, or else the current one, times a factor; null if that is no valid setting
 * @param alsoMs a further timeout that the line must cover
 */
function lineAround(
  { current, advised }: Pick<TradeOff, 'current' | 'advised'>,
  scaled: (factor: number) => TradePoint | null,
  alsoMs = 0,
): TradePoint[] {
  const baseMs = (advised ?? current).timeoutMs;
  const endMs = REACH * Math.max(current.timeoutMs, baseMs, alsoMs);
  const stepMs = niceStep(endMs / STEPS);
  const timeoutsMs = new Set([stepMs / 2, current.timeoutMs, baseMs, ...multiplesOf(stepMs, stepMs, endMs)]);
  const line = new Map<number, TradePoint>();
  for (const ms of [...timeoutsMs].sort((a, b) => b - a)) {
    const point = scaled(ms / baseMs);
    // Rounding to ticks can put a setting of other proportions right beside the marked one, and so kink the line.
    if (point === null || (ms !== baseMs && Math.abs(point.timeoutMs - baseMs) < stepMs / 4)) continue;
    line.set(point.timeoutMs, point);
    if (point.outlook.p99DowntimeMs === null) break;
  }
  return [...line.values()].sort((a, b) => a.timeoutMs - b.timeoutMs);
}
