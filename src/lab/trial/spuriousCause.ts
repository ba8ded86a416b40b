import { majorityOf, type NodeId } from '../../shared/basics/ids';
import type { SpuriousCause } from '../../shared/results/trialRecord';

/** Send and arrival times of an AppendEntries request (including a heartbeat) or response. */
export interface SentMessage {
  readonly atMs: number;
  /** Arrival time in ms, or Infinity if the message was lost or the link was cut. */
  readonly arrivesMs: number;
  /** Whether it arrives late because TCP resends it, or a message ahead of it. */
  readonly isHeldUp?: boolean | undefined;
}

/** A record of the AppendEntries traffic between leaders and followers. Each engine has its own implementation. */
export interface HeartbeatTraffic {
  /** Whether messages are recorded. If false, only pauses and link cuts are known. */
  readonly isComplete: boolean;
  /** Returns the AppendEntries requests from `leader` to `follower` up to `untilMs`, in send order. */
  requests(leader: NodeId, follower: NodeId, untilMs: number): readonly SentMessage[];
  /** Returns the AppendEntries responses from `follower` to `leader` up to `untilMs`, in send order. */
  answers(follower: NodeId, leader: NodeId, untilMs: number): readonly SentMessage[];
  isCut(from: NodeId, to: NodeId, atMs: number): boolean;
  /** Returns true if any of the nodes was paused at some time from `sinceMs` to `untilMs`. */
  wasPaused(nodes: readonly NodeId[], sinceMs: number, untilMs: number): boolean;
}

/** Determines why an election began although the leader was alive. */
export class SpuriousCauses {
  readonly #votersAt: (atMs: number) => readonly NodeId[];
  readonly #heartbeatMs: number;
  readonly #traffic: HeartbeatTraffic;

  constructor(votersAt: (atMs: number) => readonly NodeId[], heartbeatMs: number, traffic: HeartbeatTraffic) {
    this.#votersAt = votersAt;
    this.#heartbeatMs = heartbeatMs;
    this.#traffic = traffic;
  }

  /**
   * Returns why `candidate` received no heartbeat from `leader` in time, or null if unknown.
   *
   * @param electedMs the start of this leadership
   */
  readonly ofMissedHeartbeat = (
    candidate: NodeId,
    leader: NodeId,
    stoodMs: number,
    electedMs?: number,
  ): SpuriousCause | null => {
    const traffic = this.#traffic;
    const cutFromLeader = traffic.isCut(leader, candidate, stoodMs);
    const cause = causeOfMissedHeartbeat({
      sent: traffic.requests(leader, candidate, stoodMs),
      stoodMs,
      electedMs,
      heartbeatMs: this.#heartbeatMs,
      pausedSince: (atMs) => traffic.wasPaused([leader, candidate], atMs, stoodMs),
      cutFromLeader,
      cutToLeader: traffic.isCut(candidate, leader, stoodMs),
    });
    return traffic.isComplete || cause === 'paused' || cutFromLeader ? cause : null;
  };

