import type { ClientOperation } from '../../shared/safety/clientEvent';

/** What a key has; null without a value. */
export type Value = string | null;

/** An operation of one client on one key. Calls and answers have one order among all of them. */
export interface TimedOperation {
  readonly operation: ClientOperation;
  /** What `get` read. */
  readonly read: Value;
  readonly calledAt: number;
  /** Infinity without an answer: it may have happened at any time since, or never. */
  readonly answeredAt: number;
}

export type Verdict = 'holds' | 'violated' | 'tooLong';

/** How many operations have happened at a point of the search, and what they leave. */
interface Point {
  /** All answered operations before this one have happened. */
  readonly first: number;
  /** Later ones that have, too, in ascending order. */
  readonly later: readonly number[];
  /** Those without an answer that have happened, in ascending order. */
  readonly unanswered: readonly number[];
  readonly value: Value;
}

interface History {
  /** In order of their calls. */
  readonly answered: readonly TimedOperation[];
  readonly unanswered: readonly TimedOperation[];
  readonly hasAppends: boolean;
}

/**
 * Is there an order of these operations, each at one moment between its call and its answer, in which every `get` reads
 * what was last written? It tries orders as Wing and Gong do, and no point twice, as Lowe adds.
 *
 * @param history all operations on one key, which has no value before
 * @param maxPoints how many points are visited before it gives up
 */
export function linearizable(history: readonly TimedOperation[], maxPoints: number): Verdict {
  const inOrder = history.toSorted((a, b) => a.calledAt - b.calledAt);
  const parts = {
    answered: inOrder.filter(({ answeredAt }) => answeredAt !== Infinity),
    unanswered: inOrder.filter(
      ({ answeredAt, operation }) => answeredAt === Infinity && operation.type !== 'get',
    ),
    hasAppends: inOrder.some(({ operation }) => operation.type === 'append'),
  };
  const start: Point = { first: 0, later: [], unanswered: [], value: null };
  const seen = new Set<string>();
  const path = [pointsAfter(parts, start)];
  for (let last = path.at(-1); last !== undefined; last = path.at(-1)) {
    const { value: point, done } = last.next();
    if (done === true) {
      if (point === 'end') return 'holds';
      path.pop();
      continue;
    }
    const key = `${point.first} ${point.later.join()} ${point.unanswered.join()} ${JSON.stringify(point.value)}`;
    if (seen.has(key)) continue;
    if (seen.size >= maxPoints) return 'tooLong';
    seen.add(key);
    path.push(pointsAfter(parts, point));
  }
  return 'violated';
}

/** Where one more operation leads to, the likeliest first. Returns `end` where all answered ones have happened. */
function* pointsAfter(history: History, point: Point): Generator<Point, 'end' | 'tried'> {
  const next = nextOperations(history.answered, point);
  const soonest = next[0];
  if (soonest === undefined) return 'end';
  const reads = next.filter(({ told }) => told.operation.type === 'get');
  // It changes nothing, so it need not wait for others.
  const readable = reads.find(({ told }) => told.read === point.value);
  if (readable !== undefined) {
    yield happened(point, readable.place, point.value);
    return 'tried';
  }
  for (const { place, told } of next) {
    if (told.operation.type !== 'get') yield happened(point, place, valueAfter(told.operation, point.value));
  }
  for (const [place, { operation, calledAt }] of history.unanswered.entries()) {
    if (calledAt > soonest.told.answeredAt || point.unanswered.includes(place)) continue;
    const value = valueAfter(operation, point.value);
    // One that nobody reads or appends to might as well never have happened.
    if (!history.hasAppends && !reads.some(({ told }) => told.read === value)) continue;
    yield { ...point, unanswered: inserted(point.unanswered, place), value };
  }
  return 'tried';
}

interface Placed {
  readonly place: number;
  readonly told: TimedOperation;
}

/**
 * Those that may happen next, as they were called before the first answer that is still to come; in order of their answers,
 * as that is mostly the order in which they happened.
 */
function nextOperations(answered: readonly TimedOperation[], { first, later }: Point): readonly Placed[] {
  const next: Placed[] = [];
  let firstAnswer = Infinity;
  for (let place = first; place < answered.length; place += 1) {
    const told = answered[place];
    if (told === undefined || told.calledAt > firstAnswer) break;
    if (later.includes(place)) continue;
    next.push({ place, told });
    firstAnswer = Math.min(firstAnswer, told.answeredAt);
  }
  return next.sort((a, b) => a.told.answeredAt - b.told.answeredAt);
}

function happened(point: Point, place: number, value: Value): Point {
  if (place !== point.first) return { ...point, later: inserted(point.later, place), value };
  let first = point.first + 1;
  let taken = 0;
  for (; point.later[taken] === first; taken += 1) first += 1;
  return { ...point, first, later: point.later.slice(taken), value };
}

function inserted(ascending: readonly number[], value: number): number[] {
  const place = ascending.findIndex((other) => other > value);
  return place < 0 ? [...ascending, value] : ascending.toSpliced(place, 0, value);
}

/** What a key has after an operation. */
export function valueAfter(operation: ClientOperation, value: Value): Value {
  switch (operation.type) {
    case 'get':
      return value;
    case 'delete':
      return null;
    case 'put':
      return operation.value;
    case 'cas':
      return operation.to;
    case 'append':
      return (value ?? '') + operation.value;
  }
}
