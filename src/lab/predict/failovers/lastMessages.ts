import { majorityOf, type NodeId } from '../../../shared/basics/ids';
import { delayQuantile, medianOf } from '../../../shared/delays/delayTail';
import { linkDelay, linkDelays, slowestLink } from '../../../shared/delays/places';
import { resendDelays, retransmissionOn } from '../../../shared/delays/retransmission';
import type { ElectionRules } from '../../../shared/systems/elections';
import type { FailoverDelays } from './failoverDelays';
import type { FailoverEnvironment } from './failoverEnvironment';
import { crashRandom } from './crashRandom';

/** Maximum number of in-flight messages simulated per stream of heartbeats or commands. */
const MOST_UNDER_WAY = 40;
/** A number of losses in a row is left out if it holds up a link at fewer crashes than this share. */
const RAREST_HOLD_UP = 0.002;
/** Tolerance for floating-point error, so that a command waits for its own write. */
const ROUNDING = 1e-9;

/** The messages that a follower receives from a leader that crashes at time 0. */
interface Received {
  /** Arrival time of the last message that precedes `laterMs`. */
  heardMs: number;
  /** Arrival times of the messages that a timeout or another server's request may precede. */
  readonly laterMs: number[];
  /** Number of the leader's last entries that the follower lacks until `completeMs`. */
  missing: number;
  /** Arrival time of the last of those entries. Infinity if they are lost for good. */
  completeMs: number;
}

/** A message on a TCP connection, with the time at which it would arrive if no earlier one held it up. */
interface Streamed {
  readonly sentMs: number;
  readonly atMs: number;
  readonly isCommand: boolean;
}

/** Draws the heartbeats, client commands and commit notices that a leader sends before it crashes at time 0. */
export class LastMessages {
  readonly #rules: ElectionRules;
  /** Copies of what every draw reads, because rules have many shapes, which makes reading them slow. */
  readonly #intervalMs: number;
  readonly #areApart: boolean;
  readonly #loss: number;
  readonly #environment: FailoverEnvironment;
  readonly #delays: FailoverDelays;
  /** A delay that hardly any message exceeds. */
  readonly #slowMs: number;
  /** The number of heartbeats that can be in flight. */
  readonly #underWay: number;
  /** Whether no message is lost or overtaken. */
  readonly #isOrderly: boolean;
  /** Time until which nothing but the leader's messages can happen after the crash. */
  readonly #quietMs: number;
  /** Time between two client commands; Infinity without load. */
  readonly #commandsEveryMs: number;
  /** Cached `#noticeAfterMs`, indexed by the leader's and the follower's node id. */
  readonly #notices: number[][] = [];
  readonly #received: Received = { heardMs: NaN, laterMs: [NaN], missing: 0, completeMs: Infinity };
  /** The messages of the current draw, if later ones can wait for earlier ones. */
  #stream: Streamed[] | null;
  /** With blocking writes, when each of the last commands and all before it are durable at the leader, latest first. */
  readonly #durableMs: number[];
  #heartbeatMs = NaN;
  /** Time between the last two heartbeats. */
  #lastGapMs = NaN;
  #commandMs = NaN;

