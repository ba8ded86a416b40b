import { cached, LruCache } from '../../../shared/basics/cache';
import { hasNodeTimeouts, preferredNodes, shortestRange } from '../../../shared/cluster/nodeTimeouts';
import type { Experiment } from '../../../shared/experiment/experiment';
import {
  DEFAULT_GOAL,
  DEFAULT_TIMEOUTS,
  MAX_LOSS,
  timeoutsOf,
  withTimeouts,
  type MinAndHeartbeat,
} from '../../../shared/predict/advice';
import { describeExperiment, type ClusterDescription } from '../../../shared/predict/description';
import type { Instability } from '../../../shared/predict/failureCase';
import type { Stability } from '../../../shared/predict/stability';
import { traitsNamedBy } from '../../../shared/predict/unstatedTraits';
import { SHORTEST_USUAL_TIMEOUT_MS, type ElectionRules } from '../../../shared/systems/elections';
import { stabilityRules } from '../electionRules';
import { spuriousRate } from '../expectedSpurious';
import { isFragile } from './fragility';
import { FailureCases, systemFailureCases } from '../spurious/failureCases';
import { minimumsFrom, timingsToTry } from './timingsToTry';
import { usualVoteMs, withWidth } from './widths';
import { SpuriousRates } from '../spurious/spuriousModel';
import { survivesPauseMs } from '../spurious/stallModel';

/** Calculates a cluster's stability as the recommendation does, without the delays of this machine. */
export function stabilityOf(cluster: ClusterDescription): Stability {
  const isBuiltIn = cluster.system === undefined;
  const rules = stabilityRules(cluster);
  const failureCases = failureCasesOf(cluster, !isBuiltIn);
  const { minMs } = shortestRange(cluster);
  const isUsuallyStable = isCalmOnUsualDay(cluster, rules) && minMs >= usualVoteMs(cluster);
  const instabilities = isUsuallyStable ? failureCases.instabilitiesOf(rules) : [];
  const [hardship] = instabilities;
  const isUnproven = !isBuiltIn && minMs < SHORTEST_USUAL_TIMEOUT_MS;
  const known = { survivesPauseMs: survivesPauseMs(rules), isFragile: isBuiltIn && isFragile(cluster) };
  if (isUsuallyStable && hardship === undefined) return { ...known, risk: isUnproven ? 'unproven' : null };
  const hasRemedy = isBuiltIn && !hasNodeTimeouts(cluster) && cluster.loss <= MAX_LOSS;
  const remedy = hasRemedy ? remedyFor(cluster, failureCases) : undefined;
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
  return failureCasesOf(cluster, ofSystem !== undefined).instabilitiesOf(rules)[0];
}

export function stabilityIn(experiment: Experiment): Stability {
  return stabilityOf(describeExperiment(experiment));
}

/** A slider and a sweep try many ranges in the same few clusters. */
const kept = new LruCache<FailureCases>(16);

function failureCasesOf(cluster: ClusterDescription, isSystem: boolean): FailureCases {
  const environment = { ...withTimeouts(cluster, DEFAULT_TIMEOUTS), preferred: preferredNodes(cluster) };
  const key = JSON.stringify([environment, isSystem]);
  return cached(kept, key, () =>
    isSystem ? systemFailureCases(environment) : new FailureCases(environment),
  );
}

function isCalmOnUsualDay(cluster: ClusterDescription, rules: ElectionRules): boolean {
  return (spuriousRate(cluster, rules)?.perDay ?? Infinity) <= DEFAULT_GOAL.spuriousPerDay;
}

/** Returns the nearest other minimum and heartbeat that are stable at this width, or at the minimum if that is more. */
function remedyFor(cluster: ClusterDescription, failureCases: FailureCases): MinAndHeartbeat | undefined {
  const timeouts = timeoutsOf(cluster);
  const { minMs, maxMs, heartbeatMs } = timeouts;
  const usual = new SpuriousRates(cluster);
  const holds = (timing: MinAndHeartbeat | undefined): boolean => {
    if (timing === undefined) return false;
    const rules = stabilityRules(
      withTimeouts(cluster, withWidth(timing, Math.max(timing.minMs, maxMs - minMs))),
    );
    return failureCases.areSurvived(rules) && usual.rate(rules).perDay <= DEFAULT_GOAL.spuriousPerDay;
  };
  return minimumsFrom(minMs)
    .filter((ms) => ms >= usualVoteMs(cluster))
    .map((ms) =>
      timingsToTry(ms, timeouts).filter((timing) => ms > minMs || timing.heartbeatMs < heartbeatMs),
    )
    // The shortest heartbeat is the steadiest, so one calculation rules out a minimum.
    .find((timings) => holds(timings.at(-1)))
    ?.find(holds);
}
