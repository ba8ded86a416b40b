import { beforeEach, describe, expect, it } from 'vitest';
import { DiskLogs } from '../../../src/lab/cluster/diskLogs';
import { LogsComposer, type ComposerPort } from '../../../src/lab/cluster/logsComposer';
import type { NodeId } from '../../../src/shared/basics/ids';
import type { ProcessState } from '../../../src/shared/cluster/clusterSnapshot';
import type { LogAnswer, NodeStatus } from '../../../src/shared/cluster/control/toLab';
import type { EntryView } from '../../../src/shared/cluster/logView';
import { REAL_TIME } from '../../clusterClock';

const STATUS: NodeStatus = {
  role: 'follower',
  currentTerm: 1,
  votedFor: null,
  leader: null,
  commitIndex: 0,
  lastLogIndex: 0,
  electionFromMs: 0,
  electionDeadlineMs: 0,
  votesGranted: [],
  lostElection: false,
};

interface Node {
  readonly id: NodeId;
  process: ProcessState;
  starts: number;
  readonly status: NodeStatus;
}

let nodes: Node[];
let disks: DiskLogs;
let composer: LogsComposer;

beforeEach(() => {
  nodes = [1, 2, 3].map((id) => ({ id, process: 'running', starts: 1, status: STATUS }));
  disks = new DiskLogs(REAL_TIME);
  composer = new LogsComposer({ nodes, disks } satisfies ComposerPort);
});

/** The lab hears what a node has on disk, commands all but the no-op at `noOp`; the node is not asked. */
function logged(
  node: NodeId,
  terms: readonly number[],
  appliedIndex = 0,
  compactedIndex = 0,
  noOp: number | null = null,
): void {
  const write = {
    fromIndex: 1,
    afterSnapshot: false,
    terms,
    digests: terms.map((_, i) => (i + 1 === noOp ? 0 : 7)),
    durableMs: 1,
  };
  disks.take({ node, started: false, writes: [write], appliedIndex, compactedIndex });
}

const set = (term: number, value: string): EntryView => ({ term, command: { type: 'set', key: 'x', value } });

/** The node tells what it has from entry 1 on. */
function answers(node: NodeId, entries: readonly EntryView[], more: Partial<LogAnswer> = {}): void {
  const lastIndex = entries.length;
  composer.answered(node, {
    type: 'log',
    requestId: 1,
    atMs: 5,
    fromIndex: 1,
    entries: [...entries],
    lastIndex,
    durableIndex: lastIndex,
    commitIndex: 0,
    appliedIndex: 0,
    compactedIndex: 0,
    followers: null,
    values: [],
    keys: 0,
    ...more,
  });
}

const view = (fromIndex: number | null = 1, count = 10) => composer.compose({ fromIndex, count });

describe('the combined logs', () => {
  it('start at the same index, and show the newest entries when following the end', () => {
    logged(1, [1, 1, 1, 1]);
    logged(2, [1, 1]);
    const { fromIndex, lastIndex, nodes: logs } = view(null, 2);
    expect([fromIndex, lastIndex]).toEqual([3, 4]);
    expect(logs.map(({ entries }) => entries.length)).toEqual([2, 0, 0]);
  });

  it('show a crashed node’s disk, with the commands that another node has reported', () => {
    logged(1, [1, 1]);
    logged(3, [1, 2]);
    answers(1, [set(1, 'a'), set(1, 'b')]);
    nodes[2]!.process = 'crashed';
    const [, , crashed] = view().nodes;
    expect(crashed!.entries).toEqual([set(1, 'a'), { term: 2, command: { type: 'unknown' } }]);
    expect(crashed!.followers).toBeNull();
  });

  it('show the no-op of a leader that crashed before its log was read', () => {
    logged(3, [1, 1, 2, 2], 0, 0, 3);
    nodes[2]!.process = 'crashed';
    expect(view().nodes[2]!.entries.map(({ command }) => command.type)).toEqual([
      'unknown',
      'unknown',
      'leader',
      'unknown',
    ]);
  });

  it('show a restarted node’s disk, not the answer of its previous process', () => {
    logged(1, [1]);
    answers(1, [set(1, 'a'), set(1, 'b')], { followers: [{ id: 2, matchIndex: 2, nextIndex: 3 }] });
    nodes[0]!.starts = 2;
    expect(view().nodes[0]).toMatchObject({ lastIndex: 1, followers: null });
  });

  it('mark compacted entries, with their terms if the lab knows them', () => {
    logged(1, [1, 1, 2], 3, 2);
    answers(
      1,
      [{ term: 0, command: { type: 'snapshot' } }, { term: 1, command: { type: 'snapshot' } }, set(2, 'c')],
      {
        compactedIndex: 2,
      },
    );
    logged(2, [1, 1, 2], 3, 1);
    nodes[1]!.process = 'crashed';
    const gone = { term: 1, command: { type: 'snapshot' } };
    const [one, two] = view().nodes;
    expect(one).toMatchObject({ compactedIndex: 2, entries: [gone, gone, set(2, 'c')] });
    expect(two).toMatchObject({
      compactedIndex: 1,
      entries: [gone, { term: 1, command: { type: 'unknown' } }, set(2, 'c')],
    });
  });
});

describe('entries that will be replaced', () => {
  const replaced = (fromIndex = 1) => view(fromIndex).nodes.map(({ replacedFrom }) => replacedFrom);

  it('are those at whose index a different entry is committed', () => {
    logged(1, [1, 2, 2], 3);
    logged(2, [1, 2, 2], 2);
    logged(3, [1, 1, 1, 1]);
    expect(replaced()).toEqual([null, null, 2]);
  });

  it('are not marked while the other entry is not committed yet', () => {
    logged(1, [1, 2, 2], 1);
    logged(2, [1, 2, 2], 1);
    logged(3, [1, 1, 1]);
    expect(replaced()).toEqual([null, null, null]);
  });

  it('are detected even if they begin before the entries in view', () => {
    logged(1, [1, 2, 2, 2, 2, 2], 6);
    logged(3, [1, 1, 1, 1, 1]);
    expect(replaced(4)).toEqual([null, null, 2]);
    expect(replaced(6)).toEqual([null, null, 2]);
  });

  it('are marked in a node’s answer that is newer than its last report', () => {
    logged(1, [1, 2], 2);
    logged(3, [1]);
    answers(3, [set(1, 'a'), set(1, 'b')]);
    expect(replaced()).toEqual([null, null, 2]);
  });
});