  constructor(rules: ElectionRules, environment: FailoverEnvironment, delays: FailoverDelays) {
    const { clientLoadPerSecond = 0, loss } = environment;
    const againMs = rules.retransmits === true ? longestResendMs(rules.heartbeatMs, environment) : 0;
    this.#rules = rules;
    this.#intervalMs = rules.heartbeatMs;
    this.#areApart = rules.heartbeatsApart === true;
    this.#loss = loss;
    this.#environment = environment;
    this.#delays = delays;
    this.#slowMs = delayQuantile(0.999, slowestLink(environment)) + againMs;
    this.#underWay = Math.min(MOST_UNDER_WAY, Math.ceil(this.#slowMs / rules.heartbeatMs));
    const links = linkDelays(environment);
    this.#isOrderly = loss === 0 && links.every(({ kind }) => kind === 'fixed');
    this.#stream = rules.retransmits === true && !this.#isOrderly ? [] : null;
    this.#quietMs = this.#isOrderly ? medianOf(links[0]) : 0;
    this.#commandsEveryMs = 1000 / clientLoadPerSecond;
    const blockingMs = rules.writesBeforeSending ? 2 * delayQuantile(0.999, environment.persist) : 0;
    const blocking = Math.min(MOST_UNDER_WAY, Math.ceil(blockingMs / this.#commandsEveryMs));
    this.#durableMs = Array<number>(blocking).fill(0);
  }

  /** Draws where the crash falls between two heartbeats and between two commands, uniformly. */
  crash(): void {
    const heartbeatMs = this.#intervalMs;
    this.#heartbeatMs = -heartbeatMs * crashRandom();
    // If every message arrives, and in order, only the last heartbeat counts.
    const isExtra = this.#environment.synchronisedHeartbeat === true && !this.#isOrderly;
    this.#lastGapMs = heartbeatMs * (isExtra ? crashRandom() : 1);
    if (this.#commandsEveryMs < Infinity) this.#commandMs = -this.#commandsEveryMs * crashRandom();
    let durableMs = -Infinity;
    for (let before = this.#durableMs.length - 1; before >= 0; before--) {
      const writtenMs = this.#commandMs - before * this.#commandsEveryMs + this.#delays.writeMs();
      this.#durableMs[before] = durableMs = Math.max(durableMs, writtenMs);
    }
  }

  /** Takes back the last writes, because they would have deposed the leader before its crash. */
  unblock(): void {
    this.#durableMs.fill(-Infinity);
  }

  /** Draws what one follower receives. The result is valid until the next call. */
  draw(leader: NodeId, follower: NodeId): Readonly<Received> {
    const heartbeatMs = this.#intervalMs;
    const received = this.#received;
    received.heardMs = -Infinity;
    while (received.laterMs.length > 0) received.laterMs.pop();
    received.missing = 0;
    let sentMs = this.#areApart ? -heartbeatMs * crashRandom() : this.#heartbeatMs;
    for (
      let before = 0;
      before <= this.#underWay || this.#mayMatter(sentMs, before) || this.#isSilent();
      before++
    ) {
      this.#send(leader, follower, sentMs);
      sentMs -= before === 0 ? this.#lastGapMs : heartbeatMs;
    }
    let areAllUnderWay = received.heardMs === -Infinity;
    if (this.#commandsEveryMs < Infinity) this.#sendCommands(leader, follower);
    if (this.#stream !== null) {
      this.#receiveInOrder(this.#stream);
      areAllUnderWay ||= received.heardMs === -Infinity;
    }
    // Messages in flight beyond `MOST_UNDER_WAY` are left out, so the follower starts with the first of the others.
    // An older command is not the last that it heard.
    if (areAllUnderWay) received.heardMs = received.laterMs.sort((a, b) => b - a).pop() ?? 0;
    return received;
  }

  /** Replaces the arrivals with those of a TCP connection, on which no message overtakes another. */
  #receiveInOrder(stream: Streamed[]): void {
    const received = this.#received;
    received.heardMs = -Infinity;
    while (received.laterMs.length > 0) received.laterMs.pop();
    // Heartbeats are drawn latest first, and sorting them would take a fifth of the simulation's time.
    if (this.#commandsEveryMs === Infinity) stream.reverse();
    else stream.sort((a, b) => a.sentMs - b.sentMs);
    let latestMs = -Infinity;
    for (const { atMs, isCommand } of stream) {
      if (atMs > latestMs) this.#arrive((latestMs = atMs));
      if (!isCommand || latestMs <= this.#quietMs) continue;
      received.missing += 1;
      received.completeMs = latestMs;
    }
    this.#stream = [];
  }

  #isSilent(): boolean {
    return this.#received.heardMs === -Infinity && this.#received.laterMs.length === 0;
  }

  /** Whether a message sent at this time can arrive after `Received.heardMs`. */
  #mayMatter(sentMs: number, before: number): boolean {
    return before <= MOST_UNDER_WAY && this.#leavesMs(sentMs) + this.#slowMs > this.#received.heardMs;
  }

  /** Returns when a message that is ready at `sentMs` leaves a leader whose writes may block it. */
  #leavesMs(sentMs: number): number {
    if (this.#durableMs.length === 0) return sentMs;
    const before = Math.ceil((this.#commandMs - sentMs) / this.#commandsEveryMs - ROUNDING);
    return Math.max(sentMs, this.#durableMs[Math.max(0, before)] ?? sentMs);
  }

  /** @returns false if the message is lost for good. One that a write holds until the crash reaches no follower. */
  #send(leader: NodeId, follower: NodeId, sentMs: number, isCommand = false): boolean {
    const leavesMs = this.#leavesMs(sentMs);
    if (leavesMs > 0) return true;
    if (this.#stream === null && crashRandom() < this.#loss) return false;
    const atMs = leavesMs + this.#delays.deliveredMs('heartbeat', leader, follower);
    this.#stream?.push({ sentMs, atMs, isCommand });
    this.#arrive(atMs);
    return true;
  }

  #arrive(atMs: number): void {
    const received = this.#received;
    if (atMs <= this.#quietMs) received.heardMs = Math.max(received.heardMs, atMs);
    else received.laterMs.push(atMs);
  }

  /**
   * Sends the last commands. The follower refuses the message that follows a lost entry, and the leader then resends
   * the entry, unless it has crashed by then.
   */
  #sendCommands(leader: NodeId, follower: NodeId): void {
    const loss = this.#loss;
    const everyMs = this.#commandsEveryMs;
    const noticeMs = this.#noticeAfterMs(leader, follower);
    const roundTripMs = loss > 0 ? this.#roundTripMs(leader, follower) : 0;
    const nextMs = Math.min(everyMs, this.#intervalMs);
    for (let before = 0; before <= MOST_UNDER_WAY; before++) {
      const sentMs = this.#commandMs - before * everyMs;
      const mayStayLost = loss > 0 && sentMs + nextMs + roundTripMs > 0;
      // A leader announces a commit only to a follower that has acknowledged every entry.
      const isAnnounced = noticeMs < everyMs && sentMs + noticeMs < 0;
      if (!mayStayLost && !this.#mayMatter(sentMs + (isAnnounced ? noticeMs : 0), before)) return;
      if (this.#send(leader, follower, sentMs, true)) {
        if (isAnnounced) this.#send(leader, follower, sentMs + noticeMs);
      } else if (Math.min(sentMs + everyMs, this.#heartbeatAfterMs(sentMs)) + roundTripMs > 0) {
        this.#received.missing = before + 1;
      }
    }
  }

  #heartbeatAfterMs(ms: number): number {
    const heartbeatMs = this.#intervalMs;
    return this.#heartbeatMs + Math.ceil((ms - this.#heartbeatMs) / heartbeatMs) * heartbeatMs;
  }

  /** Returns the typical time from a command until the leader announces its commit to this follower, or Infinity. */
  #noticeAfterMs(leader: NodeId, follower: NodeId): number {
    if (this.#rules.announcesCommits !== true) return Infinity;
    const known = (this.#notices[leader] ??= []);
    return (known[follower] ??=
      Math.max(this.#roundTripMs(leader, follower), this.#majorityRoundTripMs(leader)) +
      (this.#rules.writesBeforeSending ? 2 : 1) * medianOf(this.#environment.persist));
  }

  #majorityRoundTripMs(leader: NodeId): number {
    const roundTripsMs = this.#delays.present.map((node) =>
      node === leader ? 0 : this.#roundTripMs(leader, node),
    );
    return roundTripsMs.sort((a, b) => a - b)[majorityOf(this.#environment.nodes) - 1] ?? Infinity;
  }

  #roundTripMs(a: NodeId, b: NodeId): number {
    return medianOf(linkDelay(this.#environment, a, b)) + medianOf(linkDelay(this.#environment, b, a));
  }
}

/** Returns the longest retransmission that may be under way at a crash, ms. */
function longestResendMs(heartbeatMs: number, environment: FailoverEnvironment): number {
  const delays = resendDelays(retransmissionOn(slowestLink(environment), heartbeatMs), environment.loss);
  return delays.findLast(({ ms, chance }) => (chance * ms) / heartbeatMs >= RAREST_HOLD_UP)?.ms ?? 0;
}
