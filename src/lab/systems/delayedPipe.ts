import type { Socket } from 'node:net';
import { monotonicMs } from '../../shared/basics/time';
import { setFineTimeout } from '../../node/fineTimeout';

/** A chunk of bytes in flight on a delayed connection. Null `bytes` marks the end of the stream. */
interface UnderWay {
  readonly bytes: Buffer | null;
  /** Delivery time, monotonic ms. Infinity while the link is cut. */
  dueMs: number;
}

/** Offset subtracted from timer delays, ms. Timers fire up to 1 ms late, so this centres the error on zero. */
const EARLY_MS = 0.6;

/** One direction of a TCP connection, which forwards chunks in order, each after a simulated link delay. */
export class DelayedPipe {
  readonly #to: Socket;
  readonly #holdMs: () => number;
  readonly #underWay: UnderWay[] = [];
  #lastDueMs = 0;
  #cancelWait: (() => void) | null = null;

  /** @param holdMs returns the delay for a chunk sent now; Infinity holds the chunk until `changed` releases it */
  constructor(to: Socket, holdMs: () => number) {
    this.#to = to;
    this.#holdMs = holdMs;
  }

  /** Forwards a chunk after the link's delay. @param bytes null if the sender has closed the connection */
  send(bytes: Buffer | null): void {
    const holdMs = this.#holdMs();
    if (holdMs === 0 && this.#underWay.length === 0) {
      this.#deliver(bytes);
      return;
    }
    this.#underWay.push({ bytes, dueMs: this.#dueMs(holdMs) });
    this.#attend();
  }

  /** Call when the link changes. Releases the chunks held back by a cut, if the link is restored. */
  changed(): void {
    if (this.#underWay.every(({ dueMs }) => dueMs < Infinity)) return;
    const holdMs = this.#holdMs();
    if (holdMs === Infinity) return;
    this.#lastDueMs = 0;
    for (const part of this.#underWay) {
      if (part.dueMs === Infinity) part.dueMs = this.#dueMs(holdMs);
      else this.#lastDueMs = part.dueMs;
    }
    this.#attend();
  }

  close(): void {
    this.#cancelWait?.();
    this.#underWay.length = 0;
  }

  /** Returns a chunk's delivery time, which is never earlier than the previous chunk's. */
  #dueMs(holdMs: number): number {
    this.#lastDueMs = Math.max(this.#lastDueMs, monotonicMs() + holdMs);
    return this.#lastDueMs;
  }

  #attend(): void {
    if (this.#cancelWait !== null) return;
    const next = this.#underWay[0];
    if (next === undefined || next.dueMs === Infinity) return;
    const waitMs = Math.round(next.dueMs - monotonicMs() - EARLY_MS);
    this.#cancelWait = setFineTimeout(() => {
      this.#cancelWait = null;
      const nowMs = monotonicMs() + EARLY_MS;
      for (let due = this.#underWay[0]; due !== undefined && due.dueMs <= nowMs; due = this.#underWay[0]) {
        this.#underWay.shift();
        this.#deliver(due.bytes);
      }
      this.#attend();
    }, waitMs);
  }

  #deliver(bytes: Buffer | null): void {
    if (this.#to.destroyed) return;
    if (bytes === null) this.#to.end();
    else this.#to.write(bytes);
  }
}
