import type { NodeId } from '../../shared/basics/ids';
import type { Message } from '../../node/raft/types';
import { isCut } from '../cluster/linkFaults';
import type { HeartbeatTraffic, SentMessage } from '../trial/spuriousCause';
import type { TrialSimulator } from './trialSimulator';

/** Minimum number of recent messages kept per link, to find the cause of a missed heartbeat. */
const KEPT = 64;

/** Messages by the ids of their sender and their receiver, oldest first. */
type ByLink = SentMessage[][][];

/** Records simulated leaders' heartbeats and their replies. Keeps only enough history for queries about the present. */
export class HeartbeatLog implements HeartbeatTraffic {
  readonly isComplete = true;
  readonly #simulator: TrialSimulator;
  readonly #requests: ByLink = [];
  readonly #answers: ByLink = [];
  /** Time at which each server was last seen paused, indexed by node id. */
  readonly #pausedMs: number[] = [];

  constructor(simulator: TrialSimulator) {
    this.#simulator = simulator;
  }

  sent(message: Message, atMs: number, arrivesMs: number): void {
    const { type, from, to } = message;
    if (type !== 'AppendEntries' && type !== 'AppendEntriesReply') return;
    const sent = sentBetween(type === 'AppendEntries' ? this.#requests : this.#answers, from, to);
    sent.push({ atMs, arrivesMs, isHeldUp: this.#simulator.isHeldUp(message) });
    if (sent.length > 2 * KEPT) sent.splice(0, KEPT);
  }

  /** Records that the server was paused up to the current time. */
  paused(node: NodeId): void {
    this.#pausedMs[node] = this.#simulator.cluster.nowMs;
  }

  requests(leader: NodeId, follower: NodeId): readonly SentMessage[] {
    return sentBetween(this.#requests, leader, follower);
  }

  answers(follower: NodeId, leader: NodeId): readonly SentMessage[] {
    return sentBetween(this.#answers, follower, leader);
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return isCut(this.#simulator.cluster.faults, from, to);
  }

  wasPaused(nodes: readonly NodeId[], sinceMs: number): boolean {
    const { cluster } = this.#simulator;
    return nodes.some((node) => cluster.isPaused(node) || (this.#pausedMs[node] ?? -Infinity) > sinceMs);
  }
}

function sentBetween(messages: ByLink, from: NodeId, to: NodeId): SentMessage[] {
  return ((messages[from] ??= [])[to] ??= []);
}
