import type { Operation } from './operation';

export interface TimelineLimits {
  /** Number of already searched steps (calls and answers) that are retained for building proofs and evidence. */
  readonly keptSteps: number;
  /** Maximum number of steps buffered while waiting for a pending operation, or for a read that orders appends. */
  readonly maxWaiting: number;
}

/** The calls and answers on one key in real-time order. Each is a step with a zero-based position. */
export class Timeline<O extends Operation = Operation> {
  /** The retained steps. An operation appears once for its call and once for its answer. */
  #steps: O[] = [];
  /** All retained operations except appends, in call order, so that the lookahead can skip long runs of appends. */
  #nonAppends: O[] = [];
  readonly #limits: TimelineLimits;
  #start = 0;
  #resolvedTo = 0;
  readonly #unknownWrites: O[] = [];
  hasAppends = false;
  isFinal = false;

  constructor(limits: TimelineLimits = { keptSteps: Infinity, maxWaiting: Infinity }) {
    this.#limits = limits;
  }

  get start(): number {
    return this.#start;
  }

  get end(): number {
    return this.#start + this.#steps.length;
  }

  /** The position of the first call whose outcome is pending, as of the last `resolve`. Searches stop there. */
  get resolvedTo(): number {
    return this.#resolvedTo;
  }

  /** All writes of unknown outcome called before `resolvedTo`, including those trimmed from the timeline. */
  get unknownWrites(): readonly O[] {
    return this.#unknownWrites;
  }

  get nonAppends(): readonly O[] {
    return this.#nonAppends;
  }

  at(position: number): O | undefined {
    return this.#steps[position - this.#start];
  }

  /** Whether so many steps have been added since `position` that the search must continue without waiting. */
  isOverdue(position: number): boolean {
    return this.end - position > this.#limits.maxWaiting;
  }

  addCall(operation: O): void {
    operation.calledAt = this.end;
    this.#steps.push(operation);
    if (operation.type === 'append') this.hasAppends = true;
    else this.#nonAppends.push(operation);
  }

  addAnswer(operation: O): void {
    operation.answeredAt = this.end;
    this.#steps.push(operation);
  }

  /** Advances `resolvedTo`. A pending operation becomes `unknown` if it is overdue or the timeline is final. */
  resolve(): void {
    for (let next = this.at(this.#resolvedTo); next !== undefined; next = this.at(this.#resolvedTo)) {
      if (next.outcome === 'pending') {
        if (!this.isFinal && !this.isOverdue(this.#resolvedTo)) return;
        next.outcome = 'unknown';
      }
      if (next.outcome === 'unknown' && next.type !== 'get') this.#unknownWrites.push(next);
      this.#resolvedTo += 1;
    }
  }

  /** The index in `nonAppends` of the first operation called after `position`. */
  nonAppendAfter(position: number): number {
    let [low, high] = [0, this.#nonAppends.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#nonAppends[middle]?.calledAt ?? Infinity) > position) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** The operations called from `from` up to, but not including, `to`. */
  calledIn(from: number, to: number): O[] {
    return this.#slice(from, to).filter(({ calledAt }, i) => calledAt === from + i);
  }

  answeredIn(from: number, to: number): O[] {
    return this.#slice(from, to).filter(({ answeredAt }, i) => answeredAt === from + i);
  }

  /** Drops the steps more than `keptSteps` before `searchedTo`, once enough have accumulated. */
  trim(searchedTo: number): void {
    const position = searchedTo - this.#limits.keptSteps;
    if (position - this.#start < this.#limits.keptSteps / 2) return;
    this.#nonAppends = this.#nonAppends.slice(this.nonAppendAfter(position - 1));
    this.#steps = this.#steps.slice(position - this.#start);
    this.#start = position;
  }

  #slice(from: number, to: number): O[] {
    return this.#steps.slice(from - this.#start, Math.max(from, to) - this.#start);
  }
}
