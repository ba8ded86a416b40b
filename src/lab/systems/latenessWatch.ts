import { monotonicMs } from '../../shared/basics/time';
import { timerResolution } from '../../node/timerResolution';

const INTERVAL_MS = 5;
/** What was late before is forgotten after this time, ms. */
const KEPT_MS = 120_000;
/** Node's timers are up to this late on a machine that has nothing else to do, ms. */
const USUAL_MS = 1.5;

/**
 * How late timers are on this machine. Members of other systems do not tell that of theirs: a busy machine is as late for
 * them as for the lab, whose own timer is watched here.
 */
export class LatenessWatch {
  readonly #late: { readonly atMs: number; readonly lateMs: number }[] = [];
  #timer: NodeJS.Timeout | null = null;
  /** When it last fired, monotonic ms. */
  #firedMs = 0;
  #users = 0;

  /** Begins, or goes on for one more. Returns what ends it. */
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

  /** The greatest lateness since then, ms. One that is late now counts, too: logs may be read before it fires. */
  worstSince(fromMs: number): number {
    const overdueMs = this.#overdueMs(monotonicMs());
    return this.#late.reduce(
      (worst, { atMs, lateMs }) => (atMs < fromMs ? worst : Math.max(worst, lateMs)),
      overdueMs > USUAL_MS ? overdueMs : 0,
    );
  }

  /** A wait for the next tick of a coarse clock is not the machine's load. */
  #overdueMs(nowMs: number): number {
    return nowMs - this.#firedMs - INTERVAL_MS - timerResolution().tickMs;
  }

  #observe(atMs: number, lateMs: number): void {
    if (lateMs <= USUAL_MS) return;
    this.#late.push({ atMs, lateMs });
    while ((this.#late[0]?.atMs ?? Infinity) < atMs - KEPT_MS) this.#late.shift();
  }
}
