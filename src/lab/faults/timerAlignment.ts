import type { LinkRule } from '../../shared/cluster/control/toNode';
import { medianOf } from '../../shared/delays/delayTail';
import type { Distribution } from '../../shared/delays/distribution';
import type { NodeId } from '../../shared/basics/ids';
import type { ClusterSettings } from '../../shared/cluster/settings';
import { LEAD_MS } from '../cluster/network';

/** Time allowed for a node's process to handle a message, ms. */
const SETTLE_MS = 2;
/** Vote request delay during a forced split vote, as a fraction of the minimum election timeout. */
const HELD_SHARE = 0.2;
const HELD_DELAY_MS = { least: 15, most: 60 };
/**
 * Extra time for which a forced split vote delays the network, ms, so that candidates can persist their own votes and
 * send their requests.
 */
const HELD_LONGER_MS = 25;

type Timeouts = Pick<ClusterSettings, 'electionTimeoutMinMs' | 'preVote'>;

/** The schedule of a forced split vote. Times are cluster ms. */
export interface Alignment {
  /** Time at which the leader is cut off and all other links are delayed (`heldRules`). */
  readonly holdFromMs: number;
  /** Time after which no heartbeat is in flight, so election timers can be set without being reset. */
  readonly quietFromMs: number;
  /** Time at which all followers' election timers fire. */
  readonly deadlineMs: number;
  /** Network delay of a vote request, ms. Links with a longer median delay keep their own. */
  readonly delayMs: number;
  readonly releaseMs: number;
}

/**
 * Computes the schedule of a forced split vote: when to hold the network, set all election timers and release the
 * network. During the hold the leader is cut off, because its vote could decide the election and its heartbeats would
 * reset the timers. Vote requests are delayed so that every follower votes for itself before any request arrives.
 *
 * @param roundTripMs typical round-trip time of a heartbeat on the slowest link
 */
export function alignment(nowMs: number, settings: Timeouts, roundTripMs: number): Alignment {
  const delayMs = heldDelayMs(settings);
  // With PreVote a node becomes a candidate only after a round of pre-votes.
  const askingMs = settings.preVote ? Math.max(2 * delayMs, roundTripMs) : 0;
  const holdFromMs = nowMs + LEAD_MS;
  const quietFromMs = holdFromMs + roundTripMs + SETTLE_MS;
  const deadlineMs = quietFromMs + LEAD_MS;
  const releaseMs = deadlineMs + askingMs + delayMs + HELD_LONGER_MS;
  return { holdFromMs, quietFromMs, deadlineMs, delayMs, releaseMs };
}

/**
 * Returns the message delay for a forced split vote. The delay aims to be long enough for every process to be scheduled
 * and time out before the first vote request arrives, and short enough that no node times out twice.
 */
function heldDelayMs({ electionTimeoutMinMs }: Timeouts): number {
  const { least, most } = HELD_DELAY_MS;
  return Math.min(most, Math.max(least, HELD_SHARE * electionTimeoutMinMs));
}

/** Returns a node's link rules for a forced split vote: leader links cut, faster links slowed to `delayMs`. */
export function heldRules(
  node: NodeId,
  rules: readonly LinkRule[],
  leader: NodeId | null,
  delayMs: number,
): LinkRule[] {
  return rules.map((rule) => {
    const ofLeader = node === leader || rule.to === leader;
    return { ...rule, cut: rule.cut || ofLeader, delay: atLeast(rule.delay, delayMs) };
  });
}

/** Spaces the followers' election deadlines evenly over the timeout range. Deadlines are cluster ms. */
export function spreadDeadlines(
  nowMs: number,
  followers: readonly NodeId[],
  settings: Pick<ClusterSettings, 'electionTimeoutMinMs' | 'electionTimeoutMaxMs'>,
): ReadonlyMap<NodeId, number> {
  const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max } = settings;
  const share = (max - min) / followers.length;
  return new Map(followers.map((node, i) => [node, nowMs + min + share * (i + 0.5)]));
}

function atLeast(delay: Distribution, ms: number): Distribution {
  return medianOf(delay) >= ms ? delay : { kind: 'fixed', ms };
}
