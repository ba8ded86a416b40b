import type { NodeId } from '../../shared/basics/ids';

/** When each server's timer fires, and which fires next. */
export class Timers {
  /** By node id; absent or Infinity: never. */
  readonly #fireMs: number[] = [];
  /** The server whose timer fires next; 0 when it must be searched. */
  #next: NodeId = 0;
  #nextMs = Infinity;

  clear(): void {
    this.#fireMs.fill(Infinity);
    this.#next = 0;
    this.#nextMs = Infinity;
  }

  /** @param fireMs Infinity for never */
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

  /** Infinity when none ever fires. */
  get nextMs(): number {
    if (this.#next === 0) this.#findNext();
    return this.#nextMs;
  }

  /** The server whose timer fires next, the lowest id of several at the same time; 0 when none ever fires. */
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
