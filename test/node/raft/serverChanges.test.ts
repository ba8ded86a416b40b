import { describe, expect, it } from 'vitest';
import type { RaftCore } from '../../../src/node/raft/core';
import type { Configuration, Entry, ServerChange } from '../../../src/node/raft/types';
import { ChaosCluster } from './chaosCluster';
import {
  append,
  appendReply,
  elect,
  entry,
  newCore,
  receive,
  requestVote,
  sent,
  stepDurably,
  voteReply,
} from './support';

const add = (server: number): ServerChange => ({ type: 'add', server });
const remove = (server: number): ServerChange => ({ type: 'remove', server });
const configured = (term: number, voters: number[], learners: number[] = []): Entry => ({
  term,
  command: null,
  configuration: { voters, learners },
});

/** Server 1 leads servers 2 and 3, which both have the entry with which it opened its term. */
function settledLeader(): RaftCore {
  const core = newCore();
  elect(core, [2], 1);
  confirm(core, 2, 1);
  confirm(core, 3, 1);
  return core;
}

function change(core: RaftCore, change: ServerChange): void {
  expect(core.whyNoChange(change)).toBeNull();
  stepDurably(core, { type: 'changeServers', change }, 2);
}

function confirm(core: RaftCore, from: number, index: number, nowMs = 3): ReturnType<RaftCore['step']> {
  return stepDurably(core, receive(appendReply({ from, index, round: 1000 })), nowMs);
}

describe('thesis §4.1: a leader changes one server at a time', () => {
  it('a server that is added is a learner: it gets entries, and has no vote', () => {
    const core = settledLeader();
    change(core, add(4));
    expect(core.configuration).toEqual({ voters: [1, 2, 3], learners: [4] });
    const heartbeat = core.step({ type: 'heartbeat' }, 3);
    expect(sent(heartbeat, 'AppendEntries').map(({ to }) => to)).toEqual([2, 3, 4]);
    confirm(core, 4, 2);
    expect(core.commitIndex).toBe(1);
    confirm(core, 3, 2);
    expect(core.commitIndex).toBe(2);
  });

  it('a learner gets its vote once a round of catching up takes less than an election timeout', () => {
    const core = settledLeader();
    change(core, add(4));
    confirm(core, 2, 2);
    stepDurably(core, { type: 'propose', command: Uint8Array.of(1) }, 4);
    confirm(core, 4, 2, 500);
    expect(core.configuration.learners).toEqual([4]);
    confirm(core, 4, 3, 510);
    expect(core.configuration).toEqual({ voters: [1, 2, 3, 4], learners: [] });
    expect(core.isConfigurationCommitted).toBe(false);
  });

  it.each<[string, ServerChange, string]>([
    ['a server that is there', add(2), 'known'],
    ['a server that is not there', remove(4), 'unknown'],
  ])('refuses a change of %s', (_what, change, why) => {
    expect(settledLeader().whyNoChange(change)).toBe(why);
  });

  it('refuses to remove the last server, and a change while another is not committed', () => {
    const alone = newCore({ servers: [1] });
    stepDurably(alone, { type: 'campaign' }, 1);
    expect(alone.whyNoChange(remove(1))).toBe('lastVoter');
    const core = settledLeader();
    change(core, remove(3));
    expect(core.whyNoChange(add(4))).toBe('changing');
    stepDurably(core, { type: 'changeServers', change: add(4) }, 3);
    expect(core.configuration).toEqual({ voters: [1, 2], learners: [] });
    confirm(core, 2, 2);
    expect(core.whyNoChange(add(4))).toBeNull();
  });

  it('only a leader can change servers, and only after committing an entry of its own term', () => {
    const core = newCore();
    expect(core.whyNoChange(add(4))).toBe('notLeader');
    elect(core, [2], 1);
    expect(core.whyNoChange(add(4))).toBe('newLeader');
  });

  it('the correction of 2015: two leaders cannot remove and add servers with majorities that share none', () => {
    const cluster = new ChaosCluster({ servers: 4, spares: 1, seed: 1 });
    const cutBoth = (a: number, b: number): void => {
      cluster.cut(a - 1, b - 1);
      cluster.cut(b - 1, a - 1);
    };
    cluster.campaign(0);
    cluster.settle();
    // 5 has no link until the others have committed that it learns. Then it gets its vote, of which only 1 and 5 know.
    for (const other of [1, 2, 3, 4]) cutBoth(5, other);
    cluster.changeServers('add', 4);
    cluster.settle();
    cluster.heal();
    for (const other of [2, 3, 4]) cutBoth(1, other);
    cluster.fire(0);
    cluster.settle();
    expect(cluster.core(1).configuration.voters).toEqual([1, 2, 3, 4, 5]);
    expect(cluster.core(5).configuration.voters).toEqual([1, 2, 3, 4, 5]);
    expect(cluster.core(2).configuration.voters).toEqual([1, 2, 3, 4]);
    // 2 is elected by 3 and 4, and removes 1. Without the rule, 2 and 3 are a majority for that.
    cluster.campaign(1);
    while (cluster.core(2).role !== 'leader') {
      cluster.sync(1);
      cluster.sync(2);
      cluster.sync(3);
      cluster.deliver(0, false);
    }
    for (const other of [4, 5]) cutBoth(2, other);
    cluster.changeServers('remove', 0);
    cluster.settle();
    // 1 hears of the new term, and is elected by 4 and 5. The checks of Figure 3 fail here if anything is lost that 2 has committed.
    cluster.heal();
    for (const other of [1, 4, 5]) for (const apart of [2, 3]) cutBoth(other, apart);
    for (const role of ['follower', 'leader']) {
      cluster.fire(0);
      cluster.settle();
      expect(cluster.core(1).role).toBe(role);
    }
    cluster.converge(100);
    expect(cluster.converged()).toBe(true);
  });
});

