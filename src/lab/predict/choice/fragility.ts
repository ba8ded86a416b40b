import { hasNodeTimeouts, shortestRange } from '../../../shared/cluster/nodeTimeouts';
import { splitFormula } from '../../../shared/cluster/splitProbability';
import { runningNodes } from '../../../shared/delays/places';
import { majorityOf } from '../../../shared/basics/ids';
import { MAX_LOSS } from '../../../shared/delays/measured';
import { timeoutsOf, withTimeouts, type MinAndHeartbeat } from '../../../shared/predict/timeouts';
import { withoutLoad, type ClusterDescription } from '../../../shared/predict/description';
import { FRAGILE_SPLITS, isNarrow, onBadDay } from '../../../shared/results/rangeRule';
import { sampleOf } from '../clusterModel';
import type { Crashes } from '../failovers/crashes';
import {
  BAD_DAY_SAMPLE,
  BEYOND_CHANCE,
  stagesUpTo,
  USUAL_SAMPLE,
  type SampleSize,
} from '../failovers/sampleSize';
import { shownBadDay } from '../shownFigures';

/** This file decides which ranges are fragile, for predictions, measured ranges and the shading on Live. */

/** A formula's rate of this multiple of `FRAGILE_SPLITS` needs no simulation. That spares most narrow ranges one. */
const CERTAIN = 4;
/** Halvings in the search for the narrowest range that is not fragile. They find its width to within 2%. */
const HALVINGS = 8;

/**
 * Whether a range is narrower than its minimum, or with ranges per node than the lowest minimum, and also splits more
 * than `FRAGILE_SPLITS` of elections on a bad day.
 */
export function isFragile(cluster: ClusterDescription): boolean {
  const { minMs } = shortestRange(cluster);
  if (!isNarrow(minMs, cluster.electionTimeoutMaxMs - cluster.electionTimeoutMinMs)) return false;
  const canElect = runningNodes(cluster, 0).length > majorityOf(cluster.nodes);
  const isModelled = canElect && cluster.heartbeatMs <= minMs && cluster.loss <= MAX_LOSS;
  return !isModelled || failsOnBadDay(cluster);
}

/**
 * Whether a range that `isFragile` passes did so by more than luck. A search for a goal ends at the limit, and so would
 * favour the ranges with a lucky sample. The bad day with the stated load counts too, because that is shown.
 */
export function isSurelyNotFragile(cluster: ClusterDescription): boolean {
  const { minMs, maxMs } = timeoutsOf(cluster);
  if (!isNarrow(minMs, maxMs - minMs)) return true;
  const slower = shownBadDay(cluster);
  const idle = sampleOf(withoutLoad(slower));
  const isWithin = (crashes: Crashes): boolean => crashes.split <= FRAGILE_SPLITS * crashes.crashes;
  return (
    isWithin(sampleOf(slower).take(BAD_DAY_SAMPLE)) &&
    (idle.take(BAD_DAY_SAMPLE).splitVotes.high < FRAGILE_SPLITS || isWithin(idle.take(USUAL_SAMPLE)))
  );
}

/** Returns the width below which ranges with this minimum and heartbeat are fragile, ms. It is at most the minimum. */
export function fragileWidthMs(timing: MinAndHeartbeat, cluster: ClusterDescription): number {
  const { minMs, heartbeatMs } = timing;
  const fails = (widthMs: number): boolean =>
    failsOnBadDay(withTimeouts(cluster, { minMs, maxMs: minMs + widthMs, heartbeatMs }));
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

function failsOnBadDay(usual: ClusterDescription): boolean {
  const cluster = withoutLoad(onBadDay(usual));
  // The formula is for equal nodes and links.
  const areEqual = !hasNodeTimeouts(cluster) && !cluster.places;
  if (areEqual && (splitFormula(cluster) ?? 0) > CERTAIN * FRAGILE_SPLITS) return true;
  const sample = sampleOf(cluster);
  const isClear = (size: SampleSize): boolean => {
    const { split, crashes } = sample.take(size);
    const expected = FRAGILE_SPLITS * crashes;
    return Math.abs(split - expected) > BEYOND_CHANCE * Math.sqrt(expected);
  };
  const found = sample.take(stagesUpTo(BAD_DAY_SAMPLE).find(isClear) ?? BAD_DAY_SAMPLE);
  return found.p99Ms() === Infinity || found.split > FRAGILE_SPLITS * found.crashes;
}
