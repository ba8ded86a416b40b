import type { Clock, HoldableClock, Timer } from '../clock';

/**
 * One hosted node's share of its process's clock. Holding or closing it affects no other node.
 *
 * A node often waits for other nodes to leave the processor, which a node with a machine of its own would not. During an
 * action the clock therefore counts from the action's deadline, and the wait becomes part of the link's simulated delay.
 * Everything within the action, above all a write, takes its real time.
 */
export class InstanceClock implements HoldableClock {
  absorbedMs = 0;
  /** Actions that became due while the clock was held; null while it runs. */
  #held: (() => void)[] | null = null;
  #isClosed = false;
  /** When the last action ended. The clock never goes back. */
  #idleFromMs = -Infinity;

  /** @param mostAbsorbedMs see `Hosting` */
  constructor(
    private readonly shared: Clock,
    private readonly mostAbsorbedMs: number,
  ) {}

  nowMs(): number {
    return this.shared.nowMs() - this.absorbedMs;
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
    const lateMs = this.shared.nowMs() - Math.max(dueMs, this.#idleFromMs);
    this.absorbedMs = Math.min(this.mostAbsorbedMs, lateMs);
    try {
      action();
    } finally {
      this.#idleFromMs = this.nowMs();
      this.absorbedMs = 0;
    }
  }

  #run(dueMs: number, action: () => void): void {
    if (this.#isClosed) return;
    if (this.#held === null) this.act(dueMs, action);
    else this.#held.push(action);
  }
}
