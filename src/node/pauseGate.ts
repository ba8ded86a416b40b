import type { HoldableClock } from './clock';

/** What a socket's receive buffer would hold. Later datagrams are lost. */
const MAX_DATAGRAM_BYTES = 4 << 20;
/** A kernel charges each datagram about this much besides its payload. */
const DATAGRAM_OVERHEAD_BYTES = 768;

/**
 * Pauses a node without a signal, which Windows lacks. Every input passes through the gate. While it is closed no timer
 * fires and inputs wait in order, as they would in the kernel for a stopped process.
 */
export class PauseGate {
  /** Null while the node runs. */
  #waiting: (() => void)[] | null = null;
  #datagramBytes = 0;

  constructor(private readonly clock: Pick<HoldableClock, 'hold' | 'release'>) {}

  pause(): void {
    this.#waiting ??= [];
    this.clock.hold();
  }

  /** Inputs come before timers: a follower reads its heartbeats before it decides that the leader is silent. */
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

  /** Puts the gate in front of a socket's listener. */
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
