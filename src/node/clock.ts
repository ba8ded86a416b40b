import { monotonicMs, watchUntil } from '../shared/basics/time';
import { TimerHeap, type Due } from './timerHeap';
import { NAP_MS, rest, timerResolution } from './timerResolution';

/** A deadline that can be moved. */
export interface Timer {
  /**
   * Sets or moves the deadline (monotonic ms; Infinity: none). The action runs once, at that time or soon after.
   * @param mayBeLate the clock does not poll for it, and is as late as a plain timeout
   */
  set(dueMs: number, mayBeLate?: boolean): void;
  clear(): void;
}

export interface Clock {
  /** Monotonic ms as a float, the same in all processes of the machine. */
  nowMs(): number;
  timer(action: () => void): Timer;
  /** Runs the action once at that time; in the next turn of the event loop if that is not later than now. */
  runAt(dueMs: number, action: () => void): void;
  /** The same for simulated delays: from 5 ms on it may be some 0.2 ms late, and leaves the processor to others. */
  runAbout(dueMs: number, action: () => void): void;
}

/** A clock that a paused node can stop. */
export interface HoldableClock extends Clock {
  /** No action runs until `release`. */
  hold(): void;
  release(): void;
  /** In a shared process: how much of the running action's lateness `nowMs` does not show, ms. */
  readonly absorbedMs?: number;
}

/** How the runtime waits. Tests give another. */
export interface TimeSource {
  readonly nowMs: () => number;
  /** A sleep may end this much later still, where the system's timers are coarse, ms. */
  readonly tickMs: () => number;
  /** In whole ms; may end up to 1 ms early, or late. Returns a function that cancels it. */
  readonly sleep: (ms: number, wake: () => void) => () => void;
  /** Later in this turn of the event loop, when the datagrams that have arrived are handled. */
  readonly afterIo: (wake: () => void) => void;
  /** Blocks until that time, exact to a few µs, and keeps the processor busy. Returns the time. */
  readonly watch: (untilMs: number) => number;
  /** Leaves the processor to others for about that long, and goes on in a later turn. */
  readonly rest: (ms: number, wake: () => void) => void;
}

export const SYSTEM_TIME: TimeSource = {
  nowMs: monotonicMs,
  tickMs: () => timerResolution().tickMs,
  sleep: (ms, wake) => {
    const handle = setTimeout(wake, ms);
    return () => {
      clearTimeout(handle);
    };
  },
  afterIo: (wake) => {
    setImmediate(wake);
  },
  watch: watchUntil,
  rest,
};

/** Timeouts are inexact, so the clock polls from so long before a deadline, ms. */
const POLL_WINDOW_MS = 2;
/**
 * Between polls the node rests, as other nodes may need the processor for deadlines of their own. For the last
 * millisecond it does not: a processor that rests can be slow to come back. With 0.3 ms or 2 ms instead, more trials are
 * contaminated.
 */
const WATCH_MS = 1;
/**
 * Simulated delays this long sleep until just before the deadline. With 15 ms on all links, a cluster then takes 0.7
 * times the processor time.
 */
const RELAXED_FROM_MS = 5;
const RELAXED_WINDOW_MS = 1;
/**
 * Datagrams are read at least this often while a deadline is near, ms. One may be another candidate's request, which
 * keeps this node from standing too: with 0.3 ms, more votes are split.
 */
const LOOK_MS = 0.1;
/** After a turn longer than this, the process was stopped or starved and may have datagrams to read, ms. */
const STALE_MS = 1;
const SHORTEST_SLEEP_MS = 1;
/** Node's timers overflow after 2^31 − 1 ms, so longer waits are made of several. */
const LONGEST_SLEEP_MS = 60_000;

/** How a clock spends the time just before a deadline, ms. */
export interface Approach {
  /** Polling starts this long before. */
  readonly pollMs: number;
  /** The longest rest between two polls. */
  readonly napMs: number;
  /** For this last part, the clock does not rest. */
  readonly watchMs: number;
  /** The clock aims this long after the first deadline, and runs everything that is due by then. */
  readonly slackMs: number;
}

const EXACT: Approach = { pollMs: POLL_WINDOW_MS, napMs: NAP_MS, watchMs: WATCH_MS, slackMs: 0 };

/**
 * For a process with thousands of deadlines per second, where waking costs more than the work. The clock never spins, and
 * with slack no datagram wakes it shortly before a deadline.
 */
export function thrifty(slackMs: number): Approach {
  const pollMs = RELAXED_WINDOW_MS + slackMs;
  return { pollMs, napMs: slackMs === 0 ? 3 * NAP_MS : pollMs + SHORTEST_SLEEP_MS, watchMs: 0, slackMs };
}

/**
 * Meets deadlines to a few microseconds. It sleeps until 2 ms and a tick before, then polls with short rests, and without rests for
 * the last millisecond. An election timer that each heartbeat resets costs neither polls nor timeouts.
 *
 * Datagrams that came before a deadline are handled before its action runs. So a process that was stopped first reads the
 * heartbeats in its socket, and only then decides whether its leader is silent.
 */
