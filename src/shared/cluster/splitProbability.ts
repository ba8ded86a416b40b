import { majorityOf } from '../basics/ids';

export interface SplitModel {
  /** Cluster size, including servers that are down. */
  readonly servers: number;
  readonly alive: number;
  /** Time from a server's election timeout until the others receive its vote request. */
  readonly latencyMs: number;
  readonly widthMs: number;
}

/**
 * Returns the probability of a split vote in one term: that `c = alive − ⌊n/2⌋ + 1` or more servers time out within one
 * latency of the first, leaving it too few votes.
 *
 * @returns null if the live servers are not a majority
 */
export function splitProbability(model: SplitModel): number | null {
  const { servers, alive, latencyMs, widthMs } = model;
  if (alive < majorityOf(servers)) return null;
  const tooMany = alive - Math.floor(servers / 2) + 1;
  if (tooMany > alive) return 0;
  if (latencyMs >= widthMs) return 1;
  const share = latencyMs / widthMs;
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
