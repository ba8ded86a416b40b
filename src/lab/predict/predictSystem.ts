import { majorityOf } from '../../shared/basics/ids';
import { plainLoad } from '../../shared/cluster/load';
import type { MeasuredSystem } from '../../shared/cluster/wantedCluster';
import { NO_DELAY, type Distribution } from '../../shared/delays/distribution';
import type { Prediction, PredictQuestion } from '../../shared/predict/prediction';
import { SYSTEMS, type SystemId } from '../../shared/systems';
import { leastStable } from '../../shared/systems/elections';
import { crashCaveat, type SystemSetting } from '../../shared/systems/system';
import { systemSetting } from '../../shared/systems/measured';
import { expectedSpurious } from './expectedSpurious';
import { systemAssumptions, timedCluster, type RunningCluster } from './machineModel';
import { whyTooFew } from './failovers/sampleSize';
import { modelOf } from './clusterModel';

/** Evenly spaced samples of timer lateness, ms. Other systems sleep in whole milliseconds, so are up to 1 ms late. */
const OVERSLEPT_MS = [0.1, 0.3, 0.5, 0.7, 0.9];
const theory = { splitProbability: null, meanDowntimeMs: null, floorMs: null };

/**
 * Predicts leader crashes of another system by simulating its own election rules: ticks, leases and timers. No formula
 * applies to those.
 *
 * @param running a cluster of that system whose votes were timed, or null for an ideal machine
 */
export function predictSystem(
  system: MeasuredSystem,
  question: PredictQuestion,
  running: RunningCluster | null,
  budgetEvents?: number,
): Prediction {
  const setting = systemSetting(system, question.cluster);
  if (!('problem' in setting)) return predictSetting({ system, setting }, question, running, budgetEvents);
  const assumptions = [setting.problem];
  return { theory, assumptions, spurious: { rate: null, basis: assumptions }, simulated: null };
}

interface Modelled {
  readonly system: SystemId;
  readonly setting: SystemSetting;
}

/** Like `predictSystem`, for a given setting of any modelled system. Ignores the cluster's own timeouts. */
export function predictSetting(
  { system, setting }: Modelled,
  { cluster, elections, seed }: PredictQuestion,
  running: RunningCluster | null,
  budgetEvents?: number,
): Prediction {
  const { nodes, down } = cluster;
  if (nodes - 1 - down.length < majorityOf(nodes)) {
    const assumptions = ['no simulation: after a crash too few servers are left to elect a leader'];
    return { theory, assumptions, spurious: { rate: null, basis: assumptions }, simulated: null };
  }
  const votesMs = timedCluster(running)?.measured.voteDelaySpreadMs?.map((ms) => Math.max(0, ms)) ?? [];
  const measured = {
    clientLoadPerSecond: plainLoad(cluster).clientLoadPerSecond,
    // Measured time from one member's decision until another handles its message, excluding the link's delay.
    persist: votesMs.length > 0 ? delayOf(votesMs) : cluster.persist,
    handling: delayOf(votesMs),
    // A timer waits for a processor once, a vote four times (sender, relay in, relay out, receiver): hence ms / 4.
    reaction: delayOf(votesMs.flatMap((ms) => OVERSLEPT_MS.map((lateMs) => lateMs + ms / 4))),
  };
  const assumptions = [
    `${setting.inShort}, with ${SYSTEMS[system].name}’s election behaviour`,
    ...systemAssumptions(timedCluster(running)),
    ...crashCaveat(SYSTEMS[system]),
  ];
  // The members report no heartbeat delays, so an ideal machine is assumed.
  const spurious = expectedSpurious(cluster, null, leastStable(setting.elections));
  if (elections === 0) return { theory, assumptions, spurious, simulated: null };
  const simulated = modelOf({ ...cluster, synchronisedHeartbeat: false })
    .sample(setting.elections, seed, measured)
    .take({ elections, seed, budgetEvents })
    .simulated();
  const tooFew = whyTooFew(simulated.summary.trials, elections);
  return tooFew === null
    ? { theory, assumptions, spurious, simulated }
    : { theory, assumptions: [...assumptions, tooFew], spurious, simulated: null };
}

function delayOf(samplesMs: number[]): Distribution {
  return samplesMs.length === 0 ? NO_DELAY : { kind: 'empirical', samplesMs };
}
