import { GREATER_EFFORTS, LEAST_EFFORT, type Budget } from './budget';
import { matters, NONE, type Operation } from './operation';
import { Search } from './search';
import { Timeline } from './timeline';

/**
 * A window of a key's history, checked leniently so that if it is not linearizable, neither is the whole history.
 *
 * At position `from`, unless that is 0, the key may have any value and operations in flight may already have taken
 * effect. Responses at or after `to` are treated as unknown.
 */
export interface Excerpt<O extends Operation = Operation> {
  readonly operations: readonly O[];
  readonly from: number;
  readonly to: number;
}

/** Creates an excerpt, dropping the operations that are irrelevant between `from` and `to`. */
export function excerptOf<O extends Operation>(
  operations: readonly O[],
  from: number,
  to: number,
): Excerpt<O> {
  const isInside = (operation: O): boolean => {
    const { type, calledAt, answeredAt } = operation;
    if (!matters(operation)) return false;
    return type === 'get' ? calledAt >= from && answeredAt < to : calledAt < to && answeredAt >= from;
  };
  return { operations: operations.filter(isInside), from, to };
}

export function decide(excerpt: Excerpt, budget: Budget): 'holds' | 'violated' | 'undecided' {
  const { timeline, searchFrom } = timelineOf(excerpt);
  for (const effort of [LEAST_EFFORT, ...GREATER_EFFORTS]) {
    if (budget.isSpent) break;
    budget.left -= 2 * timeline.end;
    const search = new Search(timeline);
    if (excerpt.from > 0) search.skipTo(searchFrom);
    if (search.advance(timeline.end, effort, budget)) return 'holds';
    if (search.droppedAt < 0) return 'violated';
  }
  return 'undecided';
}

function timelineOf({ operations, from, to }: Excerpt): { timeline: Timeline; searchFrom: number } {
  const copies = new Map<Operation, Operation>();
  const steps: { readonly at: number; readonly copy: Operation }[] = [];
  for (const operation of operations) {
    const { type, seen, written, calledAt, answeredAt } = operation;
    const outcome = answeredAt < to ? 'answered' : 'unknown';
    const copy: Operation = {
      type,
      seen,
      written,
      outcome,
      calledAt: Infinity,
      answeredAt: Infinity,
      after: NONE,
      isFollowed: false,
    };
    copies.set(operation, copy);
    steps.push({ at: calledAt, copy });
    if (outcome === 'answered') steps.push({ at: answeredAt, copy });
  }
  for (const [{ after }, copy] of copies) {
    if (after.length === 0) continue;
    copy.after = after.flatMap((earlier) => (earlier.answeredAt < to ? (copies.get(earlier) ?? []) : []));
    for (const earlier of copy.after) earlier.isFollowed = true;
  }
  const timeline = new Timeline();
  let searchFrom = 0;
  for (const { at, copy } of steps.sort((a, b) => a.at - b.at)) {
    if (copy.calledAt === Infinity) timeline.addCall(copy);
    else timeline.addAnswer(copy);
    if (at < from) searchFrom = timeline.end;
  }
  timeline.isFinal = true;
  timeline.resolve();
  return { timeline, searchFrom };
}
