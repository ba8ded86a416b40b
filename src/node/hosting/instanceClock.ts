import { COUNTED_ACTION_MS } from '../../shared/cluster/control/hosted';
import type { Clock, HoldableClock, Timer } from '../clock';

/** A clock that stood still during a step would give a fact and the write that it causes the same time. */
const UNCOUNTED_SHARE = 0.01;

/**
 * One hosted node's share of its process's clock. Holding or closing it affects no other node.
 *
 * A hosted node waits for others to leave the processor and the disk, which a node with a machine of its own would not.
 * During an action the clock therefore runs from the action's deadline, for at most `COUNTED_ACTION_MS`. The rest of the
 * wait becomes part of the link's simulated delay. A wait that is too long for that shows on the clock.
 */
export class InstanceClock implements HoldableClock {
  /** When the running action began, in real time and on this clock; null between actions. */
  #action: { readonly realMs: number; readonly ownMs: number } | null = null;
  /** When the last action ended. The next one never begins earlier. */
  #idleFromMs = -Infinity;
  /** Actions that became due while the clock was held; null while it runs. */
  #held: (() => void)[] | null = null;
  #isClosed = false;

  /**
   * @param mostAbsorbedMs see `Hosting`
   * @param flushes false for a node whose writes are charged: the write time then stands for its steps too
   */
  constructor(
    private readonly shared: Clock,
    private readonly mostAbsorbedMs: number,
    private readonly flushes = true,
  ) {}

  nowMs(): number {
    return this.#at(this.shared.nowMs());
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

  hold(): void {
    this.#held ??= [];
  }

  /** Held actions queue behind the messages that are already due. */
  release(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const action of held) this.runAt(this.nowMs(), action);
  }

  /** No action runs from now on. */
  close(): void {
    this.#isClosed = true;
  }

  /** Runs an action that was due at that time, even while the clock is held. */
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

  #at(realMs: number): number {
    if (this.#action === null) return realMs;
    const tookMs = realMs - this.#action.realMs;
    const countedMs = Math.min(COUNTED_ACTION_MS, this.flushes ? tookMs : UNCOUNTED_SHARE * tookMs);
    return Math.max(this.#action.ownMs + countedMs, realMs - this.mostAbsorbedMs);
  }
}
