import { hasNodeTimeouts, shortestRange } from '../../shared/cluster/nodeTimeouts';
import { splitProbability } from '../../shared/cluster/splitProbability';
import { medianOf } from '../../shared/delays/delayTail';
import { linkDelays, runningNodes } from '../../shared/delays/places';
import { majorityOf } from '../../shared/basics/ids';
import { MAX_LOSS, type Timeouts } from '../../shared/predict/advice';
import type { RangeEnvironment } from '../../shared/predict/adviceInputs';
import { FRAGILE_SPLITS, isNarrow, onBadDay } from '../../shared/results/rangeRule';
import { failoverEnvironment, rulesIn, timingIn } from './predictedCrashes';
import { RangeSample, STAGES } from './rangeSample';

/** This file decides which ranges are fragile, for predictions, measured ranges and the shading on Live. */

/** A formula's rate of this multiple of `FRAGILE_SPLITS` needs no simulation. That spares most narrow ranges one. */
const CERTAIN = 4;
/** Halvings in the search for the narrowest range that is not fragile. They find its width to within 2%. */
const HALVINGS = 8;

/**
 * Whether a range is narrower than its minimum, or with ranges per node than the lowest minimum, and also splits more
 * than `FRAGILE_SPLITS` of elections on a bad day.
 */
export function isFragile(timeouts: Timeouts, environment: RangeEnvironment): boolean {
  const { minMs } = shortestRange(timingIn(timeouts, environment));
  if (!isNarrow(minMs, timeouts.maxMs - timeouts.minMs)) return false;
  const canElect = runningNodes(environment, 0).length > majorityOf(environment.nodes);
  const isModelled = canElect && timeouts.heartbeatMs <= minMs && environment.loss <= MAX_LOSS;
  return !isModelled || failsOnBadDay(timeouts, environment);
}

/** Returns the width below which ranges with this minimum and heartbeat are fragile, ms. It is at most the minimum. */
export function fragileWidthMs(pace: Omit<Timeouts, 'maxMs'>, environment: RangeEnvironment): number {
  const { minMs, heartbeatMs } = pace;
  const fails = (widthMs: number): boolean =>
    failsOnBadDay({ minMs, maxMs: minMs + widthMs, heartbeatMs }, environment);
  if (heartbeatMs > minMs || fails(minMs)) return minMs;
  let [fragileMs, sturdyMs] = [minMs / 100, minMs];
  for (let step = 0; step < HALVINGS; step++) {
    const widthMs = Number(Math.sqrt(fragileMs * sturdyMs).toPrecision(2));
    if (widthMs <= fragileMs || widthMs >= sturdyMs) break;
    if (fails(widthMs)) fragileMs = widthMs;
    else sturdyMs = widthMs;
  }
  return sturdyMs;
}

function failsOnBadDay(timeouts: Timeouts, usual: RangeEnvironment): boolean {
  const environment = { ...usual, ...onBadDay(usual), clientLoadPerSecond: 0 };
  const byFormula = splitProbability({
    servers: environment.nodes,
    alive: runningNodes(environment, 0).length - 1,
    latencyMs: medianOf(linkDelays(environment)[0]) + medianOf(environment.persist),
    widthMs: timeouts.maxMs - timeouts.minMs,
  });
  if (!hasNodeTimeouts(environment) && (byFormula ?? 0) > CERTAIN * FRAGILE_SPLITS) return true;
  const sample = new RangeSample(rulesIn(timeouts, environment), failoverEnvironment(environment));
  const isClear = (size: number): boolean => {
    const { low, high } = sample.estimate(size).splitVotes;
    return low > FRAGILE_SPLITS || high < FRAGILE_SPLITS;
  };
  const { p99Ms, splitVotes } = sample.estimate(STAGES.find(isClear) ?? Math.max(...STAGES));
  return p99Ms === Infinity || splitVotes.successes > FRAGILE_SPLITS * splitVotes.n;
}