describe('thesis §4.1: the configuration is an entry of the log', () => {
  const three: Configuration = { voters: [1, 2, 3], learners: [] };

  it('applies as soon as a follower has it, and reverts if the entry is replaced', () => {
    const core = newCore();
    stepDurably(core, receive(append({ entries: [entry(1), configured(1, [1, 2, 3, 4])] })), 1);
    expect(core.configuration.voters).toEqual([1, 2, 3, 4]);
    const replacing = append({ from: 3, term: 2, prevLogIndex: 1, prevLogTerm: 1, entries: [entry(2)] });
    stepDurably(core, receive(replacing), 2);
    expect(core.configuration).toEqual(three);
  });

  it('is restored after a restart, from the log or from a snapshot', () => {
    const log = { currentTerm: 1, entries: [entry(1), configured(1, [1, 2, 3, 4]), entry(1)] };
    expect(newCore({}, log).configuration.voters).toEqual([1, 2, 3, 4]);
    const snapshot = {
      index: 2,
      term: 1,
      configuration: { voters: [1, 2], learners: [4] },
      data: new Uint8Array(1),
    };
    const compacted = { base: { index: 2, term: 1 }, snapshot };
    expect(newCore({}, { currentTerm: 1, compacted }).configuration).toEqual(snapshot.configuration);
  });

  it('comes with a snapshot that takes the place of the log', () => {
    const core = newCore();
    const last = {
      lastIncludedIndex: 5,
      lastIncludedTerm: 1,
      configuration: { voters: [2, 3], learners: [1] },
    };
    const data = new Uint8Array(2);
    const whole = { from: 2, to: 1, term: 1, size: 2, offset: 0, data, round: 1 };
    stepDurably(core, receive({ type: 'InstallSnapshot', ...whole, ...last }), 1);
    expect(core.configuration).toEqual(last.configuration);
  });

  it('outlives the compaction of its entry', () => {
    const core = settledLeader();
    change(core, remove(3));
    confirm(core, 2, 2);
    stepDurably(core, { type: 'propose', command: Uint8Array.of(1) }, 4);
    confirm(core, 2, 3);
    core.step({ type: 'compact', snapshot: { index: 3, term: 1, data: new Uint8Array(1) }, keep: 0 }, 5);
    expect(core.configurationAt(3)).toEqual({ voters: [1, 2], learners: [] });
  });
});

