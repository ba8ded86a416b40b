import type { Distribution } from '../../shared/delays/distribution';
import { delayQuantile } from '../../shared/delays/delayTail';
import { linkTable, slowestLink, type Places } from '../../shared/delays/places';
import type { NodeId } from '../../shared/basics/ids';
import type { ElectionRules } from '../../shared/systems/elections';
import type { Random } from '../../node/random';
import { drawDelayMs } from '../../node/transport/delay';
import { drawRetransmissionsMs, retransmissionsMs } from '../basics/retransmission';

/** The cluster, network, disks and timers of a simulated failover, independent of the system's election rules. */
export interface FailoverEnvironment {
  readonly nodes: number;
  /** One-way message delay. With `places`, it applies within a site, unless that site has its own round trip. */
  readonly latency: Distribution;
  /** Sites of the servers. Without sites, all links have the same delay distribution. */
  readonly places?: Places | null | undefined;
  readonly persist: Distribution;
  /** Delay until a server notices an expired timer, unless a message wakes it first. Defaults to none. */
  readonly reaction?: Distribution;
  /** Delay added to every timer, even if a message arrives in the meantime. Defaults to none. */
  readonly timerNoise?: Distribution | undefined;
  /** Processing time added to heartbeats and PreVote messages, which involve no disk write. Defaults to none. */
  readonly handling?: Distribution;
  /** Independent probability that a message is lost; less than 1. */
  readonly loss: number;
  /** The leader before every crash. Defaults to the winner of the previous failover. */
  readonly leader?: NodeId | undefined;
  /** Number of servers that take no part, excluding the crashed leader. Defaults to 0. */
  readonly absent?: number;
  /** Rate of evenly spaced client commands, which reset followers' timers as heartbeats do. Defaults to 0. */
  readonly clientLoadPerSecond?: number;
}

export type FailoverMessage = 'preVoteRequest' | 'preVote' | 'voteRequest' | 'vote' | 'heartbeat';

/** A periodic stream of messages from the leader: heartbeats or client commands. */
interface Train {
  readonly everyMs: number;
  /** Maximum number of the stream's messages in flight at the crash. */
  readonly underWay: number;
  /** Whether the leader sends to each follower on a separate schedule. */
  readonly apart: boolean;
  /** Time from the last message sent until the crash. Unused if `apart`, where it is drawn per follower. */
  sinceLastMs: number;
}

/** Maximum number of in-flight messages simulated per stream of heartbeats or commands. */
const MOST_UNDER_WAY = 20;

export class FailoverDelays {
  readonly #environment: FailoverEnvironment;
  readonly #random: Random;
  readonly #retransmits: boolean;
  readonly #linkDelay: (from: NodeId, to: NodeId) => Distribution;
  /** The leader's periodic messages to followers: heartbeats, and client commands if there is load. */
  readonly #trains: readonly Train[];

  constructor(
    { heartbeatMs, heartbeatsApart = false, retransmits = false }: ElectionRules,
    environment: FailoverEnvironment,
    random: Random,
  ) {
    const { clientLoadPerSecond = 0, loss } = environment;
    const againMs = retransmits && loss > 0 ? retransmissionsMs(2) : 0;
    const slowMs = delayQuantile(0.999, slowestLink(environment)) + againMs;
    const train = (everyMs: number, apart: boolean): Train => ({
      everyMs,
      underWay: Math.min(MOST_UNDER_WAY, Math.ceil(slowMs / everyMs)),
      apart,
      sinceLastMs: 0,
    });
    this.#environment = environment;
    this.#random = random;
    this.#retransmits = retransmits;
    this.#linkDelay = linkTable(environment, (delay) => delay);
    this.#trains = [
      train(heartbeatMs, heartbeatsApart),
      ...(clientLoadPerSecond === 0 ? [] : [train(1000 / clientLoadPerSecond, false)]),
    ];
  }

  /** Draws where the crash (time 0) falls between two of the leader's periodic messages, uniformly. */
  crash(): void {
    for (const train of this.#trains) train.sinceLastMs = train.everyMs * this.#random();
  }

  /** Draws the time at which a follower last hears from the crashed leader, which may be after the crash. */
  lastHeardMs(leader: NodeId, follower: NodeId): number {
    const latency = this.#linkDelay(leader, follower);
    let lastMs = -Infinity;
    for (const train of this.#trains) lastMs = Math.max(lastMs, this.#lastArrivalMs(train, latency));
    return lastMs + this.#handlingMs('heartbeat');
  }

  #lastArrivalMs({ everyMs, underWay, apart, sinceLastMs }: Train, latency: Distribution): number {
    const { loss } = this.#environment;
    const sinceMs = apart ? everyMs * this.#random() : sinceLastMs;
    let lastMs = -Infinity;
    for (let before = 0; before <= underWay || lastMs === -Infinity; before++) {
      if (this.#random() < loss && !this.#retransmits) continue;
      const sentMs = -sinceMs - before * everyMs;
      lastMs = Math.max(lastMs, sentMs + this.#underWayMs(latency));
    }
    return lastMs;
  }

  /** Draws the time from sending a message until its receiver handles it, or Infinity if it is lost. */
  messageMs(type: FailoverMessage, from: NodeId, to: NodeId): number {
    const { loss } = this.#environment;
    if (!this.#retransmits && loss > 0 && this.#random() < loss) return Infinity;
    return this.#underWayMs(this.#linkDelay(from, to)) + this.#handlingMs(type);
  }

  #underWayMs(latency: Distribution): number {
    const { loss } = this.#environment;
    return (
      drawDelayMs(latency, this.#random) + (this.#retransmits ? drawRetransmissionsMs(loss, this.#random) : 0)
    );
  }

  /** Draws a message's processing time. It is 0 for votes and vote requests, whose write time includes it. */
  #handlingMs(type: FailoverMessage): number {
    const { handling } = this.#environment;
    const isVote = type === 'voteRequest' || type === 'vote';
    return !isVote && handling !== undefined ? drawDelayMs(handling, this.#random) : 0;
  }

  writeMs(): number {
    return drawDelayMs(this.#environment.persist, this.#random);
  }

  timerNoiseMs(): number {
    const { timerNoise } = this.#environment;
    return timerNoise === undefined ? 0 : drawDelayMs(timerNoise, this.#random);
  }

  reactionMs(): number {
    const { reaction } = this.#environment;
    return reaction === undefined ? 0 : drawDelayMs(reaction, this.#random);
  }
}
