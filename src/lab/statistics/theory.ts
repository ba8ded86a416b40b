import { medianOf } from '../../shared/delays/delayTail';
import { majorityOf } from '../../shared/basics/ids';
import { hasEqualLinks, linkDelays, slowestLink, typicalLink } from '../../shared/delays/places';
import type { ClusterSettings } from '../../shared/cluster/settings';
import { splitModelOf, splitProbability, type SplitModel } from '../../shared/cluster/splitProbability';
import { hasClients } from '../../shared/cluster/load';

/**
 * This file holds closed formulas for leader election after a crash (docs/prediction.md; Ongaro's thesis, chapter 9).
 * They apply under `theoryAssumptions`; beyond those, the simulation is the reference.
 */

/** Election timeouts, drawn by each of `alive` servers uniformly from [minMs, minMs + widthMs]. */
export interface TimeoutRange {
  readonly alive: number;
  readonly minMs: number;
  readonly widthMs: number;
}

/** The inputs of the election formulas: a cluster that has lost its leader. */
export interface ElectionModel extends TimeoutRange, SplitModel {
  /** Time from a message's arrival until it is handled. Timers wait meanwhile, so this delay splits no votes. */
  readonly reactionMs: number;
  readonly heartbeatMs: number;
}

/** Split vote probability above which the formula for mean downtime is no longer accurate. */
const MOST_SPLIT_FOR_MEAN = 0.3;

/** The mean time from the last heartbeat to the first timeout, ms. */
export function firstTimeoutMeanMs({ alive, minMs, widthMs }: TimeoutRange): number {
  return minMs + widthMs / (alive + 1);
}

/**
 * Returns the mean downtime after a leader crash at a random time between two heartbeats, ms. It sums the last
 * heartbeat's delay, the first timeout, the request, the vote and the new leader's heartbeat, plus any split terms.
 *
 * @returns null if the formula does not apply: no majority, a split probability above 30%, or a heartbeat interval of
 * at least the minimum timeout
 */
export function meanDowntimeMs(model: ElectionModel): number | null {
  const split = splitProbability(model);
  if (split === null || split > MOST_SPLIT_FOR_MEAN || model.heartbeatMs >= model.minMs) return null;
  const firstMs = firstTimeoutMeanMs(model);
  const again = split / (1 - split);
  // A split term costs one timeout, the vote request that came too late, and the PreVote round before it.
  const failedTermMs = firstMs + (preVoteMessages(model) + 1) * messageMs(model);
  return firstMs + messagesInRow(model) * messageMs(model) - model.heartbeatMs / 2 + again * failedTermMs;
}

/**
 * Returns the shortest possible downtime, ms: a crash just before the next heartbeat, and a timeout at the minimum.
 *
 * @returns null without a majority, or if the heartbeat interval is at least the minimum timeout
 */
export function floorDowntimeMs(model: ElectionModel): number | null {
  if (model.alive < majorityOf(model.servers) || model.heartbeatMs >= model.minMs) return null;
  return model.minMs - model.heartbeatMs + messagesInRow(model) * messageMs(model);
}

/** Counts a failover's sequential messages: last heartbeat, RequestVote, vote, first heartbeat, and two for PreVote. */
function messagesInRow(model: ElectionModel): number {
  return 4 + preVoteMessages(model);
}

function messageMs({ latencyMs, reactionMs }: ElectionModel): number {
  return latencyMs + reactionMs;
}

function preVoteMessages(model: ElectionModel): number {
  return model.preVote ? 2 : 0;
}

/**
 * Builds the formulas' model of a cluster whose leader has crashed.
 *
 * @param ownLatencyMs one-way latency of the machine itself, added to the configured latency
 * @param reactionMs time from a message's arrival until the server handles it
 * @param absent number of servers that take no part, excluding the leader
 */
export function electionModel(
  settings: ClusterSettings,
  { ownLatencyMs = 0, reactionMs = 0, absent = 0 } = {},
): ElectionModel {
  const split = splitModelOf(settings);
  return {
    ...split,
    alive: settings.nodes - 1 - absent,
    minMs: settings.electionTimeoutMinMs,
    latencyMs: split.latencyMs + ownLatencyMs,
    reactionMs,
    heartbeatMs: settings.heartbeatMs,
  };
}

/** Returns the formulas' assumptions as short phrases, for display next to their results. */
export function theoryAssumptions(settings: ClusterSettings): readonly string[] {
  const { loss } = settings;
  const latency = typicalLink(settings);
  const rounded = (value: number): string => String(Number(value.toFixed(3)));
  return [
    'equal logs',
    !hasEqualLinks(settings)
      ? `equal links of ${rounded(medianOf(latency))} ms one way, although they take ${rounded(medianOf(linkDelays(settings)[0]))} to ${rounded(medianOf(slowestLink(settings)))} ms`
      : latency.kind === 'fixed'
        ? 'the same latency for every message'
        : `the same latency for every message, the median of ${rounded(medianOf(latency))} ms`,
    loss > 0 ? `no loss, although ${rounded(loss * 100)}% is set` : 'no loss',
    ...(hasClients(settings)
      ? ['no client load, which lengthens downtime because each command resets the followers’ timers']
      : []),
    'disk writes that split votes, but add no downtime of their own',
    'a crash at a random moment between two heartbeats that reach all followers at once',
    'a heartbeat shorter than the minimum timeout, without which it gives no downtime estimate',
    'at most 30% split terms, beyond which it gives no mean downtime',
  ];
}
