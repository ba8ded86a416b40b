import { COUNTED_ACTION_MS } from '../../shared/cluster/control/hosted';
import type { Clock, HoldableClock, Timer } from '../clock';

/**
 * Fraction of an action's real duration that the clock counts for a node that does not call fsync. Nonzero, so that an
 * event and the write that it causes get different timestamps.
 */
const UNCOUNTED_SHARE = 0.01;

/**
 * One node's view of the clock of a process that hosts many nodes. Holding or closing it affects no other node.
 *
 * A hosted node waits for other nodes' CPU and disk use, which it would not on its own machine. To hide that wait,
 * during an action the clock starts at the action's deadline and advances by at most `COUNTED_ACTION_MS`. The hidden
 * time becomes part of the link's simulated delay. A wait beyond `mostAbsorbedMs` does show on the clock. Between
 * actions the clock shows the earliest time at which the next one may begin, so it never goes backwards.
 */
export class InstanceClock implements HoldableClock {
  /** When the running action began, in real time and on this clock; null between actions. */
  #action: { readonly realMs: number; readonly ownMs: number } | null = null;
  /** When the last action ended, on this clock. The next action never begins earlier. */
  #idleFromMs = -Infinity;
  /** Actions that became due while the clock was held, or null if it is not held. */
  #held: (() => void)[] | null = null;
  #isClosed = false;

  /**
   * @param mostAbsorbedMs the most that this clock may lag real time; see `Hosting.absorbedMs`
   * @param flushes false if the node's write time is simulated instead of an fsync; that time then covers its steps too
   */
  constructor(
    private readonly shared: Clock,
    private readonly mostAbsorbedMs: number,
    private readonly flushes = true,
  ) {}

  nowMs(): number {
    const realMs = this.shared.nowMs();
    return Math.max(this.#countedMs(realMs), realMs - this.mostAbsorbedMs);
  }

  get absorbedMs(): number {
    return this.#action === null ? 0 : this.#action.realMs - this.#action.ownMs;
  }

  timer(action: () => void): Timer {
    let setForMs = Infinity;
    const timer = this.shared.timer(() => {
      this.#run(setForMs, action);
    });
    return {
      set: (dueMs) => {
        setForMs = dueMs;
        timer.set(dueMs);
      },
      clear: () => {
        timer.clear();
      },
    };
  }

  runAt(dueMs: number, action: () => void): void {
    this.shared.runAt(dueMs, () => {
      this.#run(dueMs, action);
    });
  }

  runAbout(dueMs: number, action: () => void): void {
    this.runAt(dueMs, action);
  }

  enter(action: () => void): void {
    if (this.#action === null) this.runAt(this.shared.nowMs(), action);
    else action();
  }

  hold(): void {
    this.#held ??= [];
  }

  /** Resumes the clock. Held actions are queued behind the messages that are already due. */
  release(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const action of held) this.runAt(this.nowMs(), action);
  }

  /** Stops the clock permanently: no further timer action runs. */
  close(): void {
    this.#isClosed = true;
  }

  /** Runs an action now with the clock set back towards `dueMs`, even while the clock is held. */
  act(dueMs: number, action: () => void): void {
    const realMs = this.shared.nowMs();
    this.#action = { realMs, ownMs: Math.max(dueMs, this.#idleFromMs, realMs - this.mostAbsorbedMs) };
    try {
      action();
    } finally {
      this.#idleFromMs = this.nowMs();
      this.#action = null;
    }
  }

  #run(dueMs: number, action: () => void): void {
    if (this.#isClosed) return;
    if (this.#held === null) this.act(dueMs, action);
    else this.#held.push(action);
  }

  #countedMs(realMs: number): number {
    if (this.#action === null) return this.#idleFromMs;
    const tookMs = realMs - this.#action.realMs;
    return this.#action.ownMs + Math.min(COUNTED_ACTION_MS, this.flushes ? tookMs : UNCOUNTED_SHARE * tookMs);
  }
}
