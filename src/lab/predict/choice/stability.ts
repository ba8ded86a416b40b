import { hasNodeTimeouts, shortestRange } from '../../../shared/cluster/nodeTimeouts';
import type { Experiment } from '../../../shared/experiment/experiment';
import { MAX_LOSS } from '../../../shared/delays/measured';
import { DEFAULT_GOAL } from '../../../shared/predict/adviceRequest';
import { timeoutsOf, type MinAndHeartbeat } from '../../../shared/predict/timeouts';
import { describeExperiment, type ClusterDescription } from '../../../shared/predict/description';
import type { Instability } from '../../../shared/predict/failureCase';
import { USUAL_GOALS } from '../../../shared/predict/goals';
import type { Stability } from '../../../shared/predict/stability';
import { traitsNamedBy, unstatedTraits } from '../../../shared/predict/unstatedTraits';
import { SHORTEST_USUAL_TIMEOUT_MS, type ElectionRules } from '../../../shared/systems/elections';
import { stabilityRules } from '../electionRules';
import { spuriousRate } from '../expectedSpurious';
import { isFragile } from './fragility';
import { survivesPauseMs } from '../spurious/stallModel';
import { isSameMinAndHeartbeat } from '../../../shared/predict/sameSetting';
import { modelOf } from '../clusterModel';
import { usualDemands } from '../spurious/demands';
import { StabilityRule, usualVoteMs } from './stabilityRule';
import { withWidth } from './widths';

/** Calculates a cluster's stability as the recommendation does, without the delays of this machine. */
export function stabilityOf(cluster: ClusterDescription, { spuriousPerDay } = USUAL_GOALS): Stability {
  const isBuiltIn = cluster.system === undefined;
  const rules = stabilityRules(cluster);
  const { minMs } = shortestRange(cluster);
  const isUsuallyStable = isCalmOnUsualDay(cluster, rules, spuriousPerDay) && minMs >= usualVoteMs(cluster);
  const instabilities = isUsuallyStable ? instabilitiesOf(cluster, rules, !isBuiltIn, spuriousPerDay) : [];
  const [hardship] = instabilities;
  const isUnproven = !isBuiltIn && minMs < SHORTEST_USUAL_TIMEOUT_MS;
  const known = { survivesPauseMs: survivesPauseMs(rules), isFragile: isBuiltIn && isFragile(cluster) };
  if (isUsuallyStable && hardship === undefined) return { ...known, risk: isUnproven ? 'unproven' : null };
  const hasRemedy = isBuiltIn && !hasNodeTimeouts(cluster) && cluster.loss <= MAX_LOSS;
  const remedy = hasRemedy ? remedyFor(cluster, spuriousPerDay) : undefined;
  return {
    ...known,
    risk: 'unstable',
    ...(hardship && { hardship }),
    ...(hardship?.traits && { traits: traitsNamedBy(instabilities) }),
    ...(remedy && { remedy }),
  };
}

/**
 * Returns the first failure case in which a cluster keeps no stable leader, unless its usual rate of spurious
 * elections tells that already.
 *
 * @param ofSystem the rules of another system; defaults to those of the built-in nodes
 */
export function firstInstability(
  cluster: ClusterDescription,
  ofSystem?: ElectionRules,
): Instability | undefined {
  const rules = ofSystem ?? stabilityRules(cluster);
  if (!isCalmOnUsualDay(cluster, rules)) return undefined;
  return instabilitiesOf(cluster, rules, ofSystem !== undefined)[0];
}

export function stabilityIn(experiment: Experiment): Stability {
  return stabilityOf(describeExperiment(experiment));
}

function instabilitiesOf(
  cluster: ClusterDescription,
  rules: ElectionRules,
  isSystem: boolean,
  limitPerDay = USUAL_GOALS.spuriousPerDay,
): Instability[] {
  const model = modelOf(cluster);
  const cases = isSystem ? model.systemFailureCases() : model.failureCases();
  return cases.instabilitiesOf(rules, { ...usualDemands(cluster), limitPerDay });
}

function isCalmOnUsualDay(
  cluster: ClusterDescription,
  rules: ElectionRules,
  limitPerDay = USUAL_GOALS.spuriousPerDay,
): boolean {
  return (spuriousRate(cluster, rules)?.perDay ?? Infinity) <= limitPerDay;
}

/** Returns the nearest other minimum and heartbeat that are stable at this width, or at the minimum if that is more. */
function remedyFor(cluster: ClusterDescription, spuriousPerDay: number): MinAndHeartbeat | undefined {
  const current = timeoutsOf(cluster);
  const rule = new StabilityRule(cluster, { ...DEFAULT_GOAL, spuriousPerDay }, unstatedTraits(cluster));
  const holds = (timing: MinAndHeartbeat): boolean =>
    rule.holds(withWidth(timing, Math.max(timing.minMs, current.maxMs - current.minMs)));
  return rule.timings().find((timing) => !isSameMinAndHeartbeat(timing, current) && holds(timing));
}
