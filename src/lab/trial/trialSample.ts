import type { TrialPoint } from '../../shared/results/trialRecord';

const MOST_SAMPLED = 5000;
const SLOWEST = 200;

/**
 * A sample of a run's trials, for charts: all trials of a short run; every second, fourth … trial of a long run, and
 * always the slowest. Trials without a recovery count as the slowest.
 */
export class TrialSample {
  #sampled: TrialPoint[] = [];
  #every = 1;
  #n = 0;
  #slowest: TrialPoint[] = [];
  /** Trials with a downtime below this threshold can no longer be among the slowest, ms. */
  #slowFromMs = -Infinity;

  add({ trial, downtimeMs }: TrialPoint): void {
    const point = { trial, downtimeMs };
    if (this.#n % this.#every === 0) this.#sampled.push(point);
    this.#n += 1;
    if (this.#sampled.length > MOST_SAMPLED) {
      this.#every *= 2;
      this.#sampled = this.#sampled.filter((_, i) => i % 2 === 0);
    }
    if ((downtimeMs ?? Infinity) < this.#slowFromMs) return;
    this.#slowest.push(point);
    if (this.#slowest.length > 2 * SLOWEST) {
      this.#slowest = slowestOf(this.#slowest);
      this.#slowFromMs = this.#slowest.at(-1)?.downtimeMs ?? Infinity;
    }
  }

  /** The sampled trials, in arrival order for a short run and by trial number for a long one. */
  get points(): readonly TrialPoint[] {
    if (this.#every === 1) return [...this.#sampled];
    const byTrial = new Map([...this.#sampled, ...slowestOf(this.#slowest)].map((p) => [p.trial, p]));
    return [...byTrial.values()].sort((a, b) => a.trial - b.trial);
  }
}

function slowestOf(points: readonly TrialPoint[]): TrialPoint[] {
  return points
    .toSorted((a, b) => (b.downtimeMs ?? Infinity) - (a.downtimeMs ?? Infinity) || a.trial - b.trial)
    .slice(0, SLOWEST);
}
