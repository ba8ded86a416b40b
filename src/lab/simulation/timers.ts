import type { NodeId } from '../../shared/basics/ids';

export class Timers {
  /** Firing times, indexed by node id. A missing entry or Infinity means never. */
  readonly #fireMs: number[] = [];
  /** Cached id of the server whose timer fires next, or 0 if it must be recomputed. */
  #next: NodeId = 0;
  #nextMs = Infinity;

  clear(): void {
    this.#fireMs.fill(Infinity);
    this.#next = 0;
    this.#nextMs = Infinity;
  }

  /** @param fireMs firing time, or Infinity to cancel the timer */
  set(id: NodeId, fireMs: number): void {
    while (this.#fireMs.length < id) this.#fireMs.push(Infinity);
    this.#fireMs[id] = fireMs;
    if (id === this.#next) {
      this.#next = 0;
    } else if (this.#next !== 0 && fireMs < this.#nextMs) {
      this.#next = id;
      this.#nextMs = fireMs;
    }
  }

  of(id: NodeId): number {
    return this.#fireMs[id] ?? Infinity;
  }

  /** Time at which the next timer fires, or Infinity if none is set. */
  get nextMs(): number {
    if (this.#next === 0) this.#findNext();
    return this.#nextMs;
  }

  /** The server whose timer fires next, or 0 if no timer is set. */
  get next(): NodeId {
    if (this.#next === 0) this.#findNext();
    return this.#next;
  }

  #findNext(): void {
    this.#nextMs = Infinity;
    for (let id = 1; id < this.#fireMs.length; id++) {
      const fireMs = this.of(id);
      if (fireMs < this.#nextMs) {
        this.#next = id;
        this.#nextMs = fireMs;
      }
    }
  }
}
