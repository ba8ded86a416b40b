import type { Proportion } from '../../shared/basics/estimates';
import { proportionOf } from '../../shared/basics/proportion';

/** Maximum number of points in a rate curve. On reaching it, every second point is dropped. */
const MOST_POINTS = 400;

/**
 * Tracks a running proportion as trials are added. Records a point per trial at first, then per 2 trials, per 4 and so
 * on. Each point is exact, not interpolated.
 */
export class RateLine {
  #points: Proportion[] = [];
  #every = 1;
  #n = 0;
  #successes = 0;
  #unknown = 0;

  /** @param success null if the trial's outcome is unknown */
  add(success: boolean | null): void {
    this.#n += 1;
    if (success === null) this.#unknown += 1;
    else if (success) this.#successes += 1;
    if (this.#n % this.#every !== 0) return;
    this.#points.push(this.#latest);
    if (this.#points.length < MOST_POINTS) return;
    this.#every *= 2;
    this.#points = this.#points.filter(({ n }) => n % this.#every === 0);
  }

  /** The running proportion by ascending trial count. The last point covers all trials. */
  get points(): readonly Proportion[] {
    return this.#n % this.#every === 0 ? [...this.#points] : [...this.#points, this.#latest];
  }

  get #latest(): Proportion {
    const unknown = this.#unknown;
    return proportionOf({ successes: this.#successes, n: this.#n, ...(unknown > 0 && { unknown }) });
  }
}
