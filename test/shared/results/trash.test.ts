import { expect, it } from 'vitest';
import { SearchIndex } from '../../../src/shared/basics/search';
import { textsOfDeleted, type DeletedResult } from '../../../src/shared/results/trash';

const NAMES = [
  'Steady, 3 nodes, 150–300 ms, PreVote',
  'Steady, etcd, 13 nodes, 150–3000 ms, no PreVote',
  'Ann’s 3 sites',
];
const deleted = NAMES.map(
  (name, at) =>
    ({ kind: 'run', id: `id${at}`, name, tags: [], note: '', pinned: false }) as unknown as DeletedResult,
);

it.each([
  ['3 nodes', [0]],
  ['150-300 ms', [0]],
  ['PreVote', [0]],
  ['prev', [0]],
  ['no PreVote', [1]],
  [NAMES[1]!, [1]],
  ["ann's", [2]],
  ['steady', [0, 1]],
  ['', [0, 1, 2]],
])('the trash is searched by the labels in a generated name: %j', (query, found) => {
  expect(SearchIndex.of(deleted, textsOfDeleted).find(query)).toEqual(found.map((at) => deleted[at]));
});
