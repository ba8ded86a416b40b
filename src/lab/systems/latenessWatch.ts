import { monotonicMs } from '../../shared/basics/time';
import { timerResolution } from '../../node/timerResolution';

const INTERVAL_MS = 5;
const KEPT_MS = 120_000;
/** Normal lateness of Node's timers on an idle machine, ms. */
const USUAL_MS = 1.5;

/**
 * Measures timer lateness in this process, as a proxy for that of external systems, which do not report theirs. A busy
 * machine delays both alike.
 */
export class LatenessWatch {
  readonly #late: { readonly atMs: number; readonly lateMs: number }[] = [];
  #timer: NodeJS.Timeout | null = null;
  /** Time at which the probe timer last fired, monotonic ms. */
  #firedMs = 0;
  #users = 0;

  /** Starts measuring timer lateness, with reference counting. Returns a function that releases the reference. */
  use(): () => void {
    this.#users += 1;
    if (this.#timer === null) {
      this.#firedMs = monotonicMs();
      this.#timer = setInterval(() => {
        const nowMs = monotonicMs();
        this.#observe(nowMs, this.#overdueMs(nowMs));
        this.#firedMs = nowMs;
      }, INTERVAL_MS).unref();
    }
    return () => {
      this.#users -= 1;
      if (this.#users > 0 || this.#timer === null) return;
      clearInterval(this.#timer);
      this.#timer = null;
    };
  }

  /** Returns the maximum timer lateness since `fromMs`, including a probe timer that is overdue but has not fired. */
  worstSince(fromMs: number): number {
    const overdueMs = this.#overdueMs(monotonicMs());
    return this.#late.reduce(
      (worst, { atMs, lateMs }) => (atMs < fromMs ? worst : Math.max(worst, lateMs)),
      overdueMs > USUAL_MS ? overdueMs : 0,
    );
  }

  /** Returns how overdue the probe timer is, ms. Excludes one tick of the system timer, which is not due to load. */
  #overdueMs(nowMs: number): number {
    return nowMs - this.#firedMs - INTERVAL_MS - timerResolution().tickMs;
  }

  #observe(atMs: number, lateMs: number): void {
    if (lateMs <= USUAL_MS) return;
    this.#late.push({ atMs, lateMs });
    while ((this.#late[0]?.atMs ?? Infinity) < atMs - KEPT_MS) this.#late.shift();
  }
}
