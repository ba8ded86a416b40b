import type { LogIndex } from '../../shared/basics/ids';

const PAGE_SIZE = 1024;

/** A sparse table of values by log index, allocated in pages, so that large gaps left by snapshots use no memory. */
export class IndexTable<T> {
  readonly #pages = new Map<number, (T | undefined)[]>();
  #forgottenTo: LogIndex = 0;

  get forgottenTo(): LogIndex {
    return this.#forgottenTo;
  }

  get(index: LogIndex): T | undefined {
    return this.#pages.get(Math.floor(index / PAGE_SIZE))?.[index % PAGE_SIZE];
  }

  set(index: LogIndex, value: T): void {
    const number = Math.floor(index / PAGE_SIZE);
    let page = this.#pages.get(number);
    if (page === undefined) this.#pages.set(number, (page = new Array<T | undefined>(PAGE_SIZE)));
    page[index % PAGE_SIZE] = value;
  }

  /** Yields the values in index order. */
  *values(): Generator<T> {
    for (const [, page] of [...this.#pages].sort(([a], [b]) => a - b))
      for (const value of page) if (value !== undefined) yield value;
  }

  forgetTo(index: LogIndex): void {
    this.#forgottenTo = index;
    for (const number of this.#pages.keys())
      if ((number + 1) * PAGE_SIZE <= index) this.#pages.delete(number);
  }
}
