import { firstIndex } from '../../../shared/delays/histogram';

/**
 * Non-reactive time series: a ring buffer of the newest `capacity` samples. A sample older than the previous one is
 * ignored. A NaN value starts a gap.
 */
export class Series {
  readonly #times: Float64Array;
  readonly #values: Float64Array;
  #start = 0;
  #length = 0;

  constructor(readonly capacity: number) {
    this.#times = new Float64Array(capacity);
    this.#values = new Float64Array(capacity);
  }

  get length(): number {
    return this.#length;
  }

  /** The newest value that is not NaN, even if a gap follows it; null if there is none. */
  get lastValue(): number | null {
    for (let i = this.#length - 1; i >= 0; i--) if (!Number.isNaN(this.value(i))) return this.value(i);
    return null;
  }

  /** Starts a gap that lasts until the next sample. */
  pause(timeMs: number): void {
    if (this.#length > 0 && !Number.isNaN(this.value(this.#length - 1))) this.push(timeMs, NaN);
  }

  push(timeMs: number, value: number): void {
    if (this.#length > 0 && timeMs < this.time(this.#length - 1)) return;
    const slot = (this.#start + this.#length) % this.capacity;
    this.#times[slot] = timeMs;
    this.#values[slot] = value;
    if (this.#length < this.capacity) this.#length++;
    else this.#start = (this.#start + 1) % this.capacity;
  }

  /** Appends a sample only if its value differs from the newest one. */
  change(timeMs: number, value: number): void {
    if (!Object.is(value, this.value(this.#length - 1))) this.push(timeMs, value);
  }

  copy(): Series {
    const copy = new Series(this.capacity);
    copy.#times.set(this.#times);
    copy.#values.set(this.#values);
    copy.#start = this.#start;
    copy.#length = this.#length;
    return copy;
  }

  clear(): void {
    this.#start = 0;
    this.#length = 0;
  }

  /** Returns the time of the i-th oldest sample, or NaN if `i` is out of range. */
  time(i: number): number {
    return i < 0 || i >= this.#length ? NaN : (this.#times[(this.#start + i) % this.capacity] ?? NaN);
  }

  /** Returns the value of the i-th oldest sample, or NaN if `i` is out of range. */
  value(i: number): number {
    return i < 0 || i >= this.#length ? NaN : (this.#values[(this.#start + i) % this.capacity] ?? NaN);
  }

  /** Index of the first sample at or after a time; `length` when there is none. */
  firstFrom(timeMs: number): number {
    return firstIndex(this.#length, (at) => this.time(at) >= timeMs);
  }

  /** The value that held at a time: the newest sample at or before it; null before the first and in a gap. */
  at(timeMs: number): number | null {
    const next = this.firstFrom(timeMs);
    const held = this.value(this.time(next) === timeMs ? next : next - 1);
    return Number.isNaN(held) ? null : held;
  }
}