  /**
   * Returns why `leader` got no responses from a majority in time (CheckQuorum), or null if unknown.
   *
   * @param electedMs the start of this leadership. The gap since the heartbeats of an earlier one is not a stall.
   */
  readonly ofQuorumLoss = (
    leader: NodeId,
    steppedDownMs: number,
    electedMs?: number,
  ): SpuriousCause | null => {
    const exchanges = this.#votersAt(steppedDownMs)
      .filter((server) => server !== leader)
      .map((follower) => this.#exchange(leader, follower, electedMs, steppedDownMs));
    const cause = causeOfQuorumLoss(exchanges, steppedDownMs, this.#heartbeatMs);
    return this.#traffic.isComplete || cause !== 'lateHeartbeat' ? cause : null;
  };

  #exchange(leader: NodeId, follower: NodeId, electedMs: number | undefined, untilMs: number): Exchange {
    const traffic = this.#traffic;
    const pausedSince = (atMs: number): boolean => traffic.wasPaused([leader, follower], atMs, untilMs);
    const cutTo = traffic.isCut(leader, follower, untilMs);
    const cutFrom = traffic.isCut(follower, leader, untilMs);
    const requests = traffic
      .requests(leader, follower, untilMs)
      .filter(({ atMs }) => atMs >= (electedMs ?? -Infinity));
    if (traffic.isComplete) {
      const answers = traffic.answers(follower, leader, untilMs);
      return { requests, answers, electedMs, pausedSince, cutTo, cutFrom };
    }
    // Without recorded messages, assume that a follower kept responding unless it was paused or cut off.
    const answered = !cutTo && !cutFrom && !pausedSince(-Infinity);
    const answers = answered ? [{ atMs: untilMs, arrivesMs: untilMs }] : [];
    return { requests, answers, pausedSince, cutTo, cutFrom };
  }
}

/** The evidence for why a follower missed its leader's heartbeats and campaigned at `stoodMs`. */
export interface MissedHeartbeat {
  /** AppendEntries requests from the leader to the follower, in send order. */
  readonly sent: readonly SentMessage[];
  readonly stoodMs: number;
  /** The start of the leadership, if it is known. */
  readonly electedMs?: number | undefined;
  readonly heartbeatMs: number;
  /** Returns true if the follower or its leader was paused at any time since `atMs`. */
  readonly pausedSince: (atMs: number) => boolean;
  readonly cutFromLeader: boolean;
  readonly cutToLeader: boolean;
}

/** Heartbeat lateness above which the leader is considered to have stalled, ms. */
const HARMLESS_LATENESS_MS = 0.25;

export function causeOfMissedHeartbeat(missed: MissedHeartbeat): SpuriousCause {
  const { sent, stoodMs, heartbeatMs, pausedSince, cutFromLeader, cutToLeader } = missed;
  const heard = sent.findLast(({ arrivesMs }) => arrivesMs <= stoodMs);
  if (pausedSince(heard?.arrivesMs ?? -Infinity)) return 'paused';
  if (cutFromLeader) return cutToLeader ? 'lostDatagrams' : 'asymmetricLink';
  const since = sent.filter(({ atMs }) => atMs > (heard?.atMs ?? -Infinity));
  if (hasLoss(since)) return 'lostDatagrams';
  const overdueMs = stoodMs - (sent.at(-1)?.atMs ?? -Infinity) - heartbeatMs;
  const isStalled = overdueMs > HARMLESS_LATENESS_MS || wasSentLate(heard, since[0], missed);
  return isStalled ? 'stall' : 'lateHeartbeat';
}

/** Whether a loss explains why none of these messages has arrived. Over TCP, all wait for the first. */
function hasLoss(missing: readonly SentMessage[]): boolean {
  return missing[0]?.isHeldUp === true || missing.some(({ arrivesMs }) => arrivesMs === Infinity);
}

/** Whether the heartbeat that is under way lost more time at the leader, such as behind a write, than on its link. */
function wasSentLate(
  heard: SentMessage | undefined,
  next: SentMessage | undefined,
  { heartbeatMs, electedMs }: MissedHeartbeat,
): boolean {
  if (next === undefined) return false;
  // A new leader's first message is due at once.
  const dueMs = Math.max(electedMs ?? -Infinity, heard === undefined ? -Infinity : heard.atMs + heartbeatMs);
  return dueMs > -Infinity && next.atMs - dueMs > Math.max(HARMLESS_LATENESS_MS, slowerByMs(next, heard));
}

/** The messages between a leader and one follower until the leader stepped down. */
export interface Exchange {
  /** The leader's AppendEntries requests, in send order. */
  readonly requests: readonly SentMessage[];
  /** The follower's AppendEntries responses, in send order. */
  readonly answers: readonly SentMessage[];
  /** The start of the leadership, if it is known and its messages are recorded. */
  readonly electedMs?: number | undefined;
  /** Returns true if the leader or the follower was paused at any time since `atMs`. */
  readonly pausedSince: (atMs: number) => boolean;
  readonly cutTo: boolean;
  readonly cutFrom: boolean;
}

/**
 * Determines why a leader stepped down under CheckQuorum (thesis §6.2). Among the majority that responded most
 * recently, takes the follower with the oldest response and returns the cause of its silence.
 *
 * @param exchanges the leader's traffic with each other voter
 */
export function causeOfQuorumLoss(
  exchanges: readonly Exchange[],
  steppedDownMs: number,
  heartbeatMs: number,
): SpuriousCause | null {
  const isReached = ({ requests }: Exchange): boolean =>
    requests.some(({ arrivesMs }) => arrivesMs < Infinity);
  // A follower that is down sorts after the others that never answered.
  const byLastAnswer = exchanges
    .toSorted((a, b) => Number(isReached(b)) - Number(isReached(a)))
    .map((exchange) => ({ exchange, heard: lastHeard(exchange.answers, steppedDownMs) }))
    .sort((a, b) => (b.heard?.arrivesMs ?? -Infinity) - (a.heard?.arrivesMs ?? -Infinity));
  // Subtract 2: one for the 0-based index, and one because the leader counts towards the majority.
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

/** Determines why a follower's responses stopped reaching the leader. @param heard the last response that arrived */
function causeOfSilence(
  { requests, answers, electedMs, pausedSince, cutTo, cutFrom }: Exchange,
  heard: SentMessage | undefined,
  steppedDownMs: number,
  heartbeatMs: number,
): SpuriousCause {
  if (pausedSince(heard?.arrivesMs ?? -Infinity)) return 'paused';
  if (cutTo || cutFrom) return cutTo && cutFrom ? 'lostDatagrams' : 'asymmetricLink';

  const answeredAtMs = heard?.atMs ?? -Infinity;
  const lastAnswered = requests.findLast(({ arrivesMs }) => arrivesMs <= answeredAtMs);
  // Exclude heartbeats sent at the step-down itself: a leader that wakes late sends them before checking its quorum.
  const unanswered = requests.filter(
    ({ atMs }) => atMs > (lastAnswered?.atMs ?? -Infinity) && atMs < steppedDownMs,
  );
  const unheard = answers.filter(({ atMs }) => atMs > answeredAtMs && atMs <= steppedDownMs);
  if (hasLoss(unanswered) || hasLoss(unheard)) return 'lostDatagrams';

  const sendingMs = [...(lastAnswered === undefined ? [] : [lastAnswered]), ...unanswered].map(
    ({ atMs }) => atMs,
  );
  const atLeaderMs = Math.max(
    // A new leader's first message is due at once.
    lastAnswered === undefined && electedMs !== undefined ? (sendingMs[0] ?? steppedDownMs) - electedMs : 0,
    ...[...sendingMs.slice(1), steppedDownMs].map(
      (nextMs, i) => nextMs - (sendingMs[i] ?? nextMs) - heartbeatMs,
    ),
  );
  const atFollowerMs = Math.max(
    0,
    ...unanswered.map(({ arrivesMs }) => {
      const answer = unheard.find(({ atMs }) => atMs >= arrivesMs);
      return (answer?.atMs ?? steppedDownMs) - arrivesMs;
    }),
  );
  const onLinksMs = slowerByMs(unanswered[0], lastAnswered) + slowerByMs(unheard[0], heard);
  // Half a heartbeat interval is above normal timer lateness. Less counts if the links did not lose more time.
  const isStalled =
    Math.max(atLeaderMs, atFollowerMs) > heartbeatMs / 2 ||
    atLeaderMs + atFollowerMs > Math.max(heartbeatMs / 10, onLinksMs);
  return isStalled ? 'stall' : 'lateHeartbeat';
}

/** Returns how much longer a message takes on its link than an earlier one did, if there is one. */
function slowerByMs(message: SentMessage | undefined, earlier: SentMessage | undefined): number {
  const onLinkMs = (one: SentMessage | undefined): number =>
    one === undefined ? 0 : one.arrivesMs - one.atMs;
  return message === undefined ? 0 : onLinkMs(message) - onLinkMs(earlier);
}
