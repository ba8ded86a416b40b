import type { Random } from '../../../src/node/random';
import type { EntryMarks, RaftEvent } from '../../../src/shared/safety/raftEvent';

/** "1a 1b 2c": each entry's term and command. */
function marks(entries: string): EntryMarks {
  const words = entries.split(' ').filter((word) => word !== '');
  return {
    terms: words.map((word) => parseInt(word)),
    digests: words.map((word) => word.charCodeAt(word.length - 1)),
  };
}

export const started = (node: string, afterIndex = 0, entries = ''): RaftEvent => ({
  type: 'started',
  node,
  log: { afterIndex, ...marks(entries) },
});
export const crashed = (node: string): RaftEvent => ({ type: 'crashed', node });
export const voted = (node: string, term: number, candidate: string): RaftEvent => ({
  type: 'voted',
  node,
  term,
  candidate,
});
export const leads = (node: string, term: number): RaftEvent => ({ type: 'becameLeader', node, term });
export const steppedDown = (node: string): RaftEvent => ({ type: 'steppedDown', node });
export const wrote = (node: string, fromIndex: number, entries: string): RaftEvent => ({
  type: 'wrote',
  node,
  fromIndex,
  ...marks(entries),
});
export const applied = (node: string, index: number, term?: number): RaftEvent => ({
  type: 'applied',
  node,
  index,
  ...(term !== undefined && { term }),
});
export const snapshot = (node: string, index: number): RaftEvent => ({
  type: 'installedSnapshot',
  node,
  index,
});

export function byNode(events: readonly RaftEvent[]): RaftEvent[][] {
  const nodes = new Set(events.map(({ node }) => node));
  return Array.from(nodes, (name) => events.filter(({ node }) => node === name));
}

/** Every order that keeps each node's own. */
export function* interleavings(events: readonly RaftEvent[]): Generator<RaftEvent[]> {
  if (events.length === 0) yield [];
  for (const [first] of byNode(events))
    for (const rest of interleavings(events.toSpliced(events.indexOf(first!), 1))) yield [first!, ...rest];
}

/** One such order. It takes up to `burst` events of a node at a time: with Infinity, one whole node after another. */
export function interleaved(events: readonly RaftEvent[], random: Random, burst: number): RaftEvent[] {
  const queues = byNode(events).map((own) => own.reverse());
  const order: RaftEvent[] = [];
  while (queues.length > 0) {
    const place = Math.floor(random() * queues.length);
    const queue = queues[place]!;
    for (let left = (1 - random()) * burst; left > 0 && queue.length > 0; left -= 1) order.push(queue.pop()!);
    if (queue.length === 0) queues.splice(place, 1);
  }
  return order;
}

export function withoutTerms(events: readonly RaftEvent[]): RaftEvent[] {
  return events.map((event) => (event.type === 'applied' ? applied(event.node, event.index) : event));
}

export function withoutStepDowns(events: readonly RaftEvent[]): RaftEvent[] {
  return events.filter(({ type }) => type !== 'steppedDown');
}
