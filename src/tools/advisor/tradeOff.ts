import type { Instability } from '../../shared/predict/failureCase';
import type { JudgedSetting } from '../../shared/predict/systemAdvice';
import type { TradeOff, TradePoint } from '../../shared/predict/tradeOff';
import { SHORTEST_USUAL_TIMEOUT_MS } from '../../shared/systems/elections';
import { addsPreVote } from '../../shared/systems/system';
import { stepsAlong, unstablePart } from '../../lab/predict/choice/tradeOffLine';
import { isUnproven } from './bestSetting';
import { candidatesFor, DEFAULT_SHAPE, isInReach, scaledSetting, timeoutOf } from './candidates';
import type { Finding } from './warnings';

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
  const { timeoutsMs, stepMs } = stepsAlong([current.timeoutMs, baseMs], STEPS, alsoMs);
  const line = new Map<number, TradePoint>();
  for (const ms of timeoutsMs) {
    const point = scaled(ms / baseMs);
    // Rounding to ticks can put a setting of other proportions right beside the marked one, and so kink the line.
    if (point === null || (ms !== baseMs && Math.abs(point.timeoutMs - baseMs) < stepMs / 4)) continue;
    line.set(point.timeoutMs, point);
    if (point.outlook.p99DowntimeMs === null) break;
  }
  return [...line.values()].sort((a, b) => a.timeoutMs - b.timeoutMs);
}
