import type { MessageKind, MessageTrace } from '../../../shared/cluster/control/toLab';
import { EvenSample } from '../../../shared/basics/evenSample';

/** Minimum time a message is shown in flight, ms. A loopback datagram would arrive before it could be drawn. */
export const SHORTEST_TRAVEL_MS = 260;
/**
 * Delay with which messages are drawn, ms, so that each starts at its sender although traces arrive in late batches.
 */
export const DRAW_BEHIND_MS = 90;
/** Fraction of its link that a lost message travels before it fades out. */
const LOST_AT = 0.5;
/** Rate of routine messages, per second, above which only a sample is drawn. The `RARE` kinds are exempt. */
const MOST_PER_SECOND = 130;
const RATE_OVER_MS = 1000;
const RARE: ReadonlySet<MessageKind> = new Set<MessageKind>([
  'preVote',
  'requestVote',
  'voteGranted',
  'voteRefused',
  'timeoutNow',
  'transferRequest',
]);

export interface DrawnMessage {
  readonly trace: Pick<MessageTrace, 'from' | 'to' | 'kind'>;
  /** Position of the message along its link, from 0 (sender) to 1 (receiver). */
  readonly progress: number;
  /** Fade-out progress of a lost message, from 0 to 1. Always 0 while travelling and for delivered messages. */
  readonly fade: number;
  readonly chosen?: boolean;
}

export interface MessagesToDraw {
  /** Sampling interval: one in this many common messages (heartbeats, appends) is drawn. */
  readonly every: number;
  at(nowMs: number): DrawnMessage[];
}

/** Tracks messages between sending and arrival for animation, outside Vue's reactivity. */
export class MessagesInFlight implements MessagesToDraw {
  #traces: MessageTrace[] = [];
  readonly #common = new EvenSample();
  #every = 1;
  #since: { readonly atMs: number; readonly seen: number } | null = null;

  get every(): number {
    return this.#every;
  }

  /** Adds traced messages, sampling the common kinds, and drops messages that have arrived by lab time `nowMs`. */
  add(traces: readonly MessageTrace[], nowMs: number): void {
    this.#forget(nowMs);
    for (const trace of traces)
      if (RARE.has(trace.kind) || this.#common.takes(this.#every)) this.#traces.push(trace);
    const seen = this.#common.offered;
    this.#since ??= { atMs: nowMs, seen };
    const spanMs = nowMs - this.#since.atMs;
    if (spanMs < RATE_OVER_MS) return;
    const perSecond = ((seen - this.#since.seen) / spanMs) * 1000;
    this.#every = Math.max(1, Math.ceil(perSecond / MOST_PER_SECOND));
    this.#since = { atMs: nowMs, seen };
  }

  clear(): void {
    this.#traces = [];
  }

  /** Returns a copy of the messages now in flight that later calls do not change. */
  copy(): MessagesInFlight {
    const copy = new MessagesInFlight();
    copy.#traces = [...this.#traces];
    copy.#every = this.#every;
    return copy;
  }

  /** Returns the messages in flight at lab time `nowMs`, and drops those that have arrived. */
  at(nowMs: number): DrawnMessage[] {
    this.#forget(nowMs);
    const shownMs = nowMs - DRAW_BEHIND_MS;
    return this.#traces
      .filter((trace) => trace.atMs <= shownMs)
      .map((trace) => {
        const part = (shownMs - trace.atMs) / travelMs(trace);
        if (trace.delayMs !== null) return { trace, progress: part, fade: 0 };
        return part < LOST_AT
          ? { trace, progress: part, fade: 0 }
          : { trace, progress: LOST_AT, fade: (part - LOST_AT) / (1 - LOST_AT) };
      });
  }

  #forget(nowMs: number): void {
    const shownMs = nowMs - DRAW_BEHIND_MS;
    this.#traces = this.#traces.filter((trace) => shownMs - trace.atMs < travelMs(trace));
  }
}

function travelMs(trace: MessageTrace): number {
  return Math.max(trace.delayMs ?? 0, SHORTEST_TRAVEL_MS);
}
