import { expect, it } from 'vitest';
import type { Input, Message, Output } from '../../../src/node/raft/types';
import { CheckedCluster, ToldCore } from './checkedCluster';
import { violationOf } from './violations';

/** Grants every vote of its term that it is asked for. */
class GenerousVoter extends ToldCore {
  protected override act(input: Input, nowMs: number): Output {
    const output = super.act(input, nowMs);
    const facts = output.facts.map((fact) =>
      fact.type === 'voteAnswered' && fact.reason === 'alreadyVoted' && this.role === 'follower'
        ? { ...fact, granted: true }
        : fact,
    );
    if (facts.every((fact, i) => fact === output.facts[i])) return output;
    const granted = (message: Message): Message =>
      message.type === 'RequestVoteReply' ? { ...message, voteGranted: true } : message;
    return { ...output, facts, sendOncePersisted: output.sendOncePersisted.map(granted) };
  }
}

it('the checker detects a server that votes twice in a term, and the resulting two leaders', () => {
  const cluster = new CheckedCluster({ nodes: 3, seed: 1, core: GenerousVoter }).disturb();
  cluster.run(600_000);
  expect(violationOf(cluster.checker, 'oneVote').text).toMatch(/^. voted for . and for . in term \d+$/);
  cluster.run(600_000, 'electionSafety');
  expect(violationOf(cluster.checker, 'electionSafety').nodes).toHaveLength(2);
});

it('the checker detects a server that forgets its vote when it restarts', () => {
  const cluster = new CheckedCluster({
    nodes: 3,
    seed: 7,
    recovers: (disk) => ({ ...disk, votedFor: null }),
  }).disturb();
  cluster.run(60_000);
  const { events } = violationOf(cluster.checker, 'oneVote');
  expect(events.map(({ type }) => type)).toEqual(['voted', 'started', 'voted']);
});
