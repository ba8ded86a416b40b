import { majorityOf, type NodeId } from '../../shared/basics/ids';
import type { SpuriousCause } from '../../shared/results/trialRecord';

/** One AppendEntries, with or without entries, or the answer to one. */
export interface SentMessage {
  readonly atMs: number;
  /** Infinity when it was lost or cut off. */
  readonly arrivesMs: number;
}

/** What leaders and followers sent each other. Each engine records it in a `HeartbeatLog` of its own. */
export interface HeartbeatTraffic {
  /** False where messages are not recorded: then only pauses and cuts are known. */
  readonly isComplete: boolean;
  /** AppendEntries sent until then, in order of sending. */
  requests(leader: NodeId, follower: NodeId, untilMs: number): readonly SentMessage[];
  /** Answers sent until then, in order of sending. */
  answers(follower: NodeId, leader: NodeId, untilMs: number): readonly SentMessage[];
  isCut(from: NodeId, to: NodeId, atMs: number): boolean;
  /** Was one of these nodes paused at some time between the two? */
  wasPaused(nodes: readonly NodeId[], sinceMs: number, untilMs: number): boolean;
}

/** Finds out why an election began although the leader was alive. */
export class SpuriousCauses {
  readonly #votersAt: (atMs: number) => readonly NodeId[];
  readonly #heartbeatMs: number;
  readonly #traffic: HeartbeatTraffic;

  constructor(votersAt: (atMs: number) => readonly NodeId[], heartbeatMs: number, traffic: HeartbeatTraffic) {
    this.#votersAt = votersAt;
    this.#heartbeatMs = heartbeatMs;
    this.#traffic = traffic;
  }

  /** Why `candidate` did not hear `leader` in time; null when unknown. */
  readonly ofMissedHeartbeat = (candidate: NodeId, leader: NodeId, stoodMs: number): SpuriousCause | null => {
    const traffic = this.#traffic;
    const cutFromLeader = traffic.isCut(leader, candidate, stoodMs);
    const cause = causeOfMissedHeartbeat({
      sent: traffic.requests(leader, candidate, stoodMs),
      stoodMs,
      heartbeatMs: this.#heartbeatMs,
      pausedSince: (atMs) => traffic.wasPaused([leader, candidate], atMs, stoodMs),
      cutFromLeader,
      cutToLeader: traffic.isCut(candidate, leader, stoodMs),
    });
    return traffic.isComplete || cause === 'paused' || cutFromLeader ? cause : null;
  };

