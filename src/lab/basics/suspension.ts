import { uptime } from 'node:os';
import { duration } from '../../shared/basics/format';
import { monotonicMs } from '../../shared/basics/time';

/** A process that has not run for this long counts as suspended, as no CPU load delays a timer that much, ms. */
const SUSPENDED_FROM_MS = 2_000;
const CHECK_INTERVAL_MS = 500;

/** The clocks used to detect a suspension. Tests substitute fakes. */
export interface Clocks {
  /** Monotonic time. Includes system sleep on Windows and macOS, but not on Linux. */
  readonly monotonicMs: () => number;
  readonly wallMs: () => number;
  /** System uptime. Includes system sleep on all platforms, but is slow to read. */
  readonly uptimeMs: () => number;
}

const SYSTEM_CLOCKS: Clocks = { monotonicMs, wallMs: () => Date.now(), uptimeMs: () => uptime() * 1000 };

/** Formats a suspension, e.g. "the lab was suspended for 31 s". */
export function suspensionInWords(forMs: number): string {
  return `the lab was suspended for ${duration(forMs)}`;
}

/** Detects that this process did not run for a while: the machine slept, or the process was stopped. */
export class SuspensionWatch {
  readonly #onResume: (forMs: number) => void;
  readonly #clocks: Clocks;
  #timer: NodeJS.Timeout;
  #checkedMs: number;
  #checkedWallMs: number;
  /** Uptime minus monotonic time. Grows by the length of each system sleep that the monotonic clock misses. */
  #uncountedMs: number;
  #isStopped = false;
  #suspendedMs = 0;
  #resumedMs = -Infinity;

  /** @param onResume called once per suspension, with its length to within half a second */
  constructor(onResume: (forMs: number) => void, clocks = SYSTEM_CLOCKS) {
    this.#onResume = onResume;
    this.#clocks = clocks;
    this.#checkedMs = clocks.monotonicMs();
    this.#checkedWallMs = clocks.wallMs();
    this.#uncountedMs = clocks.uptimeMs() - this.#checkedMs;
    this.#timer = this.#checkLater();
  }

  /** When the last suspension ended, monotonic ms; −Infinity if there was none. */
  get resumedMs(): number {
    this.check();
    return this.#resumedMs;
  }

  /** Monotonic time, excluding the time spent suspended, ms. */
  get awakeMs(): number {
    this.check();
    return this.#checkedMs - this.#suspendedMs;
  }

  /**
   * Checks for a suspension now. Call before acting on elapsed time, as other callbacks may run before the periodic
   * check.
   */
  check(): void {
    const [nowMs, wallMs] = [this.#clocks.monotonicMs(), this.#clocks.wallMs()];
    const gapMs = nowMs - this.#checkedMs;
    // The wall clock also jumps when it is set, so a jump counts as sleep only if the uptime confirms it.
    const hasJumped = wallMs - this.#checkedWallMs - gapMs >= SUSPENDED_FROM_MS - CHECK_INTERVAL_MS;
    const forMs = gapMs + (hasJumped ? this.#takeUncountedMs(nowMs) : 0);
    this.#checkedMs = nowMs;
    this.#checkedWallMs = wallMs;
    if (forMs < SUSPENDED_FROM_MS || this.#isStopped) return;
    this.#suspendedMs += gapMs;
    this.#resumedMs = nowMs;
    this.#onResume(forMs);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#isStopped = true;
  }

  /** All watches check at the same moments, so that hundreds of clusters wake the process only once. */
  #checkLater(): NodeJS.Timeout {
    const leftMs = CHECK_INTERVAL_MS - (this.#clocks.monotonicMs() % CHECK_INTERVAL_MS);
    return setTimeout(() => {
      this.#timer = this.#checkLater();
      this.check();
    }, Math.ceil(leftMs)).unref();
  }

  #takeUncountedMs(nowMs: number): number {
    const before = this.#uncountedMs;
    this.#uncountedMs = this.#clocks.uptimeMs() - nowMs;
    return this.#uncountedMs - before;
  }
}
