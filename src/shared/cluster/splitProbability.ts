import { majorityOf } from '../basics/ids';

export interface SplitModel {
  /** All servers, dead ones included. */
  readonly servers: number;
  readonly alive: number;
  /** From a server's timeout until the others have its request. */
  readonly latencyMs: number;
  /** Of the timeout range. */
  readonly widthMs: number;
}

/**
 * The probability that one term splits its votes: that `c = alive − ⌊n/2⌋ + 1` or more servers time out within one
 * latency of the first, so that too few votes are left for it.
 *
 * @returns null when the live servers are no majority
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