describe('thesis §4.2: a server that is removed', () => {
  it('while leading counts only the others, then transfers to the most up-to-date follower', () => {
    const core = settledLeader();
    change(core, remove(1));
    stepDurably(core, { type: 'propose', command: Uint8Array.of(1) }, 2);
    confirm(core, 3, 3);
    expect(core.commitIndex).toBe(1);
    const committed = confirm(core, 2, 2);
    expect(core.commitIndex).toBe(2);
    expect(core.transferTarget).toBe(3);
    expect(sent(committed, 'TimeoutNow')).toMatchObject([{ to: 3 }]);
  });

  it('while leading steps down after an election timeout if no server takes over', () => {
    const core = settledLeader();
    change(core, remove(1));
    confirm(core, 2, 2);
    confirm(core, 3, 2);
    expect(core.role).toBe('leader');
    while (core.role === 'leader') core.step({ type: 'tick' }, core.deadlineMs);
    const nowMs = core.deadlineMs;
    core.step({ type: 'tick' }, nowMs);
    expect(core).toMatchObject({ role: 'follower', currentTerm: 1, electionDeadlineMs: null });
  });

  it('campaigns until its removal is committed, without counting its own vote', () => {
    const core = newCore({}, { currentTerm: 1, entries: [entry(1), configured(1, [2, 3])] });
    stepDurably(core, { type: 'campaign' }, 1);
    stepDurably(core, receive(voteReply({ term: 2 })), 2);
    expect(core.role).toBe('candidate');
    stepDurably(core, receive(voteReply({ from: 3, term: 2 })), 3);
    expect(core.role).toBe('leader');
  });

  it('learns that its removal is committed, and stays silent from then on', () => {
    const core = settledLeader();
    change(core, remove(3));
    const committed = confirm(core, 2, 2);
    expect(sent(committed, 'AppendEntries').filter(({ to }) => to === 3)).toContainEqual(
      expect.objectContaining({ leaderCommit: 2 }),
    );
    expect(core.followers.map(({ id }) => id)).toEqual([2]);
    const removed = newCore(
      { id: 3 },
      { currentTerm: 1, entries: [entry(1), configured(1, [1, 2])], commitIndex: 2 },
    );
    stepDurably(removed, { type: 'tick' }, 1000);
    stepDurably(removed, { type: 'campaign' }, 1001);
    expect(removed).toMatchObject({ role: 'follower', currentTerm: 1 });
  });

  it('without knowing it disrupts no server that hears the leader or knows of the removal', () => {
    const log = { currentTerm: 1, entries: [entry(1), configured(1, [1, 2])] };
    const asked = requestVote({ from: 3, term: 2, lastLogIndex: 1, lastLogTerm: 1 });
    const listening = newCore({}, log, { checkQuorum: true });
    stepDurably(listening, receive(append({ prevLogIndex: 2, prevLogTerm: 1 })), 1);
    stepDurably(listening, receive(asked), 2);
    expect(listening.currentTerm).toBe(1);
    const cautious = newCore({}, log, { preVote: true });
    const answer = stepDurably(cautious, receive({ ...asked, preVote: true }), 2);
    expect(cautious.currentTerm).toBe(1);
    expect(sent(answer, 'RequestVoteReply')).toMatchObject([{ voteGranted: false }]);
  });
});

describe('thesis §4.2.1: a server that joins', () => {
  it('waits for a leader, and learns from it who is in the cluster', () => {
    const core = newCore({ id: 4, servers: [] });
    core.step({ type: 'tick' }, core.deadlineMs);
    expect(core).toMatchObject({ role: 'follower', currentTerm: 0, electionDeadlineMs: null });
    const first = append({ to: 4, entries: [entry(1), configured(1, [1, 2, 3], [4])], leaderCommit: 2 });
    stepDurably(core, receive(first), 400);
    stepDurably(core, { type: 'campaign' }, 401);
    expect(core).toMatchObject({ role: 'follower', currentTerm: 1 });
    stepDurably(
      core,
      receive(append({ to: 4, prevLogIndex: 2, prevLogTerm: 1, entries: [configured(1, [1, 2, 3, 4])] })),
      402,
    );
    stepDurably(core, { type: 'campaign' }, 403);
    expect(core).toMatchObject({ role: 'candidate', currentTerm: 2 });
  });

  it('does not campaign after a restart just because it was a voter before its removal', () => {
    const log = [entry(1), configured(1, [2, 3]), configured(1, [2, 3], [1])];
    const core = newCore({}, { currentTerm: 1, entries: log });
    stepDurably(core, { type: 'tick' }, 1000);
    expect(core).toMatchObject({ role: 'follower', currentTerm: 1 });
  });

  it('can be added by the only server of a cluster', () => {
    const cluster = new ChaosCluster({ servers: 1, spares: 2, seed: 1 });
    cluster.campaign(0);
    cluster.settle();
    for (const server of [2, 3]) {
      cluster.changeServers('add', server - 1);
      cluster.settle();
    }
    expect(cluster.core(3).configuration).toEqual({ voters: [1, 2, 3], learners: [] });
  });

  it('receives nothing from the only voter in a term that the voter’s crash could undo', () => {
    const cluster = new ChaosCluster({ servers: 1, spares: 1, seed: 1 });
    cluster.campaign(0);
    cluster.settle();
    cluster.changeServers('add', 1);
    for (let step = 0; !cluster.core(2).configuration.learners.includes(2); step += 1) {
      expect(step).toBeLessThan(100);
      cluster.sync(0);
      cluster.sync(1);
      cluster.deliver(0, false);
    }
    for (const value of [1, 2]) {
      cluster.crash(0, 0);
      cluster.restart(0);
      cluster.campaign(0);
      cluster.propose(0, value);
      // Its disk is slow: 1 may have sent entries, but has written none.
      while (cluster.messagesInFlight > 0) {
        cluster.deliver(0, false);
        cluster.sync(1);
      }
    }
    // The checks of Figure 3 fail here if 2 has another entry of the same term.
    cluster.converge(100);
    expect(cluster.converged()).toBe(true);
  });
});
