import type { Distribution } from '../../shared/delays/distribution';
import { delayQuantile } from '../../shared/delays/delayTail';
import { linkTable, slowestLink, type Places } from '../../shared/delays/places';
import type { NodeId } from '../../shared/basics/ids';
import type { ElectionRules } from '../../shared/systems/elections';
import type { Random } from '../../node/random';
import { drawDelayMs } from '../../node/transport/delay';
import { drawRetransmissionsMs, retransmissionsMs } from '../basics/retransmission';

/** The environment of a failover; the system's rules come on top. */
export interface FailoverEnvironment {
  readonly nodes: number;
  /** One way, of every message; with places, of those within a site. */
  readonly latency: Distribution;
  /** Each failover begins with the leader that the one before has left. Absent or null: all links are alike. */
  readonly places?: Places | null | undefined;
  /** One durable write. */
  readonly persist: Distribution;
  /** How late a server notices its timer, unless a message wakes it; absent: at once. */
  readonly reaction?: Distribution;
  /** How late a timer fires, whatever arrives meanwhile; absent: on time. */
  readonly timerNoise?: Distribution | undefined;
  /** What processes add to a heartbeat or a message of PreVote, which no write delays; absent: nothing. */
  readonly handling?: Distribution;
  /** Independent probability that a message vanishes; below 1. */
  readonly loss: number;
  /** Who leads before every crash; absent: the winner of the previous failover. */
  readonly leader?: NodeId | undefined;
  /** Servers that take no part, not counting the dead leader; absent: none. */
  readonly absent?: number;
  /** Evenly spaced commands, which followers hear of besides heartbeats; absent: none. */
  readonly clientLoadPerSecond?: number;
}

export type FailoverMessage = 'preVoteRequest' | 'preVote' | 'voteRequest' | 'vote' | 'heartbeat';

/** Messages that a leader sends again and again. */
interface Train {
  readonly everyMs: number;
  /** How many can be in flight at the crash. */
  readonly underWay: number;
  /** Does each follower get them at times of its own? */
  readonly apart: boolean;
  /** From the last one until the crash; where they are apart, drawn for each follower. */
  sinceLastMs: number;
}

/** The most of them that a simulation follows. */
const MOST_UNDER_WAY = 20;

/** How long messages, writes and timers take in failovers. Each call draws a new value. */
export class FailoverDelays {
  readonly #environment: FailoverEnvironment;
  readonly #random: Random;
  readonly #retransmits: boolean;
  readonly #linkDelay: (from: NodeId, to: NodeId) => Distribution;
  /** What followers hear of their leader: heartbeats, and clients' commands where there are any. */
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

  /** A leader crashes at time 0, at any moment between two of its messages. */
  crash(): void {
    for (const train of this.#trains) train.sinceLastMs = train.everyMs * this.#random();
  }

  /** When a follower hears the leader that has crashed for the last time; that message may be in flight at the crash. */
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

  /** From when a message is sent until its receiver acts upon it; Infinity when it is lost. */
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

  /** Of a vote it is part of the write. */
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

  /** How late a timer is noticed. */
  reactionMs(): number {
    const { reaction } = this.#environment;
    return reaction === undefined ? 0 : drawDelayMs(reaction, this.#random);
  }
}
