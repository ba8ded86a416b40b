import { expect, it, vi } from 'vitest';
import type { DelayModel } from '../../../src/lab/simulation/delayModel';
import { majorityReached } from '../../../src/node/raft/quorum';
import type { Message } from '../../../src/node/raft/types';
import { CheckedCluster } from './checkedCluster';
import { violationOf } from './violations';

/** An entry of an earlier term commits as soon as a majority has it. */
vi.mock(import('../../../src/node/raft/commit'), () => ({
  nextCommitIndex: (matchIndexes, _termAt, _currentTerm, commitIndex) =>
    Math.max(commitIndex, majorityReached(matchIndexes)),
}));

/** A quick network that loses what a test says. */
class ScriptedNetwork implements DelayModel {
  loses: (message: Message) => boolean = () => false;

  messageDelayMs(message: Message): number {
    return this.loses(message) ? Infinity : 1;
  }
  reactionMs(): number {
    return 0;
  }
  persistDelayMs(): number {
    return 0;
  }
  timerLateMs(): number {
    return 0;
  }
}

it('the checker detects committing an earlier term’s entry by counting replicas (Figure 8)', () => {
  const network = new ScriptedNetwork();
  const cluster = new CheckedCluster({ nodes: 5, seed: 1, network, maxAppendBytes: 9 });
  const entriesReachOnly = (follower: number, terms: readonly number[]): void => {
    network.loses = (message) =>
      message.type === 'AppendEntries' &&
      message.entries.some(({ term }) => message.to !== follower || !terms.includes(term));
  };
  const elect = (id: number): void => {
    while (cluster.cluster.core(id)?.role !== 'leader') {
      cluster.cluster.step(id, { type: 'campaign' });
      cluster.runFor(10);
    }
    cluster.runFor(10);
  };

  // (a) A leads, and only B has its entry. (b) A crashes. E leads the next term, and nobody else has its entry.
  entriesReachOnly(2, [1]);
  elect(1);
  cluster.restart(1, 20);
  entriesReachOnly(2, []);
  elect(5);
  // (c) E crashes. A leads again and gives its old entry to C: a majority has it.
  cluster.restart(5, 40);
  cluster.runFor(20);
  entriesReachOnly(3, [1]);
  elect(1);
  cluster.runFor(200);
  // (d) A crashes. E has the last term of all logs, so it may lead.
  cluster.restart(1, 1000);
  cluster.runFor(30);
  elect(5);

  expect(violationOf(cluster.checker, 'leaderCompleteness').text).toBe(
    'E became leader of term 4 without the committed entry 1, which A had applied',
  );
});
