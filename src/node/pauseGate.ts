import type { HoldableClock } from './clock';

/** Size of the emulated socket receive buffer of a paused node. Datagrams beyond it are dropped. */
const MAX_DATAGRAM_BYTES = 4 << 20;
/** Approximate buffer space that a kernel uses per datagram in addition to the payload. */
const DATAGRAM_OVERHEAD_BYTES = 768;

/**
 * Pauses a node without a signal, which Windows lacks. While the gate is closed, the node's clock is held, and
 * datagrams, control messages and completed log writes wait in order, as they would for a stopped process.
 */
export class PauseGate {
  /** Inputs queued during a pause, or null if the node is not paused. */
  #waiting: (() => void)[] | null = null;
  #datagramBytes = 0;

  constructor(private readonly clock: Pick<HoldableClock, 'hold' | 'release'>) {}

  pause(): void {
    this.#waiting ??= [];
    this.clock.hold();
  }

  /** Handles queued inputs and then resumes timers, so that a follower reads its heartbeats before it times out. */
  resume(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    this.#datagramBytes = 0;
    for (const handle of waiting) handle();
    this.clock.release();
  }

  pass(handle: () => void): void {
    if (this.#waiting === null) handle();
    else this.#waiting.push(handle);
  }

  /** Wraps a socket listener so that datagrams are queued during a pause, and dropped once the queue is full. */
  datagrams<Source>(receive: (datagram: Buffer, source: Source) => void): typeof receive {
    return (datagram, source) => {
      if (this.#waiting === null) {
        receive(datagram, source);
        return;
      }
      this.#datagramBytes += datagram.length + DATAGRAM_OVERHEAD_BYTES;
      if (this.#datagramBytes > MAX_DATAGRAM_BYTES) return;
      this.#waiting.push(() => {
        receive(datagram, source);
      });
    };
  }
}
