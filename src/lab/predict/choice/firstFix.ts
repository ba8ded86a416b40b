import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import type { AdviceGoal } from '../../../shared/predict/adviceRequest';
import { timeoutsOf, type Timeouts } from '../../../shared/predict/timeouts';
import type { CauseName } from '../../../shared/predict/causes';
import type { ClusterDescription } from '../../../shared/predict/description';
import type { FirstFix } from '../../../shared/predict/firstFix';
import { unstatedTraits, type WithoutTraits } from '../../../shared/predict/unstatedTraits';
import { STOPGAP_FACTOR } from '../../../shared/results/rangeRule';
import { modelOf } from '../clusterModel';
import { ROUGH } from '../failovers/sampleSize';
import { causesOf } from '../removedInputs';
import { StabilityRule } from './stabilityRule';
import { withWidth } from './widths';

/** This file finds the inputs to fix where a range is the wrong remedy. */

/** A minimum timeout up to this is no stopgap, however short the current one is. */
const LONGEST_USUAL_MS = 3000;

/** Returns the inputs without which the minimum could be far shorter, if it is a stopgap; otherwise null. */
export function fixForStopgap(
  { cluster, goal }: Pick<StabilityRule, 'cluster' | 'goal'>,
  recommended: Timeouts,
  withoutTraits: WithoutTraits | null,
): FirstFix | null {
  const longestMs = Math.max(LONGEST_USUAL_MS, STOPGAP_FACTOR * timeoutsOf(cluster).minMs);
  if (recommended.minMs <= longestMs) return null;
  const causes = causesOf(cluster, (varied) => stableFromMs(varied, goal));
  return fixOf(
    causes,
    withoutTraits !== null && withoutTraits.minMs <= longestMs ? withoutTraits.traits : [],
  );
}

/** Returns the inputs without which most crashes would cost no extra term, for a cluster in which no range elects. */
export function fixForNoRange({ cluster, current }: StabilityRule): FirstFix | null {
  const timeouts = { ...current, heartbeatMs: Math.min(current.heartbeatMs, current.minMs) };
  const widest = { ...timeouts, minMs: MAX_TIMEOUT_MS / 2, maxMs: MAX_TIMEOUT_MS };
  const lostShare = (varied: ClusterDescription): number => {
    const { lostTermRate, capped, crashes } = modelOf(varied).crashesAt(widest, ROUGH);
    return Math.max(lostTermRate.value ?? 0, capped / crashes);
  };
  return fixOf(causesOf(cluster, lostShare, ['network', 'disk']), []);
}

function stableFromMs(cluster: ClusterDescription, goal: AdviceGoal): number {
  const rule = new StabilityRule(cluster, goal, unstatedTraits(cluster));
  const first = rule
    .timings()
    .find((timing) => rule.holds(withWidth(timing, Math.min(timing.minMs, MAX_TIMEOUT_MS - timing.minMs))));
  return first?.minMs ?? MAX_TIMEOUT_MS;
}

function fixOf([first, ...others]: readonly CauseName[], traits: FirstFix['traits']): FirstFix | null {
  return first === undefined ? null : { causes: [first, ...others], traits };
}
