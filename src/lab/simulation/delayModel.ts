import type { Distribution } from '../../shared/delays/distribution';
import type { NodeId } from '../../shared/basics/ids';
import type { LinkConditions } from '../../shared/cluster/linkConditions';
import { linkTable } from '../../shared/delays/places';
import { nextMessageMs, retransmissionOn, type Retransmission } from '../../shared/delays/retransmission';
import type { Experiment } from '../../shared/experiment/experiment';
import type { Message } from '../../node/raft/types';
import type { Random } from '../../node/random';
import { BurstyLinks } from '../../node/transport/burstyLinks';
import { drawDelayMs } from '../../node/transport/delay';
import { drawMessageResentMs, TcpStreams } from '../../node/transport/tcpStreams';

/** How long messages, writes and timers take. Each call draws a new value. */
export interface DelayModel {
  /** Whether every message waits for its sender's writes, not only those that depend on them. */
  readonly hasBlockingWrites?: boolean;
  /**
   * Draws the one-way delay of a message sent at `sentMs`, ms. Returns Infinity if the message is lost.
   *
   * @param own conditions specific to the message's link, if any
   */
  messageDelayMs(message: Message, sentMs: number, own?: LinkConditions): number;
  /** Draws whether a message is duplicated on a link with these conditions. If omitted, none is duplicated. */
  arrivesTwice?(own: LinkConditions): boolean;
  /** Draws the time from a message's arrival until the server handles it, ms. */
  reactionMs(): number;
  persistDelayMs(node: NodeId): number;
  timerLateMs(): number;
}

/** A delay that is the sum of one draw from each distribution. */
export type SummedDelay = readonly Distribution[];

export function drawSumMs(delay: SummedDelay, random: Random): number {
  let sum = 0;
  for (const distribution of delay) sum += drawDelayMs(distribution, random);
  return sum;
}

/**
 * Minimum message delay, ms. It ensures that simultaneous timers all fire before any message they cause arrives.
 * Without it, equal timeouts would never split votes on a zero-latency network.
 */
export const SHORTEST_DELAY_MS = 1e-6;

const linkOf = ({ from, to }: Message): number => from * 0x1_0000 + to;

export class SimulatedDelays implements DelayModel {
  readonly hasBlockingWrites: boolean;
  /** Returns the default delay of a link, used unless the link's conditions override it. */
  readonly latency: (from: NodeId, to: NodeId) => SummedDelay;
  /** Per-node write delays that override the environment's, indexed by node id. */
  #persist: (Distribution | undefined)[] = [];
  readonly #experiment: Experiment;
  readonly #source: { readonly random: Random };
  readonly #burstyLinks: BurstyLinks;
  /** Null unless messages travel over TCP. */
  readonly #streams: TcpStreams | null;
  readonly #retransmission: (from: NodeId, to: NodeId) => Retransmission;

  /** @param source holds the current trial's random number generator */
  constructor(experiment: Experiment, source: { readonly random: Random }) {
    const { cluster, environment } = experiment;
    this.latency = linkTable(cluster, (delay) => [delay, environment.ownLatency]);
    this.#experiment = experiment;
    this.#source = source;
    this.#burstyLinks = new BurstyLinks(() => source.random());
    this.hasBlockingWrites = cluster.blockingWrites === true;
    this.#streams = cluster.transport === 'tcp' ? new TcpStreams() : null;
    this.#retransmission = linkTable(cluster, (delay) => retransmissionOn(delay, nextMessageMs(cluster)));
  }

  /** Resets the links and disk delays for a new attempt at a trial. */
  clear(): void {
    if (this.#experiment.environment.lossBursts !== null) this.#burstyLinks.clear();
    this.#streams?.clear();
    this.#persist = [];
    for (const { node, delay } of this.#experiment.conditions.slowDisks) this.#persist[node] = delay;
  }

  /** Returns a node's own write delay, or null if it has the environment's. */
  ownPersist(node: NodeId): Distribution | null {
    return this.#persist[node] ?? null;
  }

  /** Sets the delay of a node's durable writes. Null restores the initial delay. */
  setPersist(node: NodeId, delay: Distribution | null): void {
    const { slowDisks } = this.#experiment.conditions;
    this.#persist[node] = delay ?? slowDisks.find((disk) => disk.node === node)?.delay;
  }

  messageDelayMs(message: Message, sentMs: number, own?: LinkConditions): number {
    const { cluster } = this.#experiment;
    const loss = own?.loss ?? cluster.loss;
    const link = linkOf(message);
    if (this.#streams === null)
      return this.#isLost(link, loss, sentMs, 0) ? Infinity : this.#linkMs(message, own);
    if (loss === 1) return Infinity;
    const retransmission = own?.delay
      ? retransmissionOn(own.delay, nextMessageMs(cluster))
      : this.#retransmission(message.from, message.to);
    const resentAfterMs = drawMessageResentMs(message, retransmission, (afterMs) =>
      this.#isLost(link, loss, sentMs, afterMs),
    );
    return this.#streams.delayMs(link, sentMs, this.#linkMs(message, own), resentAfterMs);
  }

  /** Whether a retransmission delays the latest message on this message's link. */
  isHeldUp(message: Message): boolean {
    return this.#streams?.isHeldUp(linkOf(message)) ?? false;
  }

  #isLost(link: number, loss: number, sentMs: number, afterMs: number): boolean {
    const { lossBursts } = this.#experiment.environment;
    if (loss > 0 && this.#source.random() < loss) return true;
    return lossBursts !== null && this.#burstyLinks.loses(link, lossBursts, sentMs, afterMs);
  }

  #linkMs({ from, to }: Message, own: LinkConditions | undefined): number {
    const latency = own?.delay
      ? [own.delay, this.#experiment.environment.ownLatency]
      : this.latency(from, to);
    return Math.max(SHORTEST_DELAY_MS, drawSumMs(latency, this.#source.random));
  }

  arrivesTwice({ duplicate = 0 }: LinkConditions): boolean {
    return duplicate > 0 && this.#source.random() < duplicate;
  }

  reactionMs(): number {
    return drawDelayMs(this.#experiment.environment.reaction, this.#source.random);
  }

  persistDelayMs(node: NodeId): number {
    const { persist } = this.#experiment.environment;
    return drawDelayMs(this.#persist[node] ?? persist, this.#source.random);
  }

  timerLateMs(): number {
    return drawDelayMs(this.#experiment.environment.timerNoise, this.#source.random);
  }
}
