import { ASSUMED_STALLS } from '../../shared/cluster/machineSettings';
import type { SpuriousRate } from '../../shared/predict/advice';
import { majorityOf } from '../../shared/basics/ids';
import { delayInWords } from '../../shared/delays/delayWords';
import { isNone } from '../../shared/delays/distribution';
import { RETRANSMISSION_IN_WORDS } from '../../shared/delays/retransmission';
import { NO_LOST_HEARTBEAT, writeRateInWords } from '../../shared/predict/adviceFigures';
import { describeExperiment, type ClusterDescription } from '../../shared/predict/description';
import type { Experiment } from '../../shared/experiment/experiment';
import { STALL_FROM_MS, type MeasuredStalls } from '../../shared/delays/measuredStalls';
import { duration, plural, predictedPerDay, threeDigits } from '../../shared/basics/format';
import type { ExpectedSpurious } from '../../shared/predict/prediction';
import { unequalParts } from '../../shared/predict/unpredicted';
import { hasNodeTimeouts } from '../../shared/cluster/nodeTimeouts';
import { awaitsFollowersWrites, type ElectionRules } from '../../shared/systems/elections';
import { stabilityRules } from './electionRules';
import { measuredStallsPerDay, survivesPauseMs } from './spurious/stallModel';
import { heartbeatDelay, type RunningCluster } from './machineModel';
import { modelOf } from './clusterModel';

const STALLS = `${ASSUMED_STALLS.perDay} per day per node, ${ASSUMED_STALLS.duration.meanMs} ms on average`;

/**
 * Predicts the rate of spurious elections for a cluster.
 *
 * @param running the live cluster, whose round trips and measured stalls are included, or null for an ideal machine
 * @param elections the rules of a system that is only modelled
 */
export function expectedSpurious(
  cluster: ClusterDescription,
  running: RunningCluster | null,
  elections = stabilityRules(cluster),
): ExpectedSpurious {
  const leftOut = unequalParts(cluster).join(', ');
  if (leftOut !== '')
    return { rate: null, basis: [`Known only when all nodes and links are identical. Here: ${leftOut}.`] };
  const ownLatency = running === null ? cluster.ownLatency : heartbeatDelay(running);
  if (ownLatency === null) {
    return { rate: null, basis: ['Too few heartbeats have been answered to estimate their delays yet.'] };
  }
  const rate = spuriousRate({ ...cluster, ownLatency }, elections);
  if (rate === null) return { rate, basis: ['No leader can last when every message is lost.'] };
  const machine = running === null ? '' : ' and this cluster’s round trips';
  const stalls = running?.measured.stalls;
  const measuredPerDay = stalls === undefined ? 0 : measuredStallsPerDay(cluster, stalls);
  const stated = `${threeDigits(cluster.stalls.perDay)} per day per node, of ${delayInWords(cluster.stalls.duration)}`;
  const hasSyncs = elections.diskStallsLeader === true && !isNone(cluster.persist);
  const survives = `The leader survives a pause of up to ${duration(survivesPauseMs(elections))}, ${NO_LOST_HEARTBEAT}.`;
  return {
    rate: { ...rate, perDay: rate.perDay + measuredPerDay, stalls: rate.stalls + measuredPerDay },
    basis: [
      `Late or lost heartbeats, from the links’ delay and loss${machine}: ${predictedPerDay(rate.network)}.`,
      ...(elections.retransmits && cluster.loss > 0 ? [RETRANSMISSION_IN_WORDS] : []),
      ...(awaitsFollowersWrites(elections) && !hasSyncs
        ? [
            `Replies that wait for a follower’s write, at ${writeRateInWords(cluster)}: ${predictedPerDay(rate.disk)}.`,
          ]
        : []),
      ...(hasSyncs
        ? [
            `Slow syncs on ${awaitsFollowersWrites(elections) ? 'the leader or its followers' : 'the leader'}, at ${writeRateInWords(cluster)}: ${predictedPerDay(rate.disk)}.`,
          ]
        : []),
      ...(stalls === undefined
        ? [
            `Stalls (${cluster.assumed.stalls ? `assumed: ${STALLS}` : stated}): ${predictedPerDay(rate.stalls)}.`,
            `${survives} Stalls${elections.diskStallsLeader && !hasSyncs ? ' and slow disk syncs' : ''} were not measured: a longer one can depose it.`,
          ]
        : [
            `Stalls (${stallsInWords(stalls)}): ${predictedPerDay(measuredPerDay)}.`,
            cluster.assumed.stalls
              ? `Stalls too rare to be seen in that time (assumed: ${STALLS}): ${predictedPerDay(rate.stalls)}.`
              : `Stalls as stated (${stated}): ${predictedPerDay(rate.stalls)}.`,
            survives,
          ]),
      ...(hasNodeTimeouts(cluster)
        ? [
            'While no further node is down, this is an upper estimate: it gives every follower the shortest of the ranges per node.',
          ]
        : []),
      ...(cluster.nodes - cluster.down.length < majorityOf(cluster.nodes)
        ? ['This assumes that all servers are running.']
        : []),
    ],
    ...(stalls !== undefined && { stallsObservedMs: stalls.observedMs }),
  };
}

function stallsInWords({ observedMs, lateHeartbeats }: MeasuredStalls): string {
  const measured = `measured for ${duration(observedMs, 'coarse')}`;
  if (lateHeartbeats.length === 0) return `${measured}: no heartbeat was ${STALL_FROM_MS} ms late`;
  const late = lateHeartbeats.reduce((sum, { count }) => sum + count, 0);
  const longestMs = Math.max(...lateHeartbeats.map(({ lateMs }) => lateMs));
  return `${measured}: ${plural(late, 'heartbeat')} late by up to ${duration(longestMs)}`;
}

/**
 * Predicts the spurious elections per day for an experiment's settings, excluding a real machine's delays. Returns null
 * if the rate cannot be calculated, as with per-link conditions or bursty loss.
 */
export function expectedSpuriousPerDay(experiment: Experiment): number | null {
  const cluster = describeExperiment(experiment);
  if (cluster.lossBursts !== null) return null;
  // Only a leader that waits for replies or for its own writes can be deposed by a slow disk.
  const slowDisks = cluster.checkQuorum || cluster.blockingWrites ? cluster.slowDisks : [];
  return expectedSpurious({ ...cluster, slowDisks }, null).rate?.perDay ?? null;
}

/** Computes the spurious election rate, or null if every message is lost. */
export function spuriousRate(cluster: ClusterDescription, elections: ElectionRules): SpuriousRate | null {
  return cluster.loss === 1 ? null : modelOf(cluster).spurious().rate(elections);
}
