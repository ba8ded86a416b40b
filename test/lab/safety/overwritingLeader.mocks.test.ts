import { expect, it, vi } from 'vitest';
import { CheckedCluster } from './checkedCluster';
import { violationOf } from './violations';

/** A new command takes the place of the last one that is not committed. */
vi.mock(import('../../../src/node/raft/replication'), async (original) => {
  const replication = await original();
  return {
    ...replication,
    appendToLog: (state, entry) => {
      const { commitIndex, log } = state;
      if (entry.command !== null && log.lastIndex > commitIndex) log.truncateFrom(log.lastIndex);
      replication.appendToLog(state, entry);
    },
  };
});

it('the checker detects a leader that overwrites its own log', () => {
  const cluster = new CheckedCluster({ nodes: 3, seed: 1 }).disturb();
  cluster.run(60_000);
  expect(violationOf(cluster.checker, 'leaderAppendOnly').text).toMatch(
    /^., leader of term \d+, replaced entry \d+ of its log$/,
  );
});
