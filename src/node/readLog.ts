import type { LogIndex } from '../shared/basics/ids';
import type { ReadLog } from '../shared/cluster/control/toNode';
import type { LogAnswer } from '../shared/cluster/control/toLab';
import type { EntryView } from '../shared/cluster/logView';
import { decodeCommand } from './kv/command';
import type { KeyValueStore } from './kv/store';
import type { RaftCore } from './raft/core';
import type { Entry } from './raft/types';

/** Keys and values longer than this are truncated for display. */
const MAX_SHOWN_CHARACTERS = 40;

export interface ReadableNode {
  readonly core: Pick<
    RaftCore,
    | 'entryAt'
    | 'termAt'
    | 'lastLogIndex'
    | 'durableIndex'
    | 'commitIndex'
    | 'compactedIndex'
    | 'followers'
    | 'role'
  >;
  readonly store: Pick<KeyValueStore, 'size' | 'lastChanged'>;
  readonly appliedIndex: LogIndex;
}

/** Answers the lab's request for a range of log entries and the node's replication state, for display. */
export function readLog(
  { core, store, appliedIndex }: ReadableNode,
  { requestId, fromIndex, count }: Omit<ReadLog, 'type'>,
  nowMs: number,
): LogAnswer {
  const lastIndex = core.lastLogIndex;
  const first = fromIndex ?? Math.max(1, lastIndex - count + 1);
  const length = Math.max(0, Math.min(count, lastIndex - first + 1));
  return {
    type: 'log',
    requestId,
    atMs: nowMs,
    fromIndex: first,
    entries: Array.from({ length }, (_, place) => entryView(core, first + place)),
    lastIndex,
    durableIndex: core.durableIndex,
    commitIndex: core.commitIndex,
    appliedIndex,
    compactedIndex: core.compactedIndex,
    followers:
      core.role === 'leader'
        ? core.followers.map(({ id, matchIndex, nextIndex }) => ({ id, matchIndex, nextIndex }))
        : null,
    values: store.lastChanged().map(([key, value]) => ({ key: cut(key), value: cut(value) })),
    keys: store.size,
  };
}

function entryView(core: ReadableNode['core'], index: LogIndex): EntryView {
  return index <= core.compactedIndex
    ? { term: core.termAt(index), command: { type: 'snapshot' } }
    : viewOf(core.entryAt(index));
}

function viewOf({ term, command: bytes, configuration }: Entry): EntryView {
  if (configuration !== undefined) {
    const { voters, learners } = configuration;
    return { term, command: { type: 'servers', voters: [...voters], learners: [...learners] } };
  }
  if (bytes === null) return { term, command: { type: 'leader' } };
  const command = decodeCommand(bytes);
  switch (command?.type) {
    case 'put':
      return { term, command: { type: 'set', key: cut(command.key), value: cut(command.value) } };
    case 'get':
    case 'delete':
      return { term, command: { type: command.type, key: cut(command.key) } };
    case 'noop':
    case undefined:
      return { term, command: { type: 'load' } };
  }
}

function cut(text: string): string {
  return text.length <= MAX_SHOWN_CHARACTERS
    ? text
    : `${text.slice(0, MAX_SHOWN_CHARACTERS - 1).replace(/[\ud800-\udbff]$/, '')}…`;
}
