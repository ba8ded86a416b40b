import { beforeEach, describe, expect, it } from 'vitest';
import type { RaftCore } from '../../../src/node/raft/core';
import type { AppendEntries, Input, Message } from '../../../src/node/raft/types';
import { seededRandom } from '../../../src/node/random';
import {
  append,
  command,
  elect,
  entries,
  entry,
  newCore,
  receive,
  sent,
  sentBy,
  stepDurably,
} from './support';

/** A leader, 1, and the one follower that answers, 2; what they send waits until the test delivers it. */
class Pair {
  readonly leader = newCore();
  readonly follower = newCore({ id: 2 });
  wire: Message[] = [];
  entriesSent = 0;

  constructor() {
    for (const message of sentBy(elect(this.leader, [1, 3], 0))) this.#send(message);
    this.deliverAll();
    this.entriesSent = 0;
  }

  propose(count: number): void {
    for (let i = 0; i < count; i += 1)
      this.#step(this.leader, { type: 'propose', command: command(i % 256) });
  }

  deliver(at = 0): void {
    const [message] = this.wire.splice(at, 1);
    if (message !== undefined) this.#step(message.to === 1 ? this.leader : this.follower, receive(message));
  }

  deliverAll(pick: () => number = () => 0): void {
    while (this.wire.length > 0) this.deliver(pick());
  }

  #step(core: RaftCore, input: Input): void {
    for (const message of sentBy(stepDurably(core, input, 0))) this.#send(message);
  }

  #send(message: Message): void {
    if (message.to === 3) return;
    if (message.type === 'AppendEntries') this.entriesSent += message.entries.length;
    this.wire.push(message);
  }
}

describe('datagrams that overtake each other', () => {
  let pair: Pair;
  beforeEach(() => {
    pair = new Pair();
  });

  it('swapping one pair causes only the late entry to be resent', () => {
    pair.propose(1000);
    pair.deliver(1);
    pair.deliverAll();
    expect(pair.follower.commitIndex).toBe(1001);
    expect(pair.entriesSent).toBe(1001);
  });

  it('losing a datagram causes only its own entries to be resent', () => {
    pair.propose(1000);
    pair.wire.splice(500, 1);
    pair.deliverAll();
    expect(pair.follower.commitIndex).toBe(1001);
    expect(pair.entriesSent).toBe(1001);
  });

  it('with forty datagrams in any order, entries are sent less than twice on average', () => {
    const random = seededRandom(1);
    pair.propose(1000);
    pair.deliverAll(() => Math.floor(random() * Math.min(40, pair.wire.length)));
    expect(pair.follower.commitIndex).toBe(1001);
    expect(pair.entriesSent).toBeLessThan(2000);
  });
});

describe('a follower that receives entries out of order', () => {
  const early = append({ prevLogIndex: 2, prevLogTerm: 1, entries: [entry(1, 3)], leaderCommit: 2 });
  const reply = (core: RaftCore, message: AppendEntries) =>
    sent(core.step(receive(message), 1), 'AppendEntriesReply')[0];

  it('refuses them, reports the gap, and appends them once the gap is filled', () => {
    const core = newCore({}, { currentTerm: 1, entries: entries(1) });
    expect(reply(core, early)).toMatchObject({ success: false, index: 2, hintIndex: 1, hintTerm: 1 });
    expect(core.lastLogIndex).toBe(1);
    const missing = append({ prevLogIndex: 1, prevLogTerm: 1, entries: [entry(1, 2)] });
    expect(reply(core, missing)).toMatchObject({ success: true, index: 3 });
    expect(core).toMatchObject({ lastLogIndex: 3, commitIndex: 2 });
    expect(core.entryAt(3)).toEqual(entry(1, 3));
  });

  it('names the first gap, whichever entries come next', () => {
    const core = newCore({}, { currentTerm: 1, entries: entries(1) });
    reply(core, early);
    const later = append({ prevLogIndex: 9, prevLogTerm: 1, entries: entries(1) });
    expect(reply(core, later)).toMatchObject({ success: false, index: 2, hintIndex: 1 });
  });

  it('discards early entries of an older term, which may exist only on their leader', () => {
    const core = newCore({}, { currentTerm: 1, entries: entries(1) });
    reply(core, early);
    reply(core, append({ from: 3, term: 2, prevLogIndex: 1, prevLogTerm: 1, entries: entries(2) }));
    expect(core.lastLogIndex).toBe(2);
  });
});
