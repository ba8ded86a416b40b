import type { Socket } from 'node:net';
import { monotonicMs } from '../../shared/basics/time';
import { setFineTimeout } from '../../node/fineTimeout';

/** Bytes under way; null: the connection's end. */
interface UnderWay {
  readonly bytes: Buffer | null;
  /** When they arrive, monotonic ms; Infinity while the link is cut. */
  dueMs: number;
}

/** Timers have whole ms and fire up to one late: rounded like this they are as often early as late, ms. */
const EARLY_MS = 0.6;

/** One direction of a connection: what comes from one socket reaches the other in order, each part after its time. */
export class DelayedPipe {
  readonly #to: Socket;
  readonly #holdMs: () => number;
  readonly #underWay: UnderWay[] = [];
  #lastDueMs = 0;
  #cancelWait: (() => void) | null = null;

  /** @param holdMs how long what is sent now is under way; Infinity: for as long as `changed` is not called */
  constructor(to: Socket, holdMs: () => number) {
    this.#to = to;
    this.#holdMs = holdMs;
  }

  /** @param bytes null: the sender has closed the connection */
  send(bytes: Buffer | null): void {
    const holdMs = this.#holdMs();
    if (holdMs === 0 && this.#underWay.length === 0) {
      this.#deliver(bytes);
      return;
    }
    this.#underWay.push({ bytes, dueMs: this.#dueMs(holdMs) });
    this.#attend();
  }

  /** The link may have been mended: what was held back is sent again. */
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

  /** Nothing overtakes what was sent before. */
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
