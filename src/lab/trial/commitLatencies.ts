import { niceStep } from '../../shared/basics/histogram';
import type { Ascending } from '../../shared/basics/quantile';

/** Relative precision to which commit latencies are rounded, down to a minimum step of `FINEST_MS`. */
const SHARE = 0.01;
const FINEST_MS = 0.01;

/**
 * Encodes a latency histogram as text: `480x10 15x10.2` means 480 commands at 10 ms and 15 at 10.2 ms. Returns null if
 * there are no commands.
 * @param sortedMs commit latencies in ascending order
 */
export function commitMsCounts(sortedMs: Float64Array): string | null {
  const counts = new Map<number, number>();
  for (const ms of sortedMs) {
    const rounded = roundedMs(ms);
    counts.set(rounded, (counts.get(rounded) ?? 0) + 1);
  }
  return counts.size === 0 ? null : Array.from(counts, ([ms, count]) => `${count}x${ms}`).join(' ');
}

function roundedMs(ms: number): number {
  const step = niceStep(Math.max(SHARE * ms, FINEST_MS));
  return Number((Math.round(ms / step) * step).toPrecision(6));
}

export class CommitLatencies implements Ascending {
  readonly #counts = new Map<number, number>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** @param counts a latency histogram as text, such as `480x10 15x10.2` (count x ms) */
  add(counts: string): void {
    for (const part of counts.split(' ')) {
      const [count = 0, ms = 0] = part.split('x').map(Number);
      this.#counts.set(ms, (this.#counts.get(ms) ?? 0) + count);
      this.#size += count;
    }
  }

  at(rank: number): number | undefined {
    let before = 0;
    for (const [ms, count] of [...this.#counts].sort(([a], [b]) => a - b)) {
      before += count;
      if (rank < before) return ms;
    }
    return undefined;
  }
}
