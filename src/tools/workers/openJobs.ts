import { monotonicMs } from '../../shared/basics/time';
import type { Part } from './messages';

interface OpenPart extends Part {
  /** Its first trial that is not answered yet. */
  next: number;
}

interface OpenJob {
  readonly openedMs: number;
  readonly parts: readonly OpenPart[];
}

/** Which trials were given to the queue and have not come back. */
export class OpenJobs {
  readonly #jobs = new Map<string, OpenJob>();
  #made = 0;

  get size(): number {
    return this.#jobs.size;
  }

  get ids(): string[] {
    return [...this.#jobs.keys()];
  }

  /** Trials that are not answered yet. */
  get trials(): number {
    let sum = 0;
    for (const { parts } of this.#jobs.values()) for (const { next, to } of parts) sum += to - next;
    return sum;
  }

  /** The ids of those that were opened so long ago, ms. */
  olderThan(ageMs: number): string[] {
    const latestMs = monotonicMs() - ageMs;
    return [...this.#jobs].filter(([, { openedMs }]) => openedMs <= latestMs).map(([id]) => id);
  }

  /** @returns the id of a new job */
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
   * Some trials came back, from one up to, not including, another one; `Infinity`: there can be no more.
   *
   * @returns false when they had come before, or nobody asked for them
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

  /** Nothing more will come of these cells. */
  forget(isOver: (cell: number) => boolean): void {
    for (const id of this.ids) this.#keep(id, ({ cell }) => !isOver(cell));
  }

  /** Takes a job back. @returns what is left of it */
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
