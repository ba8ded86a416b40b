import { majorityOf } from '../basics/ids';
import { medianOf } from '../delays/delayTail';
import { typicalLink } from '../delays/places';
import type { ClusterSettings } from './settings';

export interface SplitModel {
  /** Cluster size, including servers that are down. */
  readonly servers: number;
  readonly alive: number;
  readonly latencyMs: number;
  /** The time for which a candidate writes its own vote before it asks for others. Defaults to none. */
  readonly writeMs?: number;
  readonly preVote?: boolean;
  readonly widthMs: number;
}

type Cluster = ClusterSettings & { readonly down?: readonly unknown[] };

/** Returns the formula's inputs after the crash of a cluster's leader, at its typical link and its median write. */
export function splitModelOf(cluster: Cluster): Required<SplitModel> {
  const { nodes, down = [], persist, preVote } = cluster;
  return {
    servers: nodes,
    alive: nodes - 1 - down.length,
    latencyMs: medianOf(typicalLink(cluster)),
    writeMs: persist ? medianOf(persist) : 0,
    preVote,
    widthMs: cluster.electionTimeoutMaxMs - cluster.electionTimeoutMinMs,
  };
}

export function splitFormula(cluster: Cluster): number | null {
  return splitProbability(splitModelOf(cluster));
}

/**
 * Returns the probability of a split vote in one term: that `c = alive − ⌊n/2⌋ + 1` or more servers time out before the
 * first one's request reaches them, leaving it too few votes. That takes a latency and a write. With PreVote the write
 * does not count, because a server that writes its vote grants no pre-vote.
 *
 * @returns null if the live servers are not a majority
 */
export function splitProbability(model: SplitModel): number | null {
  const { servers, alive, latencyMs, writeMs = 0, preVote = false, widthMs } = model;
  const contentionMs = latencyMs + (preVote ? 0 : writeMs);
  if (alive < majorityOf(servers)) return null;
  const tooMany = alive - Math.floor(servers / 2) + 1;
  if (tooMany > alive) return 0;
  if (contentionMs >= widthMs) return 1;
  const share = contentionMs / widthMs;
  let probability = 0;
  for (let k = tooMany - 1; k <= alive; k++) {
    probability += choose(alive, k) * share ** k * (1 - share) ** (alive - k);
  }
  return probability;
}

function choose(n: number, k: number): number {
  let ways = 1;
  for (let i = 1; i <= k; i++) ways = (ways * (n - k + i)) / i;
  return ways;
}
