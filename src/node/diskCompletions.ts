import type { HoldableClock } from './clock';
import type { PauseGate } from './pauseGate';

/**
 * The one way back into a node after a file operation. Like a message, each continuation runs on the node's clock, and
 * waits while the node is paused.
 */
export class DiskCompletions {
  readonly #waiting = new Set<{ readonly action: () => void }>();
  #isClosed = false;

  constructor(
    private readonly clock: Pick<HoldableClock, 'enter'>,
    private readonly gate: Pick<PauseGate, 'pass'>,
  ) {}

  readonly proceed = (action: () => void): void => {
    if (this.#isClosed) {
      action();
      return;
    }
    const completion = { action };
    this.#waiting.add(completion);
    this.clock.enter(() => {
      this.gate.pass(() => {
        if (this.#waiting.delete(completion)) action();
      });
    });
  };

  /** Runs waiting and later continuations at once, so that a paused or crashed node can still close its files. */
  close(): void {
    this.#isClosed = true;
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const { action } of waiting) action();
  }
}
