interface Mark {
  readonly atMs: number;
  readonly trials: number;
}

const MAX_WINDOW_MS = 20_000;
const MARK_INTERVAL_MS = 100;
/** Warm-up time of new processes, ms. During warm-up, plateaus can be mistaken for a steady trial rate. */
const MIN_RAMP_MS = 8000;
/** The trial rate is steady if it grows by less than this factor between the halves of the averaging window. */
const STEADY_GROWTH = 1.15;

/** Estimates the trial rate over the latest half of the elapsed time, at most 20 s, so a slow start soon drops out. */
export class Pace {
  readonly #startMs: number;
  readonly #marks: Mark[];
  #latest: Mark;
  #isSteady = false;

  constructor(atMs: number, trials = 0) {
    this.#startMs = atMs;
    this.#latest = { atMs, trials };
    this.#marks = [this.#latest];
  }

  mark(atMs: number, trials: number): void {
    const previous = this.#latest;
    if (previous.atMs - (this.#marks.at(-1)?.atMs ?? 0) >= MARK_INTERVAL_MS) this.#marks.push(previous);
    this.#latest = { atMs, trials };
    while ((this.#marks[1]?.atMs ?? atMs) < atMs - MAX_WINDOW_MS) this.#marks.shift();
    this.#isSteady ||= atMs - this.#startMs >= MIN_RAMP_MS && !this.#isGrowing;
  }

  /** Current rate in trials per second, or null before the first call of `mark`. */
  get perSecond(): number | null {
    const windowMs = this.#windowMs;
    return windowMs === 0 ? null : (this.#trialsInLast(windowMs) * 1000) / windowMs;
  }

  /** Whether the initial ramp is over. Until then, `perSecond` can be a small fraction of the eventual rate. */
  get isSteady(): boolean {
    return this.#isSteady;
  }

  /** Estimates the time for `trials` more trials at the current rate, ms. Null if the rate is unknown or zero. */
  msFor(trials: number): number | null {
    const { perSecond } = this;
    return perSecond === null || perSecond === 0 ? null : (trials * 1000) / perSecond;
  }

  get #windowMs(): number {
    return Math.min(MAX_WINDOW_MS, (this.#latest.atMs - this.#startMs) / 2);
  }

  get #isGrowing(): boolean {
    const later = this.#trialsInLast(this.#windowMs / 2);
    return later >= STEADY_GROWTH * (this.#trialsInLast(this.#windowMs) - later);
  }

  /** Counts the trials finished in the last `ms`, interpolating between samples that can be minutes apart. */
  #trialsInLast(ms: number): number {
    const fromMs = this.#latest.atMs - ms;
    const before = this.#marks.findLast(({ atMs }) => atMs <= fromMs) ?? this.#latest;
    const after = this.#marks.find(({ atMs }) => atMs > fromMs) ?? this.#latest;
    const share = (fromMs - before.atMs) / (after.atMs - before.atMs);
    return this.#latest.trials - before.trials - share * (after.trials - before.trials);
  }
}