  /** Why `leader` did not hear a majority in time (CheckQuorum); null when unknown. */
  readonly ofQuorumLoss = (leader: NodeId, steppedDownMs: number): SpuriousCause | null => {
    const exchanges = this.#votersAt(steppedDownMs)
      .filter((server) => server !== leader)
      .map((follower) => this.#exchange(leader, follower, steppedDownMs));
    const cause = causeOfQuorumLoss(exchanges, steppedDownMs, this.#heartbeatMs);
    return this.#traffic.isComplete || cause !== 'lateHeartbeat' ? cause : null;
  };

  #exchange(leader: NodeId, follower: NodeId, untilMs: number): Exchange {
    const traffic = this.#traffic;
    const pausedSince = (atMs: number): boolean => traffic.wasPaused([leader, follower], atMs, untilMs);
    const cutTo = traffic.isCut(leader, follower, untilMs);
    const cutFrom = traffic.isCut(follower, leader, untilMs);
    const requests = traffic.requests(leader, follower, untilMs);
    if (traffic.isComplete) {
      const answers = traffic.answers(follower, leader, untilMs);
      return { requests, answers, pausedSince, cutTo, cutFrom };
    }
    // A follower that was neither paused nor cut off is taken to have answered all along.
    const answered = !cutTo && !cutFrom && !pausedSince(-Infinity);
    const answers = answered ? [{ atMs: untilMs, arrivesMs: untilMs }] : [];
    return { requests, answers, pausedSince, cutTo, cutFrom };
  }
}

/** The time in which a server did not hear its leader, until it stood for election. */
export interface MissedHeartbeat {
  /** AppendEntries from the leader, in order of sending. */
  readonly sent: readonly SentMessage[];
  readonly stoodMs: number;
  readonly heartbeatMs: number;
  /** Was the server, or its leader, paused at some time since then? */
  readonly pausedSince: (atMs: number) => boolean;
  /** Is the link from the leader cut, and the link to it? */
  readonly cutFromLeader: boolean;
  readonly cutToLeader: boolean;
}

/** A heartbeat sent later than this was held up by a stall, ms. */
const HARMLESS_LATENESS_MS = 0.25;

/** Why a server did not hear its leader in time. */
export function causeOfMissedHeartbeat(missed: MissedHeartbeat): SpuriousCause {
  const { sent, stoodMs, heartbeatMs, pausedSince, cutFromLeader, cutToLeader } = missed;
  const heard = sent.findLast(({ arrivesMs }) => arrivesMs <= stoodMs);
  if (pausedSince(heard?.arrivesMs ?? -Infinity)) return 'paused';
  if (cutFromLeader) return cutToLeader ? 'lostDatagrams' : 'asymmetricLink';
  const since = sent.filter(({ atMs }) => atMs > (heard?.atMs ?? -Infinity));
  if (since.some(({ arrivesMs }) => arrivesMs === Infinity)) return 'lostDatagrams';
  const overdueMs = stoodMs - (sent.at(-1)?.atMs ?? -Infinity) - heartbeatMs;
  return overdueMs > HARMLESS_LATENESS_MS ? 'stall' : 'lateHeartbeat';
}

/** What a leader and one follower sent each other until the leader stepped down. */
export interface Exchange {
  /** AppendEntries, in order of sending. */
  readonly requests: readonly SentMessage[];
  /** Answers to them, in order of sending. */
  readonly answers: readonly SentMessage[];
  /** Was the leader, or the follower, paused at some time since then? */
  readonly pausedSince: (atMs: number) => boolean;
  /** Is the link to the follower cut, and the link from it? */
  readonly cutTo: boolean;
  readonly cutFrom: boolean;
}

/**
 * Why a leader with CheckQuorum did not hear a majority in time (thesis §6.2). One answer more would have been enough:
 * that of the follower whose last answer is the oldest within a majority. The cause is why that answer is so old.
 *
 * @param exchanges one for each other voter
 */
export function causeOfQuorumLoss(
  exchanges: readonly Exchange[],
  steppedDownMs: number,
  heartbeatMs: number,
): SpuriousCause | null {
  const byLastAnswer = exchanges
    .map((exchange) => ({ exchange, heard: lastHeard(exchange.answers, steppedDownMs) }))
    .sort((a, b) => (b.heard?.arrivesMs ?? -Infinity) - (a.heard?.arrivesMs ?? -Infinity));
  // The leader itself is one of the majority.
  const decisive = byLastAnswer[majorityOf(exchanges.length + 1) - 2];
  return decisive === undefined
    ? null
    : causeOfSilence(decisive.exchange, decisive.heard, steppedDownMs, heartbeatMs);
}

function lastHeard(answers: readonly SentMessage[], byMs: number): SentMessage | undefined {
  return answers.reduce<SentMessage | undefined>(
    (last, answer) =>
      answer.arrivesMs <= byMs && answer.arrivesMs >= (last?.arrivesMs ?? -Infinity) ? answer : last,
    undefined,
  );
}

/** Why a leader heard nothing more of one follower. @param heard the follower's last answer that arrived */
function causeOfSilence(
  { requests, answers, pausedSince, cutTo, cutFrom }: Exchange,
  heard: SentMessage | undefined,
  steppedDownMs: number,
  heartbeatMs: number,
): SpuriousCause {
  if (pausedSince(heard?.arrivesMs ?? -Infinity)) return 'paused';
  if (cutTo || cutFrom) return cutTo && cutFrom ? 'lostDatagrams' : 'asymmetricLink';

  const answeredAtMs = heard?.atMs ?? -Infinity;
  const lastAnswered = requests.findLast(({ arrivesMs }) => arrivesMs <= answeredAtMs);
  // A leader that wakes up late sends heartbeats before it notices that nobody has answered: those do not count.
  const unanswered = requests.filter(
    ({ atMs }) => atMs > (lastAnswered?.atMs ?? -Infinity) && atMs < steppedDownMs,
  );
  const unheard = answers.filter(({ atMs }) => atMs > answeredAtMs && atMs <= steppedDownMs);
  if ([...unanswered, ...unheard].some(({ arrivesMs }) => arrivesMs === Infinity)) return 'lostDatagrams';

  // Half an interval is more than a timer's usual lateness, and less than costs a leader its answers.
  const harmlessMs = heartbeatMs / 2;
  const sendingMs = [...(lastAnswered === undefined ? [] : [lastAnswered]), ...unanswered].map(
    ({ atMs }) => atMs,
  );
  const leaderStalled = [...sendingMs.slice(1), steppedDownMs].some(
    (nextMs, i) => nextMs - (sendingMs[i] ?? nextMs) - heartbeatMs > harmlessMs,
  );
  const followerStalled = unanswered.some(({ arrivesMs }) => {
    const answer = unheard.find(({ atMs }) => atMs >= arrivesMs);
    return (answer?.atMs ?? steppedDownMs) - arrivesMs > harmlessMs;
  });
  return leaderStalled || followerStalled ? 'stall' : 'lateHeartbeat';
}
