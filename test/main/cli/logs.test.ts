import { stripVTControlCharacters } from 'node:util';
import { expect, it } from 'vitest';
import { entriesAbreast, printedLogs } from '../../../src/main/cli/printed/logs';
import type { EntryView, NodeLog } from '../../../src/shared/cluster/logView';

const set = (term: number, key: string, value: string): EntryView => {
  return { term, command: { type: 'set', key, value } };
};

function log(id: number, entries: readonly EntryView[], more: Partial<NodeLog> = {}): NodeLog {
  const lastIndex = 8 + entries.length;
  return {
    id,
    atMs: 0,
    entries,
    lastIndex,
    durableIndex: lastIndex,
    commitIndex: lastIndex,
    appliedIndex: lastIndex,
    compactedIndex: 0,
    replacedFrom: null,
    followers: null,
    values: [],
    keys: 0,
    ...more,
  };
}

it('logs are printed one per row, marking uncommitted, conflicting and compacted entries', () => {
  const gone: EntryView = { term: 2, command: { type: 'snapshot' } };
  const noop: EntryView = { term: 3, command: { type: 'leader' } };
  const nodes = [
    log(1, [gone, noop, set(3, 'x', '5')], { followers: [], commitIndex: 10, compactedIndex: 9 }),
    log(2, [set(2, 'a long key', 'value'), set(2, 'y', '1')], { replacedFrom: 10 }),
    log(3, []),
  ];
  const text = printedLogs({ fromIndex: 9, lastIndex: 11, nodes }, new Map([[2, 'crashed']]));
  expect(stripVTControlCharacters(text).split('\n')).toEqual([
    '           9             10            11',
    'A leads    snapshot      no-op ·3      x←5 ·3?',
    'B crashed  a long … ·2   y←1 ·2✕',
    'C          ends at 8',
    'A has entries 1 to 9 in a snapshot.',
    'x←5 ·3: term 3 · ?: not known to be committed · ✕: will be replaced',
  ]);
});

it('a row shows as many log entries as fit, and at least one', () => {
  expect([20, 80, 200].map(entriesAbreast)).toEqual([1, 4, 13]);
});
