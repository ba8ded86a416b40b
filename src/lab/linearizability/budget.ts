/** The work a search may still do, counted in steps, not time, so that verdicts are the same on every machine. */
export class Budget {
  left: number;

  constructor(steps: number) {
    this.left = steps;
  }

  get isSpent(): boolean {
    return this.left <= 0;
  }

  /** Runs `work` with a separate budget of up to `steps`, and deducts what it used from this budget. */
  lend<T>(steps: number, work: (budget: Budget) => T): T {
    const granted = Math.min(steps, this.left);
    const part = new Budget(granted);
    const result = work(part);
    this.left -= granted - part.left;
    return result;
  }
}

/**
 * Limits on the alternatives that a search keeps. After dropping any, it can still find an order but not rule one out.
 */
export interface Effort {
  /** Maximum number of states carried from one response to the next. */
  readonly width: number;
  /** How many more writes of unknown outcome a state may use than the state that uses the fewest. */
  readonly slack: number;
}

export const LEAST_EFFORT: Effort = { width: 32, slack: 0 };
export const GREATER_EFFORTS: readonly Effort[] = [
  { width: 256, slack: 2 },
  { width: 2048, slack: Infinity },
  { width: Infinity, slack: Infinity },
];
