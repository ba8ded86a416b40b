import type { Budget } from './budget';
import { decide, excerptOf, type Excerpt } from './excerpt';
import { isSource, observes, type Operation } from './operation';

/**
 * Minimises a non-linearizable excerpt while the budget lasts: makes it end as early and start as late as possible,
 * then removes the operations that the violation does not need.
 */
export function smallestProof<O extends Operation>(proof: Excerpt<O>, budget: Budget): Excerpt<O> {
  const isViolated = (excerpt: Excerpt<O>): boolean =>
    budget.lend(budget.left / 4, (part) => decide(excerpt, part)) === 'violated';
  const all = proof.operations;
  const ends = all
    .flatMap(({ answeredAt }) => (answeredAt < proof.to ? [answeredAt + 1] : []))
    .sort((a, b) => a - b);
  const to = firstOf(ends, (end) => isViolated(excerptOf(all, proof.from, end))) ?? proof.to;
  const starts = all
    .flatMap(({ calledAt }) => (calledAt > proof.from && calledAt < to ? [calledAt] : []))
    .sort((a, b) => b - a);
  const from = firstOf(starts, (start) => isViolated(excerptOf(all, start, to))) ?? proof.from;

  let { operations } = excerptOf(all, from, to);
  const canSee = visibilityIn(operations, to);
  for (let size = operations.length; size > 0 && !budget.isSpent;) {
    const before = operations.length;
    for (let at = 0; at < operations.length && budget.left > 0;) {
      const rest = without(operations, operations.slice(at, at + size), canSee, budget);
      if (rest.length < operations.length && isViolated({ operations: rest, from, to })) operations = rest;
      else at += size;
    }
    // Repeat until nothing changes: removing a read can make the write that it saw removable.
    size = size > 1 ? Math.ceil(size / 2) : Number(operations.length < before);
  }
  return { operations, from, to };
}

/** Returns the first candidate that passes, by binary search. All candidates after a passing one must pass too. */
function firstOf(candidates: readonly number[], passes: (candidate: number) => boolean): number | undefined {
  let [low, high] = [0, candidates.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(candidates[middle] ?? 0)) high = middle;
    else low = middle + 1;
  }
  return candidates[low];
}

/**
 * Returns a test of whether an operation could have seen a write. It cannot if called after the write was overwritten.
 */
function visibilityIn(
  operations: readonly Operation[],
  to: number,
): (observer: Operation, write: Operation) => boolean {
  const hasAppends = operations.some(({ type }) => type === 'append');
  const replacing = operations
    .filter(({ type, answeredAt }) => type !== 'get' && type !== 'append' && answeredAt < to)
    .sort((a, b) => a.answeredAt - b.answeredAt);
  const replacedAt = new Map<Operation, number>();
  let next = 0;
  for (const write of operations.toSorted((a, b) => a.answeredAt - b.answeredAt)) {
    while ((replacing[next]?.calledAt ?? Infinity) < write.answeredAt) next += 1;
    replacedAt.set(write, replacing[next]?.answeredAt ?? Infinity);
  }
  return (observer, write) =>
    isSource(write, observer, hasAppends) && observer.calledAt < (replacedAt.get(write) ?? Infinity);
}

/**
 * Removes the unwanted operations, except writes that a remaining operation may have seen, as removing those would
 * create a false violation.
 */
function without<O extends Operation>(
  operations: readonly O[],
  unwanted: readonly O[],
  canSee: (observer: Operation, write: Operation) => boolean,
  budget: Budget,
): readonly O[] {
  const removed = new Set(unwanted);
  const observers = operations.filter((operation) => observes(operation) && !removed.has(operation));
  for (let observer = observers.pop(); observer !== undefined; observer = observers.pop()) {
    budget.left -= 1 + (removed.size >>> 2);
    if (budget.isSpent) return operations;
    for (const write of removed) {
      if (!canSee(observer, write)) continue;
      removed.delete(write);
      if (observes(write)) observers.push(write);
    }
  }
  return operations.filter((operation) => !removed.has(operation));
}
