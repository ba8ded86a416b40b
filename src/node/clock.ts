import { monotonicMs, watchUntil } from '../shared/basics/time';
import { TimerHeap, type Due } from './timerHeap';
import { NAP_MS, rest, timerResolution } from './timerResolution';

export interface Timer {
  /**
   * Sets or moves the deadline (ms on its clock; Infinity clears it). The action runs once, at that time or soon after.
   * @param mayBeLate if true, the clock need not poll for this deadline, so it may be only as accurate as `setTimeout`
   */
  set(dueMs: number, mayBeLate?: boolean): void;
  clear(): void;
}

export interface Clock {
  /** Returns fractional ms: the machine's monotonic time, or the cluster's time for a `stretchedClock`. */
  nowMs(): number;
  timer(action: () => void): Timer;
  /** Runs the action once at `dueMs`, or in the next turn of the event loop if that time has passed. */
  runAt(dueMs: number, action: () => void): void;
  /** Like `runAt`, but for simulated delays: a wait of 5 ms or more uses less CPU and may end about 0.2 ms late. */
  runAbout(dueMs: number, action: () => void): void;
}

export interface HoldableClock extends Clock {
  hold(): void;
  release(): void;
  /** Absent for a node that shares its process, whose host chooses for all. */
  approach?: Approach;
  /** Runs an action that no timer started, such as the end of a file operation, as soon as the clock can time it. */
  enter(action: () => void): void;
  /** Lateness of the running timer action that `nowMs` hides, ms. Only set for nodes that share a process. */
  readonly absorbedMs?: number;
}

/** The runtime's primitives for reading the time and waiting. Tests substitute a fake. */
export interface TimeSource {
  readonly nowMs: () => number;
  /** Returns how much a sleep may overrun because the system's timers are coarse, ms. */
  readonly tickMs: () => number;
  /** Calls `wake` after `ms` whole milliseconds, possibly late or up to 1 ms early. Returns a cancel function. */
  readonly sleep: (ms: number, wake: () => void) => () => void;
  /** Calls `wake` later in this turn of the event loop, after received datagrams have been handled. */
  readonly afterIo: (wake: () => void) => void;
  /** Busy-waits until `untilMs`, accurate to a few µs, and returns the current time. */
  readonly watch: (untilMs: number) => number;
  /** Yields the CPU for about `ms`, then calls `wake` in a later turn of the event loop. */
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

/** How long before a deadline the clock starts polling, because timeouts are inexact, ms. */
const POLL_WINDOW_MS = 2;
/**
 * How long before a deadline the clock busy-waits, ms. Earlier it sleeps between polls, as other nodes may need the
 * CPU, but an idle CPU can be slow to wake. With 0.3 ms or 2 ms, more trials are contaminated by late timers.
 */
const WATCH_MS = 1;
/**
 * Simulated delays of at least this length sleep until just before their deadline, ms. With 15 ms on all links, this
 * cuts a cluster's CPU time by 30%.
 */
const RELAXED_FROM_MS = 5;
const RELAXED_WINDOW_MS = 1;
/**
 * Maximum interval between socket reads while a deadline is near, ms. Another candidate's vote request may be waiting,
 * which would keep this node from campaigning too: with 0.3 ms, there are more split votes.
 */
const LOOK_MS = 0.1;
/** An event-loop turn longer than this means the process was stopped or starved and may have unread datagrams, ms. */
const STALE_MS = 1;
const SHORTEST_SLEEP_MS = 1;
/** Maximum length of one sleep. Node's timers overflow after 2^31 − 1 ms, so long waits use several sleeps. */
const LONGEST_SLEEP_MS = 60_000;

/** How a clock waits just before a deadline: when it polls, sleeps and busy-waits. All fields are in ms. */
export interface Approach {
  /** How long before a deadline polling starts. */
  readonly pollMs: number;
  /** The longest sleep between two polls. */
  readonly napMs: number;
  /** How long before a deadline the clock stops sleeping and busy-waits. */
  readonly watchMs: number;
  /** How long after the earliest deadline the clock wakes, so that it can run all timers due by then together. */
  readonly slackMs: number;
}

export const EXACT: Approach = { pollMs: POLL_WINDOW_MS, napMs: NAP_MS, watchMs: WATCH_MS, slackMs: 0 };

/**
 * Returns a low-CPU waiting strategy for a process with thousands of deadlines per second, where waking costs more than
 * the work. The clock does not busy-wait. With slack, it blocks just before a deadline, so that datagrams cannot wake
 * it.
 */
export function thrifty(slackMs: number): Approach {
  const pollMs = RELAXED_WINDOW_MS + slackMs;
  return { pollMs, napMs: slackMs === 0 ? 3 * NAP_MS : pollMs + SHORTEST_SLEEP_MS, watchMs: 0, slackMs };
}

/**
 * A clock that meets deadlines to a few microseconds. It sleeps until 2 ms plus one system tick before a deadline,
 * polls with short sleeps, and busy-waits for the last millisecond. Postponing a deadline, as each heartbeat does,
 * starts no new poll or timeout.
 *
 * `setTimeout` alone rounds to whole milliseconds, which would raise the split-vote rate from 0.2% to 7% at 0.1 ms of
 * latency and a range 5 ms wide.
 *
 * Datagrams that arrive before a deadline are handled before its action runs. A process that was stopped therefore
 * reads the heartbeats in its socket before it decides that its leader has failed.
 */
export class PreciseClock implements HoldableClock {
  private readonly heap = new TimerHeap<ClockTimer>();
  private polling = false;
  private isHeld = false;
  /** When the current polling turn was requested, to detect that the process stalled in between. */
  private askedMs = -Infinity;
  private wasStale = false;
  /** When the pending sleep ends, or Infinity if there is none. */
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

  enter(action: () => void): void {
    action();
  }

  hold(): void {
    this.isHeld = true;
  }

  release(): void {
    this.isHeld = false;
    this.attend();
  }

  /** Schedules a sleep or starts polling, so that the clock wakes in time for the earliest deadline. */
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
    // A timer that may be late gets a negative polling window, because sleeps are rounded down and may end 1 ms early.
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
    // An action may set its timer again, so limit the loop to the initial timer count to let datagrams be read.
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
