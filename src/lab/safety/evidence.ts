import type { LogIndex } from '../../shared/basics/ids';
import type { EntryMarks, EventOrigin, RaftEvent } from '../../shared/safety/raftEvent';
import type { LogChange, LogEntry } from './nodeLog';

/** An event with its position in the order in which events were read. */
export interface Told<E extends RaftEvent = RaftEvent> {
  readonly order: number;
  readonly event: E;
}

export const NO_ENTRIES: EntryMarks = { terms: [], digests: [] };

/** Rebuilds the event behind a log change, with only the given entries. */
export function changeEvent(change: LogChange, fromIndex: LogIndex, marks: EntryMarks): Told {
  const { type, node, order, atMs, file, line } = change;
  const origin: EventOrigin = {
    ...(atMs !== undefined && { atMs }),
    ...(file !== undefined && { file }),
    ...(line !== undefined && { line }),
  };
  const event: RaftEvent =
    type === 'wrote'
      ? { type, node, fromIndex, ...marks, ...origin }
      : { type, node, log: { afterIndex: fromIndex - 1, ...marks }, ...origin };
  return { order, event };
}

export function writeOf({ writtenBy, index, term, digest }: LogEntry): Told {
  return changeEvent(writtenBy, index, { terms: [term], digests: [digest] });
}

export function writesOf(first: LogEntry, second: LogEntry): Told[] {
  // A `started` event replaces the whole log, so one event must contain both entries.
  if (first.writtenBy !== second.writtenBy && second.writtenBy.type === 'wrote')
    return [writeOf(first), writeOf(second)];
  const marks = { terms: [first.term, second.term], digests: [first.digest, second.digest] };
  return [changeEvent(second.writtenBy, first.index, marks)];
}

/** Creates a `started` event with a snapshot up to `afterIndex`, to replace entries irrelevant to a violation. */
export function startAfter(node: string, afterIndex: LogIndex): RaftEvent {
  return { type: 'started', node, log: { afterIndex, ...NO_ENTRIES } };
}

/**
 * Turns the events that show a violation into a minimal trace that can be checked on its own.
 *
 * @param fromIndex index of the first relevant entry; earlier entries are replaced by a snapshot
 */
export function evidence(shownBy: readonly Told[], fromIndex: LogIndex = 1): RaftEvent[] {
  const events = shownBy.toSorted((a, b) => a.order - b.order).map(({ event }) => event);
  const nodes = fromIndex > 1 ? new Set(events.map(({ node }) => node)) : [];
  return [...Array.from(nodes, (node) => startAfter(node, fromIndex - 1)), ...events];
}
