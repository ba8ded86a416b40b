import { monotonicMs } from '../../shared/basics/time';
import type { Part } from './messages';

interface OpenPart extends Part {
  /** Number of the first trial in this range that has no result yet. */
  next: number;
}

interface OpenJob {
  readonly openedMs: number;
  readonly parts: readonly OpenPart[];
}

export class OpenJobs {
  readonly #jobs = new Map<string, OpenJob>();
  #made = 0;

  get size(): number {
    return this.#jobs.size;
  }

  get ids(): string[] {
    return [...this.#jobs.keys()];
  }

  /** Number of submitted trials that have no result yet. */
  get trials(): number {
    let sum = 0;
    for (const { parts } of this.#jobs.values()) for (const { next, to } of parts) sum += to - next;
    return sum;
  }

  olderThan(ageMs: number): string[] {
    const latestMs = monotonicMs() - ageMs;
    return [...this.#jobs].filter(([, { openedMs }]) => openedMs <= latestMs).map(([id]) => id);
  }

  open(run: string, parts: readonly Part[]): string {
    this.#made += 1;
    const id = `${run}-${this.#made}`;
    this.#jobs.set(id, {
      openedMs: monotonicMs(),
      parts: parts.map((part) => ({ ...part, next: part.from })),
    });
    return id;
  }

  /**
   * Records that a cell's trials `from` (inclusive) to `to` (exclusive) have results. `to` is `Infinity` if the cell
   * can run no further trials.
   * @returns false if no open job expects these trials next, as with duplicate results
   */
  answered(cell: number, from: number, to: number): boolean {
    for (const [id, { parts }] of this.#jobs) {
      const part = parts.find(
        (each) => each.cell === cell && each.next === from && (to <= each.to || to === Infinity),
      );
      if (part === undefined) continue;
      part.next = to;
      if (part.next >= part.to) this.#keep(id, (each) => each !== part);
      return true;
    }
    return false;
  }

  /** Stops tracking the pending trials of the cells for which `isOver` returns true. */
  forget(isOver: (cell: number) => boolean): void {
    for (const id of this.ids) this.#keep(id, ({ cell }) => !isOver(cell));
  }

  /** Stops tracking a job and returns its trial ranges that have no results yet. */
  close(id: string): Part[] {
    const parts = this.#jobs.get(id)?.parts ?? [];
    this.#jobs.delete(id);
    return parts.map(({ cell, next, to }) => ({ cell, from: next, to }));
  }

  #keep(id: string, isOpen: (part: OpenPart) => boolean): void {
    const job = this.#jobs.get(id);
    const parts = job?.parts.filter(isOpen) ?? [];
    if (job === undefined || parts.length === 0) this.#jobs.delete(id);
    else this.#jobs.set(id, { ...job, parts });
  }
}
