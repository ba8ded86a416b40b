import { setMaxListeners } from 'node:events';
import { monotonicMs } from '../../shared/basics/time';

/** Time that running trials get to finish after a stop or a time limit, ms. A stop should take at most about 2 s. */
export const GRACE_MS = 1500;

/** The longest delay that `setTimeout` accepts, ms. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

/** The grace period after a stop or a time limit, in which no trial starts and running trials may still finish. */
export class Grace {
  readonly #cutOff = new AbortController();
  #beginsMs = Infinity;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  /** @param limitMs when the grace period begins unless a stop comes first, monotonic ms */
  constructor(limitMs = Infinity) {
    setMaxListeners(0, this.cutOff);
    this.#beginAt(limitMs);
  }

  /** The signal that aborts when the grace period ends. */
  get cutOff(): AbortSignal {
    return this.#cutOff.signal;
  }

  get hasBegun(): boolean {
    return monotonicMs() >= this.#beginsMs;
  }

  /** When the grace period ends, or would end after a stop at this moment, monotonic ms. */
  get earliestEndMs(): number {
    return Math.min(this.#beginsMs, monotonicMs()) + GRACE_MS;
  }

  beginOn(stop: AbortSignal): void {
    if (stop.aborted) this.#begin();
    else stop.addEventListener('abort', this.#begin, { once: true });
  }

  /**
   * Cancels the cut-off. Call it when no trial is running any more.
   *
   * @returns the end of the grace period, monotonic ms, or Infinity if it has not begun
   */
  close(): number {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    return this.hasBegun ? this.earliestEndMs : Infinity;
  }

  readonly #begin = (): void => {
    this.#beginAt(monotonicMs());
  };

  #beginAt(atMs: number): void {
    if (this.#isClosed || atMs >= this.#beginsMs) return;
    this.#beginsMs = atMs;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(
      () => {
        this.#cutOff.abort();
      },
      Math.min(LONGEST_TIMER_MS, atMs + GRACE_MS - monotonicMs()),
    ).unref();
  }
}
