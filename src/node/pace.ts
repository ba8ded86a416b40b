/** If the mean gap between proposals is below this, another proposal is expected soon and worth waiting for, ms. */
const BUSY_GAP_MS = 5;
/** Upper limit of the mean gap between proposals, so that the mean recovers quickly after a long pause, ms. */
const LONGEST_GAP_MS = 20;
/** Weight of the newest gap in the moving average. About twenty rapid proposals are needed to count as busy. */
const WEIGHT = 1 / 16;

/** Tracks the moving average of the time between proposals. Times are cluster ms. */
export class Pace {
  #lastMs = -Infinity;
  #meanGapMs = LONGEST_GAP_MS;

  proposed(nowMs: number): void {
    const gapMs = nowMs - this.#lastMs;
    this.#meanGapMs = Math.min(LONGEST_GAP_MS, this.#meanGapMs + WEIGHT * (gapMs - this.#meanGapMs));
    this.#lastMs = nowMs;
  }

  /** True if another proposal is expected within a few ms. */
  isBusy(nowMs: number): boolean {
    return this.#meanGapMs < BUSY_GAP_MS && nowMs - this.#lastMs < LONGEST_GAP_MS;
  }
}
