import { Budget, GREATER_EFFORTS, LEAST_EFFORT } from './budget';
import { decide, excerptOf, type Excerpt } from './excerpt';
import { isSource, matters, observes, type Operation, type Value } from './operation';
import { Search } from './search';
import type { Timeline } from './timeline';

/** Number of timeline steps that the search rewinds before retrying with each of `GREATER_EFFORTS`. */
const RETRY_STEPS = [64, 512, 2048];
/** Budget for wider searches earned per timeline step. It keeps the total work linear in the history's length. */
const CREDIT_PER_STEP = 100;

export interface KeyListener<O extends Operation> {
  /** Called with the numbers of answered operations newly checked, and newly skipped without a verdict. */
  counted(checked: number, undecided: number): void;
  violated(proof: Excerpt<O>): void;
}

/**
 * Checks one key's history for linearizability, incrementally.
 *
 * A narrow search finds an order for almost every correct history. Where it fails, either a wider search finds an
 * order, or an exact search of the surrounding excerpt proves that there is none. If the budget allows neither, the
 * operations there are undecided. After a failure, the check resumes assuming that the key may have any value.
 */
export class KeyCheck<O extends Operation> {
  readonly timeline: Timeline<O>;
  readonly #budget: Budget;
  readonly #listener: KeyListener<O>;
  #search: Search;
  #countedTo = 0;
  #hasSkipped = false;
  #isViolated = false;

  constructor(timeline: Timeline<O>, budget: Budget, listener: KeyListener<O>) {
    this.timeline = timeline;
    this.#search = new Search(timeline);
    this.#budget = budget;
    this.#listener = listener;
  }

  /** Advances the search up to the first operation whose outcome is still pending. */
  run(): void {
    const { timeline } = this;
    timeline.resolve();
    while (!this.#search.advance(timeline.resolvedTo, LEAST_EFFORT, new Budget(Infinity))) {
      this.#count('checked');
      this.#recover();
    }
    this.#count('checked');
    if (!timeline.isFinal) timeline.trim(this.#search.position);
  }

  /** Searches to the end of the history, treating pending operations as having an unknown outcome. */
  finish(): void {
    this.timeline.isFinal = true;
    this.run();
    this.#findUnwrittenValue();
  }

  #count(as: 'checked' | 'undecided'): void {
    const steps = this.#search.position - this.#countedTo;
    if (steps <= 0) return;
    const { length } = this.timeline.answeredIn(this.#countedTo, this.#search.position);
    this.#countedTo += steps;
    this.#budget.left += CREDIT_PER_STEP * steps;
    this.#listener.counted(as === 'checked' ? length : 0, as === 'checked' ? 0 : length);
  }

  #recover(): void {
    const { position, horizon, inFlight } = this.#search;
    const to = Math.max(horizon, position + 1);
    const excerpts = this.#excerpts(position, to, new Set(inFlight));
    const found = this.#budget.lend(this.#budget.left / 2, (budget) =>
      this.#settle(position, excerpts, budget),
    );
    if (found === 'ordered') return;
    this.#search.skipTo(to);
    this.#hasSkipped = true;
    this.#count(found === null ? 'undecided' : 'checked');
    if (found !== null) this.#violated(found);
  }

  /**
   * Decides linearizability where the quick search failed, by seeking a violation and a valid order in turn.
   *
   * @returns the proof of a violation, 'ordered' if an order was found, or null if undecided
   */
  #settle(
    position: number,
    excerpts: Iterator<Excerpt<O>, void>,
    budget: Budget,
  ): Excerpt<O> | 'ordered' | null {
    const { droppedAt } = this.#search;
    for (const [level, effort] of GREATER_EFFORTS.entries()) {
      const proof = budget.lend(budget.left / 2, (part) => refuted(excerpts, level === 0 ? 3 : 2, part));
      if (proof !== null) return proof;
      const back = position - (RETRY_STEPS[level] ?? 0);
      if (droppedAt < back || budget.isSpent) continue;
      this.#search.rewind(back);
      if (budget.lend(budget.left / 3, (part) => this.#search.advance(position + 1, effort, part)))
        return 'ordered';
    }
    const proof = budget.lend(budget.left / 2, (part) => refuted(excerpts, Infinity, part));
    return proof ?? (this.#searchAgain(position, budget) ? 'ordered' : null);
  }

  /** Retries from the start, as an early choice between writes of unknown outcome can prove wrong much later. */
  #searchAgain(position: number, budget: Budget): boolean {
    if (this.#hasSkipped || this.timeline.start > 0) return false;
    return GREATER_EFFORTS.some((effort) => {
      const search = new Search(this.timeline);
      if (budget.isSpent || !search.advance(position + 1, effort, budget)) return false;
      this.#search = search;
      return true;
    });
  }

  /** Yields excerpts around a search failure, each reaching four times as far back as the previous. */
  *#excerpts(position: number, to: number, inFlight: ReadonlySet<Operation>): Generator<Excerpt<O>, void> {
    const { timeline } = this;
    const stillOpen = [...inFlight].flatMap(({ answeredAt }) => timeline.at(answeredAt) ?? []);
    for (let reach = 8; ; reach *= 4) {
      const from = Math.max(timeline.start, position - reach);
      const earlier = [...timeline.unknownWrites, ...timeline.answeredIn(from, position), ...stillOpen];
      const operations = [
        ...earlier.filter(({ calledAt }) => calledAt < from),
        ...timeline.calledIn(from, to),
      ];
      yield excerptOf(operations, from, to);
      if (from === timeline.start) return;
    }
  }

  /** Reports a read of a value that was never written, which is a violation even among undecided operations. */
  #findUnwrittenValue(): void {
    const { timeline } = this;
    if (!this.#hasSkipped || this.#isViolated || timeline.start > 0 || timeline.hasAppends) return;
    const operations = timeline.calledIn(0, timeline.end).filter(matters);
    const firstWrites = new Map<Value, O>();
    for (const write of operations.toReversed())
      if (write.type !== 'get') firstWrites.set(write.written, write);
    const culprit = operations.find((operation) => {
      if (!observes(operation) || operation.outcome !== 'answered' || operation.seen === null) return false;
      const write = firstWrites.get(operation.seen);
      return write === undefined || (write !== operation && !isSource(write, operation, false));
    });
    if (culprit !== undefined) this.#violated({ operations: [culprit], from: 0, to: culprit.answeredAt + 1 });
  }

  #violated(proof: Excerpt<O>): void {
    this.#isViolated = true;
    this.#listener.violated(proof);
  }
}

/** Returns the first of the next `count` excerpts that is proved not linearizable, or null. */
function refuted<O extends Operation>(
  excerpts: Iterator<Excerpt<O>, void>,
  count: number,
  budget: Budget,
): Excerpt<O> | null {
  for (let tried = 0; tried < count && !budget.isSpent; tried += 1) {
    const { done, value } = excerpts.next();
    if (done === true) break;
    if (decide(value, budget) === 'violated') return value;
  }
  return null;
}
