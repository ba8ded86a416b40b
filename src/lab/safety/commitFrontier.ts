import type { LogIndex, Term } from '../../shared/basics/ids';
import type { Commit } from './committedLog';

interface Step {
  readonly term: Term;
  readonly index: LogIndex;
  readonly commit: Commit;
}

/**
 * Tracks the highest index committed by the end of each term, for up to `maxSteps` terms. Commits may come unordered.
 */
export class CommitFrontier {
  readonly #maxSteps: number;
  /** Ascending in both term and index. */
  readonly #steps: Step[] = [];

  constructor(maxSteps: number) {
    this.#maxSteps = maxSteps;
  }

  add(term: Term, index: LogIndex, commit: Commit): void {
    const steps = this.#steps;
    const place = countBelow(steps, term + 1);
    const before = steps[place - 1];
    if (before !== undefined && before.index >= index) return;
    const from = before?.term === term ? place - 1 : place;
    let to = place;
    while ((steps[to]?.index ?? Infinity) <= index) to += 1;
    if (to === from + 1) steps[from] = { term, index, commit };
    else steps.splice(from, to - from, { term, index, commit });
    if (steps.length > this.#maxSteps) steps.shift();
  }

  /** Returns the commit with the highest index from any term before `term`, or undefined if there is none. */
  before(term: Term): Step | undefined {
    return this.#steps[countBelow(this.#steps, term) - 1];
  }
}

/** Counts the items with a term below `term`, by binary search. The items must be sorted by term. */
export function countBelow(sorted: readonly { readonly term: Term }[], term: Term): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle]?.term ?? Infinity) < term) low = middle + 1;
    else high = middle;
  }
  return low;
}