export class PreciseClock implements HoldableClock {
  private readonly heap = new TimerHeap<ClockTimer>();
  private polling = false;
  private isHeld = false;
  /** When the turn that is under way was requested. */
  private askedMs = -Infinity;
  private wasStale = false;
  /** When the pending sleep ends, Infinity when there is none. */
  private wakeAtMs = Infinity;
  private cancelSleep: (() => void) | null = null;

  constructor(
    private readonly time: TimeSource = SYSTEM_TIME,
    public approach = EXACT,
  ) {}

  nowMs(): number {
    return this.time.nowMs();
  }

  timer(action: () => void): Timer {
    return new ClockTimer(action, this.heap, this.attend);
  }

  runAt(dueMs: number, action: () => void): void {
    new ClockTimer(action, this.heap, this.attend).set(dueMs);
  }

  runAbout(dueMs: number, action: () => void): void {
    const isRelaxed = dueMs - this.time.nowMs() >= RELAXED_FROM_MS;
    new ClockTimer(action, this.heap, this.attend, isRelaxed).set(dueMs);
  }

  hold(): void {
    this.isHeld = true;
  }

  release(): void {
    this.isHeld = false;
    this.attend();
  }

  /** Wakes the clock in time for the first deadline. */
  private readonly attend = (): void => {
    const first = this.heap.first;
    if (first === undefined || this.polling || this.isHeld) return;
    const pollFromMs = first.dueMs + this.approach.slackMs - this.pollWindowMs(first);
    if (pollFromMs >= this.wakeAtMs) return;
    const sleepMs = Math.floor(pollFromMs - this.time.nowMs());
    if (sleepMs >= SHORTEST_SLEEP_MS) this.sleep(pollFromMs, Math.min(sleepMs, LONGEST_SLEEP_MS));
    else this.poll();
  };

  private pollWindowMs({ isRelaxed, mayBeLate }: ClockTimer): number {
    // Sleeps are rounded down, and may end 1 ms early.
    if (mayBeLate) return -SHORTEST_SLEEP_MS;
    return (isRelaxed ? RELAXED_WINDOW_MS : this.approach.pollMs) + this.time.tickMs();
  }

  private sleep(wakeAtMs: number, ms: number): void {
    this.cancelSleep?.();
    this.wakeAtMs = wakeAtMs;
    this.cancelSleep = this.time.sleep(ms, () => {
      this.cancelSleep = null;
      this.wakeAtMs = Infinity;
      this.attend();
    });
  }

  private poll(): void {
    this.polling = true;
    this.askedMs = this.time.nowMs();
    this.time.afterIo(this.turn);
  }

  private readonly turn = (): void => {
    if (this.isHeld) {
      this.polling = false;
      return;
    }
    const { dueMs = Infinity, isRelaxed = false } = this.heap.first ?? {};
    const { pollMs, napMs, slackMs } = this.approach;
    const watchMs = isRelaxed ? 0 : this.approach.watchMs;
    const fromMs = this.time.nowMs();
    const leftMs = dueMs + slackMs - fromMs;
    if (leftMs > watchMs && leftMs < pollMs + this.time.tickMs() + SHORTEST_SLEEP_MS) {
      const restMs = Math.min(napMs, leftMs - watchMs);
      this.askedMs = fromMs + (slackMs === 0 ? 0 : restMs);
      this.time.rest(restMs, this.turn);
      return;
    }
    const nowMs = leftMs <= watchMs ? this.time.watch(Math.min(dueMs, fromMs + LOOK_MS)) : fromMs;
    const isStale = nowMs - this.askedMs > STALE_MS && !this.wasStale;
    this.wasStale = isStale;
    if (isStale) {
      this.poll();
      return;
    }
    this.runDue(nowMs);
    this.polling = false;
    this.attend();
  };

  private runDue(nowMs: number): void {
    // An action may set its timer again. As many run as were waiting, so that datagrams are read in between.
    for (let left = this.heap.size; left > 0; left -= 1) {
      const next = this.heap.first;
      if (next === undefined || next.dueMs > nowMs) break;
      this.heap.remove(next);
      next.action();
    }
  }
}

class ClockTimer implements Timer, Due {
  dueMs = Infinity;
  heapIndex = -1;
  order = 0;
  mayBeLate = false;

  constructor(
    readonly action: () => void,
    private readonly heap: TimerHeap<ClockTimer>,
    private readonly changed: () => void,
    readonly isRelaxed = false,
  ) {}

  set(dueMs: number, mayBeLate = false): void {
    if (dueMs === Infinity) {
      this.clear();
      return;
    }
    if (dueMs === this.dueMs && mayBeLate === this.mayBeLate && this.heapIndex >= 0) return;
    this.mayBeLate = mayBeLate;
    this.heap.place(this, dueMs);
    this.changed();
  }

  clear(): void {
    this.heap.remove(this);
  }
}
