import { majorityOf } from '../basics/ids';
import { hasClients } from '../cluster/load';
import { longestTimeoutMs, rangeOfNode } from '../cluster/nodeTimeouts';
import type { Experiment } from './experiment';
import { settingsOf } from './liveSettings';
import { participants } from './participants';

/**
 * Returns the longest election timeout that a trial may have to wait for, ms. A fast run's factor, the margin of a
 * stopped run and Live's time limit all follow this figure, so that the margin always fits into the limit.
 *
 * With ranges per node, the first follower to time out usually wins, and a long range of another node costs no time.
 */
export function awaitedTimeoutMs(experiment: Experiment): number {
  const { kind, system, cluster, conditions } = experiment;
  const settings = settingsOf(experiment);
  const ranges = participants(cluster.nodes, conditions).map((node) => rangeOfNode(settings, node));
  const isPlainCrash = kind === 'leader-crash' && system === undefined && conditions.timeline.length === 0;
  if (!isPlainCrash || ranges.length === 0) return longestTimeoutMs(settings);

  const maximumsMs = ranges.map(({ maxMs }) => maxMs).sort((a, b) => a - b);
  const minimumsMs = ranges.map(({ minMs }) => minMs).sort((a, b) => a - b);
  const longestMs = Math.max(...maximumsMs);
  if (cluster.leaseReads || hasCutAmongParticipants(experiment)) return longestMs;

  // Place 0 is skipped, because the node with the shortest timeout may be the leader that crashes.
  const majority = majorityOf(cluster.nodes);
  // The follower with the most complete log in any majority can win.
  const candidateMs = maximumsMs[logsMayDiffer(experiment) ? majority : 1] ?? longestMs;
  // With CheckQuorum, a voter refuses until its own minimum has passed, and a refused candidate waits once more.
  const refusingMs = cluster.checkQuorum ? (minimumsMs[majority] ?? longestMs) : 0;
  return refusingMs > Math.min(...minimumsMs) ? Math.min(longestMs, refusingMs + candidateMs) : candidateMs;
}

function hasCutAmongParticipants({ cluster, conditions }: Experiment): boolean {
  const taking = participants(cluster.nodes, conditions);
  return conditions.links.some(({ from, to, cut }) => cut && taking.includes(from) && taking.includes(to));
}

/** Whether a follower can lack entries that others have when the leader crashes, and so be unable to win. */
function logsMayDiffer({ cluster, conditions, environment }: Experiment): boolean {
  const losesMessages =
    cluster.loss > 0 || Boolean(environment.lossBursts) || conditions.links.some(({ loss = 0 }) => loss > 0);
  return (losesMessages && hasClients(cluster)) || environment.extraEntries.some((entries) => entries > 0);
}
