import { shortestRange } from '../cluster/nodeTimeouts';
import type { WantedCluster } from '../cluster/wantedCluster';
import type { Distribution } from '../delays/distribution';
import { decidingLink } from '../delays/places';
import { voteRoundTripMs } from '../results/rangeRule';
import { SHORTEST_USUAL_TIMEOUT_MS } from '../systems/elections';
import { DEFAULT_GOAL } from './advice';

/** A timeout range's tolerance of pauses and slow writes. It is calculated, because leader crashes cannot show it. */
export interface Stability {
  /** The longest pause of the leader that causes no election. */
  readonly survivesPauseMs: number;
  /**
   * Why the lab would not recommend the range: it is predicted to depose healthy leaders or to time out before votes
   * return, or it is shorter than the advisor accepts for another system without evidence from production.
   */
  readonly risk: 'unstable' | 'unproven' | null;
  /** See `FRAGILE_SPLITS`. Never true for another system, whose width is not a setting. */
  readonly isFragile: boolean;
}

/**
 * @param persist the duration of a durable write
 * @param spuriousPerDay calculated elections against a healthy leader
 */
export function riskOf(
  { system, ...settings }: WantedCluster,
  persist: Distribution,
  spuriousPerDay: number,
): Stability['risk'] {
  const { minMs } = shortestRange(settings);
  const isUnstable =
    spuriousPerDay > DEFAULT_GOAL.spuriousPerDay || minMs < voteRoundTripMs(decidingLink(settings), persist);
  const isUnproven = system !== undefined && minMs < SHORTEST_USUAL_TIMEOUT_MS;
  return isUnstable ? 'unstable' : isUnproven ? 'unproven' : null;
}
