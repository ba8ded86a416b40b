import { cached, LruCache } from '../../shared/basics/cache';
import { hasNodeTimeouts, preferredNodes, shortestRange } from '../../shared/cluster/nodeTimeouts';
import type { ClusterSettings } from '../../shared/cluster/settings';
import type { WantedCluster } from '../../shared/cluster/wantedCluster';
import { isNone } from '../../shared/delays/distribution';
import type { Experiment } from '../../shared/experiment/experiment';
import { settingsOf } from '../../shared/experiment/liveSettings';
import { nonParticipants } from '../../shared/experiment/participants';
import { DEFAULT_GOAL, MAX_LOSS, timeoutsOf, type Pace, type Timeouts } from '../../shared/predict/advice';
import { clusterEnvironment, type RangeEnvironment } from '../../shared/predict/adviceInputs';
import type { Weakness } from '../../shared/predict/hardship';
import type { SimulatedSettings } from '../../shared/predict/prediction';
import type { Stability } from '../../shared/predict/stability';
import { onTicks, SHORTEST_USUAL_TIMEOUT_MS, type ElectionRules } from '../../shared/systems/elections';
import { systemSetting } from '../../shared/systems/measured';
import { expectedSpurious, expectedSpuriousPerDay } from './expectedSpurious';
import { isFragile } from './fragility';
import { Hardships, systemHardships } from './hardships';
import { minimumsFrom, pacesAt } from './paces';
import { stabilityRulesIn } from './predictedCrashes';
import { usualVoteMs, withWidth } from './rangeModel';
import { SpuriousModel } from './spuriousModel';
import { survivesPauseMs } from './stallModel';

/** Calculates a cluster's stability as the recommendation does: with assumed stalls, and on an ideal machine. */
export function stabilityOf(cluster: WantedCluster, given: SimulatedSettings = {}): Stability {
  const { system, ...settings } = cluster;
  const environment = clusterEnvironment(settings, given);
  const setting = system === undefined ? null : systemSetting(system, settings);
  const rules =
    setting === null || 'problem' in setting
      ? stabilityRulesIn(timeoutsOf(settings), environment)
      : setting.elections;
  const hardships = hardshipsOf(settings, given, system !== undefined);
  const isUsuallyStable =
    isCalmOnUsualDay(settings, rules, environment) &&
    shortestRange(settings).minMs >= usualVoteMs(environment);
  const [hardship] = isUsuallyStable ? hardships.weaknessesOf(onTicks(rules, given.timerQuantumMs)) : [];
  const isUnproven = system !== undefined && shortestRange(settings).minMs < SHORTEST_USUAL_TIMEOUT_MS;
  const known = {
    survivesPauseMs: survivesPauseMs(rules),
    isFragile: system === undefined && isFragile(timeoutsOf(settings), environment),
  };
  if (isUsuallyStable && hardship === undefined) return { ...known, risk: isUnproven ? 'unproven' : null };
  const hasRemedy = system === undefined && !hasNodeTimeouts(settings) && settings.loss <= MAX_LOSS;
  const remedy = hasRemedy ? remedyFor(timeoutsOf(settings), environment, hardships) : undefined;
  return { ...known, risk: 'unstable', ...(hardship && { hardship }), ...(remedy && { remedy }) };
}

/**
 * Returns the first hardship under which settings keep no stable leader, unless their usual rate of spurious elections
 * tells that already.
 *
 * @param ofSystem the rules of another system; defaults to those of the built-in nodes
 */
export function firstWeakness(
  settings: ClusterSettings,
  given: SimulatedSettings,
  ofSystem?: ElectionRules,
): Weakness | undefined {
  const environment = clusterEnvironment(settings, given);
  const rules = ofSystem ?? stabilityRulesIn(timeoutsOf(settings), environment);
  if (!isCalmOnUsualDay(settings, rules, environment)) return undefined;
  const hardships = hardshipsOf(settings, given, ofSystem !== undefined);
  return hardships.weaknessesOf(onTicks(rules, given.timerQuantumMs))[0];
}

/** Like `stabilityOf`, with the experiment's own writes, timers and absent nodes. */
export function stabilityIn(experiment: Experiment): Stability {
  const { cluster, system, environment, conditions } = experiment;
  const { persist, timerNoise, timerQuantumMs, timerPhase } = environment;
  const stability = stabilityOf(
    { ...settingsOf(experiment), system },
    {
      timerQuantumMs,
      timerPhase,
      down: [...nonParticipants(cluster.nodes, conditions)],
      ...(!isNone(persist) && { persist }),
      ...(!isNone(timerNoise) && { timerNoise }),
    },
  );
  // Only an experiment has a machine's own latency, and slow syncs that can stall another system's leader.
  const perDay = stability.risk === 'unstable' ? null : expectedSpuriousPerDay(experiment);
  return (perDay ?? 0) > DEFAULT_GOAL.spuriousPerDay ? { ...stability, risk: 'unstable' } : stability;
}

/** A slider and a sweep try many ranges in the same few environments. */
const kept = new LruCache<Hardships>(16);

function hardshipsOf(settings: ClusterSettings, given: SimulatedSettings, isSystem: boolean): Hardships {
  const environment = { ...clusterEnvironment(settings, given), preferred: preferredNodes(settings) };
  const key = JSON.stringify([environment, isSystem]);
  return cached(kept, key, () => (isSystem ? systemHardships(environment) : new Hardships(environment)));
}

function isCalmOnUsualDay(
  settings: ClusterSettings,
  rules: ElectionRules,
  environment: RangeEnvironment,
): boolean {
  const perDay = expectedSpurious(settings, null, rules, environment).rate?.perDay ?? Infinity;
  return perDay <= DEFAULT_GOAL.spuriousPerDay;
}

/** Returns the nearest other pace that is stable with this range's width, or from twice its minimum if that is wider. */
function remedyFor(
  timeouts: Timeouts,
  environment: RangeEnvironment,
  hardships: Hardships,
): Pace | undefined {
  const { minMs, maxMs, heartbeatMs } = timeouts;
  const usual = new SpuriousModel(environment);
  const holds = (pace: Pace | undefined): boolean => {
    if (pace === undefined) return false;
    const range = withWidth(pace, Math.max(pace.minMs, maxMs - minMs));
    const rules = onTicks(stabilityRulesIn(range, environment), environment.timerQuantumMs);
    return hardships.areSurvived(rules) && usual.rate(rules).perDay <= DEFAULT_GOAL.spuriousPerDay;
  };
  return (
    minimumsFrom(minMs)
      .filter((ms) => ms >= usualVoteMs(environment))
      .map((ms) => pacesAt(ms, timeouts).filter((pace) => ms > minMs || pace.heartbeatMs < heartbeatMs))
      // The shortest heartbeat is the steadiest, so one calculation rules out a minimum.
      .find((paces) => holds(paces.at(-1)))
      ?.find(holds)
  );
}
