import { beforeEach, describe, expect, it } from 'vitest';
import type { Fact } from '../../src/shared/cluster/facts';
import { DEFAULT_SETTINGS, timingOf } from '../../src/shared/cluster/settings';
import { Driver, type DrivenCore } from '../../src/node/driver';
import { encodeCommand } from '../../src/node/kv/command';
import { decodeResult } from '../../src/node/kv/result';
import { KeyValueStore } from '../../src/node/kv/store';
import { INERT_CORE, ManualClock, ManualStorage, NOTHING, Recorder } from './fakes';
import { RaftCore } from '../../src/node/raft/core';
import type { AppendEntries } from '../../src/node/raft/types';
import { seededRandom } from '../../src/node/random';
import type { Storage } from '../../src/node/storage/storage';
import { MAX_COMMAND_BYTES, type Arrival, type Envelope } from '../../src/node/transport/wireFormat';

let clock: ManualClock;
let storage: ManualStorage;
let observer: Recorder;
let sent: Envelope[];
const send = (envelope: Envelope) => void sent.push(envelope);
const sentTypes = () => sent.map(({ message }) => message.type);

beforeEach(() => {
  clock = new ManualClock();
  storage = new ManualStorage();
  observer = new Recorder();
  sent = [];
});

function coreOf(servers: number[]): RaftCore {
  const config = {
    id: 1,
    servers,
    timing: timingOf(DEFAULT_SETTINGS),
    random: seededRandom(1),
    maxAppendBytes: 8000,
  };
  return new RaftCore(config, null, clock.now);
}

function drive(core: DrivenCore, its: Storage = storage): Driver {
  return new Driver({
    core,
    storage: its,
    send,
    clock,
    store: new KeyValueStore(),
    observer,
    answer: observer.answer,
  });
}

const put = (sequence: number, value = 'v') =>
  encodeCommand({ type: 'put', clientId: 1, sequence, key: 'k', value });

const get = (sequence: number) => encodeCommand({ type: 'get', clientId: 2, sequence, key: 'k' });

/** A follower's answer: it has entries up to `index`. */
const appendReply = (index: number, round: number): Arrival => ({
  message: {
    type: 'AppendEntriesReply',
    from: 2,
    to: 1,
    term: 1,
    success: true,
    index,
    hintIndex: index,
    hintTerm: 1,
    round,
  },
  stampUs: 0,
  dueUs: 0,
});

const append = (
  term: number,
  entries: AppendEntries['entries'],
  prevLogIndex = 0,
  prevLogTerm = 0,
): Arrival => ({
  message: {
    type: 'AppendEntries',
    from: 2,
    to: 1,
    term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: 0,
    round: 1,
  },
  stampUs: 0,
  dueUs: 0,
});
const entry = { term: 1, command: put(1) };

it('messages are sent before observers are notified, so that measuring delays no vote', () => {
  const order: string[] = [];
  const driver = new Driver({
    core: {
      ...INERT_CORE,
      step: () => ({
        ...NOTHING,
        facts: [{ type: 'termAdvanced', term: 2 }],
        sendNow: [{ type: 'TimeoutNow', from: 1, to: 2, term: 2 }],
      }),
    },
    storage,
    send: ({ message }, sentMs) => order.push(`${message.type} sent at ${sentMs}`),
    clock,
    store: new KeyValueStore(),
    observer: Object.assign(new Recorder(), { fact: (fact: Fact) => order.push(`${fact.type} told`) }),
    answer: () => undefined,
  });
  driver.step({ type: 'tick' });
  expect(order).toEqual(['TimeoutNow sent at 1000', 'termAdvanced told']);
});

describe('a message that depends on a persist', () => {
  it('leaves when that persist is durable, not before (Figure 2)', () => {
    const driver = drive(coreOf([1, 2, 3]));
    driver.receive(append(1, [entry]));
    expect(storage.appended).toHaveLength(1);
    expect(sent).toEqual([]);
    driver.durable(1);
    expect(sentTypes()).toEqual(['AppendEntriesReply']);
  });

  it('waits for earlier persists even when its own step has none', () => {
    const driver = drive(coreOf([1, 2, 3]));
    driver.receive(append(1, [entry]));
    driver.receive(append(1, [entry], 5));
    expect(storage.appended).toHaveLength(1);
    expect(sent).toEqual([]);
    driver.durable(1);
    expect(sentTypes()).toEqual(['AppendEntriesReply', 'AppendEntriesReply']);
  });

  it('is sent once for entries that become durable together', () => {
    const driver = drive(coreOf([1, 2, 3]));
    for (const at of [0, 1, 2]) driver.receive(append(1, [entry], at, Math.min(at, 1)));
    driver.durable(2);
    driver.durable(3);
    expect(sent.map(({ message }) => message)).toMatchObject([{ index: 2 }, { index: 3 }]);
  });

  it('leaves at once when all is durable', () => {
    const driver = drive(coreOf([1, 2, 3]));
    driver.receive(append(1, [entry]));
    driver.durable(1);
    driver.receive(append(1, [entry]));
    expect(sentTypes()).toEqual(['AppendEntriesReply', 'AppendEntriesReply']);
  });
});

it('a message that may leave at once does not overtake one that waits', () => {
  const message = (term: number) => ({ type: 'TimeoutNow', from: 1, to: 2, term }) as const;
  let sequence = 0;
  const core: DrivenCore = {
    ...INERT_CORE,
    step: ({ type }) => {
      if (type === 'persisted') return NOTHING;
      sequence += 1;
      return {
        ...NOTHING,
        persist: { sequence, hardState: null, log: null },
        sendOncePersisted: [message(sequence)],
      };
    },
  };
  // The disk is done with the first write when it is given the second, which it does at once.
  const driver: Driver = drive(core, {
    append: (persist) => {
      if (persist.sequence === 2) driver.durable(2);
    },
    close: () => Promise.resolve(),
  });
  driver.step({ type: 'tick' });
  driver.step({ type: 'tick' });
  expect(sent.map((envelope) => envelope.message.term)).toEqual([1, 2]);
});

describe('driver timing', () => {
  it('the clock is set to the core’s deadline, and reaching it is a tick', () => {
    const core = coreOf([1, 2, 3]);
    drive(core);
    expect(clock.nextMs).toBe(core.deadlineMs);
    const deadlineMs = core.deadlineMs;
    clock.reach(deadlineMs + 0.25);
    expect(core.role).toBe('candidate');
    expect(observer.facts).toContainEqual({
      type: 'timerFired',
      timer: 'election',
      deadlineMs,
      lateMs: 0.25,
    });
    expect(clock.nextMs).toBe(core.deadlineMs);
  });

  it('the driver reports how long each persist took to become durable', () => {
    const driver = drive(coreOf([1, 2, 3]));
    driver.receive(append(1, [entry]));
    clock.now += 2;
    driver.receive(append(1, [{ ...entry, term: 1 }], 1));
    driver.receive(append(2, []));
    clock.now += 3;
    driver.durable(storage.appended.length);
    expect(observer.persistMs[0]).toBe(5);
    expect(observer.persistMs.at(-1)).toBe(3);
  });

  it('only durable persists are reported', () => {
    const driver = drive(coreOf([1, 2, 3]));
    driver.receive(append(1, [entry]));
    driver.receive(append(2, []));
    driver.durable(1);
    expect(observer.persistMs).toHaveLength(1);
  });
});

describe('round trips', () => {
  it('a heartbeat carries its sender’s clock, which the reply brings back', () => {
    const follower = drive(coreOf([1, 2, 3]));
    follower.receive(append(1, []));
    follower.durable(1);
    sent = [];
    follower.receive({ ...append(1, []), stampUs: 77 });
    expect(sent).toMatchObject([{ message: { type: 'AppendEntriesReply', to: 2 }, stampUs: 77 }]);
  });

  it('a reply that waits for the disk carries no stamp, as it would measure the disk', () => {
    const follower = drive(coreOf([1, 2, 3]));
    follower.receive({ ...append(1, []), stampUs: 77 });
    follower.durable(1);
    expect(sent).toMatchObject([{ message: { type: 'AppendEntriesReply', to: 2 }, stampUs: 0 }]);
  });

  it('the sender learns the round trip', () => {
    const leader = electedLeader([1, 2]);
    const withNoOp = sent.find(
      ({ message }) => message.type === 'AppendEntries' && message.entries.length > 0,
    );
    expect(withNoOp?.stampUs).toBe(0);
    sent = [];
    leader.step({ type: 'heartbeat' });
    const stampUs = sent[0]!.stampUs;
    expect(stampUs).toBe(clock.now * 1000);
    clock.now += 0.5;
    const reply = { type: 'AppendEntriesReply', from: 2, to: 1, term: 1, success: true, index: 1 } as const;
    leader.receive({ message: { ...reply, hintIndex: 0, hintTerm: 0, round: 1 }, stampUs, dueUs: 0 });
    expect(observer.roundTripMs).toEqual([0.5]);
  });
});

describe('the delay that the machine adds to an election', () => {
  const request = { from: 2, to: 1, term: 1, lastLogIndex: 0, lastLogTerm: 0 } as const;
  const flags = { preVote: false, leadershipTransfer: false } as const;

  it('is the time from the end of a vote message’s link delay until it is handled', () => {
    const voter = drive(coreOf([1, 2, 3]));
    clock.now = 10;
    voter.receive({ message: { type: 'RequestVote', ...request, ...flags }, stampUs: 0, dueUs: 9_750 });
    voter.receive({
      message: { type: 'RequestVoteReply', from: 3, to: 1, term: 1, voteGranted: true, preVote: false },
      stampUs: 0,
      dueUs: 9_500,
    });
    expect(observer.voteDelayMs).toEqual([0.25, 0.5]);
  });

  it('is not measured on heartbeats, which wake idle processes', () => {
    drive(coreOf([1, 2, 3])).receive(append(1, []));
    expect(observer.voteDelayMs).toEqual([]);
  });

  it('is reported after the answer has left', () => {
    const order: string[] = [];
    const voter = new Driver({
      core: {
        ...INERT_CORE,
        step: () => ({ ...NOTHING, sendNow: [{ type: 'TimeoutNow', from: 1, to: 2, term: 2 }] }),
      },
      storage,
      send: () => order.push('sent'),
      clock,
      store: new KeyValueStore(),
      observer: Object.assign(new Recorder(), { vote: () => order.push('told') }),
      answer: () => undefined,
    });
    voter.receive({ message: { type: 'RequestVote', ...request, ...flags }, stampUs: 0, dueUs: 0 });
    expect(order).toEqual(['sent', 'told']);
  });
});

/** Server 1, leader of term 1 with its no-op durable. */
function electedLeader(servers: number[]): Driver {
  const driver = drive(coreOf(servers));
  driver.step({ type: 'campaign' });
  driver.durable(1);
  for (const from of servers.slice(1, Math.floor(servers.length / 2) + 1)) {
    driver.receive({
      message: { type: 'RequestVoteReply', from, to: 1, term: 1, voteGranted: true, preVote: false },
      stampUs: 0,
      dueUs: 0,
    });
  }
  driver.durable(storage.appended.length);
  return driver;
}

describe('a client', () => {
  const answers = () => observer.answers;

  it('is answered with the result once its entry is applied', () => {
    const leader = electedLeader([1]);
    leader.request([{ requestId: 7, command: put(1) }]);
    expect(answers()).toEqual([]);
    leader.durable(storage.appended.length);
    expect(answers()).toMatchObject([{ requestId: 7, outcome: { ok: true, index: 2 } }]);
    const { outcome } = answers()[0]!;
    expect(outcome.ok && decodeResult(outcome.result)).toEqual({ status: 'done' });
  });

  it('gets each answer to its own request', () => {
    const leader = electedLeader([1]);
    leader.request([{ requestId: 1, command: put(1, 'a') }]);
    leader.request([{ requestId: 2, command: encodeCommand({ type: 'noop', clientId: 3, sequence: 1 }) }]);
    leader.durable(storage.appended.length);
    leader.request([{ requestId: 3, command: get(1) }]);
    leader.request([{ requestId: 4, command: put(2, 'b') }]);
    leader.durable(storage.appended.length);
    leader.request([{ requestId: 5, command: get(2) }]);
    const results = answers().map(({ requestId, outcome }) => [
      requestId,
      outcome.ok && decodeResult(outcome.result),
    ]);
    expect(results).toEqual([
      [1, { status: 'done' }],
      [2, { status: 'done' }],
      [3, { status: 'value', value: 'a' }],
      [4, { status: 'done' }],
      [5, { status: 'value', value: 'b' }],
    ]);
  });

  it('reads once a majority has answered the leader, and no entry is written', () => {
    const leader = electedLeader([1, 2, 3]);
    leader.durable(storage.appended.length);
    leader.receive(appendReply(1, 1));
    const before = storage.appended.length;
    leader.request([{ requestId: 1, command: get(1) }]);
    leader.receive(appendReply(1, 1));
    expect(answers()).toEqual([]);
    leader.receive(appendReply(1, 99));
    expect(answers()).toMatchObject([{ requestId: 1, outcome: { ok: true, index: 1, term: 1 } }]);
    expect(storage.appended).toHaveLength(before);
  });

  it('is refused a read when the leader is deposed before it is confirmed', () => {
    const leader = electedLeader([1, 2, 3]);
    leader.request([{ requestId: 5, command: get(1) }]);
    leader.receive(append(2, []));
    expect(answers()).toEqual([{ requestId: 5, outcome: { ok: false, reason: 'notLeader', leader: 2 } }]);
  });

  it('that asks a follower is redirected to the leader', () => {
    const follower = drive(coreOf([1, 2, 3]));
    follower.request([{ requestId: 1, command: put(1) }]);
    follower.receive(append(1, []));
    follower.request([{ requestId: 2, command: put(1) }]);
    expect(answers()).toEqual([
      { requestId: 1, outcome: { ok: false, reason: 'notLeader', leader: null } },
      { requestId: 2, outcome: { ok: false, reason: 'notLeader', leader: 2 } },
    ]);
  });

  it('is told that its command is lost when the leader is deposed before committing it', () => {
    const leader = electedLeader([1, 2, 3]);
    leader.request([{ requestId: 5, command: put(1) }]);
    leader.receive(append(2, []));
    expect(answers()).toEqual([{ requestId: 5, outcome: { ok: false, reason: 'lost', leader: 2 } }]);
    leader.durable(storage.appended.length);
    expect(answers()).toHaveLength(1);
  });

  it('is not told of success when a new leader’s entry takes the place of its own', () => {
    const leader = electedLeader([1, 2, 3]);
    leader.request([{ requestId: 5, command: put(1, 'mine') }]);
    const { message, ...rest } = append(2, [{ term: 2, command: put(9, 'another’s') }], 1);
    leader.receive({ ...rest, message: { ...message, prevLogTerm: 1, leaderCommit: 2 } as AppendEntries });
    expect(answers()).toEqual([{ requestId: 5, outcome: { ok: false, reason: 'lost', leader: 2 } }]);
  });

  it('is asked to wait while leadership is handed over', () => {
    const leader = electedLeader([1, 2, 3]);
    leader.step({ type: 'transferLeadership', target: 2 });
    leader.request([{ requestId: 1, command: put(1) }]);
    expect(answers()).toMatchObject([{ outcome: { ok: false, reason: 'transferring' } }]);
  });

  it('is refused if its request is too large or is not a command', () => {
    const leader = electedLeader([1]);
    const before = storage.appended.length;
    leader.request([{ requestId: 1, command: new Uint8Array(MAX_COMMAND_BYTES + 1) }]);
    leader.request([{ requestId: 2, command: Uint8Array.of(1, 2, 3) }]);
    expect(answers().map(({ outcome }) => !outcome.ok && outcome.reason)).toEqual(['tooLarge', 'badCommand']);
    expect(storage.appended).toHaveLength(before);
  });
});

it('with an instant disk, a single server answers in one step', () => {
  const core = coreOf([1]);
  const driver: Driver = drive(core, {
    append: ({ sequence }) => {
      driver.durable(sequence);
    },
    close: () => Promise.resolve(),
  });
  driver.step({ type: 'campaign' });
  driver.request([{ requestId: 1, command: put(1) }]);
  expect(core.commitIndex).toBe(2);
  expect(observer.answers).toMatchObject([{ requestId: 1, outcome: { ok: true, index: 2 } }]);
});

it('messages that wait for the disk leave after the step, even when the disk is instant', () => {
  const message = (term: number) => ({ type: 'TimeoutNow', from: 1, to: 2, term }) as const;
  const core: DrivenCore = {
    ...INERT_CORE,
    step: ({ type }) =>
      type === 'persisted'
        ? { ...NOTHING, sendNow: [message(3)] }
        : {
            ...NOTHING,
            persist: { sequence: 1, hardState: null, log: null },
            sendNow: [message(1)],
            sendOncePersisted: [message(2)],
          },
  };
  const driver: Driver = drive(core, {
    append: ({ sequence }) => {
      driver.durable(sequence);
    },
    close: () => Promise.resolve(),
  });
  driver.step({ type: 'tick' });
  expect(sent.map((envelope) => envelope.message.term)).toEqual([1, 2, 3]);
});

it('many committed entries are applied in slices, so that heartbeats are answered in between', () => {
  const backlog = 10_000;
  let applied = 0;
  const core: DrivenCore = {
    ...INERT_CORE,
    step: () => ({ ...NOTHING, applyTo: backlog }),
    entryAt: () => {
      applied += 1;
      clock.now += 0.01; // a slow machine
      return { term: 1, command: null };
    },
  };
  const driver = drive(core);
  driver.step({ type: 'tick' });
  expect(applied).toBeGreaterThan(400);
  expect(applied).toBeLessThan(1000);
  const inFirstSlice = applied;
  driver.step({ type: 'heartbeat' });
  expect(applied).toBe(inFirstSlice);
  let slices = 1;
  while (applied < backlog && slices < 100) {
    clock.reach(clock.now);
    slices += 1;
  }
  expect(applied).toBe(backlog);
  expect(slices).toBeGreaterThan(10);
});

describe('delays that the machine imposes on an election', () => {
  it('an overdue election timer that a message resets is reported, and one that is not due is not', () => {
    const core = coreOf([1, 2, 3]);
    const driver = drive(core);
    driver.receive(append(1, []));
    const dueMs = core.electionDeadlineMs!;
    expect(observer.waits).toEqual([]);
    clock.now = dueMs + 4;
    driver.receive(append(1, []));
    expect(observer.waits).toEqual([
      { kind: 'cancelledTimer', fromMs: dueMs, forMs: expect.closeTo(4) as number },
    ]);
  });

  it('a blocking write is reported, and the link’s delay of a vote request begins after it', () => {
    const sentMs: number[] = [];
    const driver: Driver = new Driver({
      core: coreOf([1, 2, 3]),
      storage: {
        append: ({ sequence }) => {
          clock.now += 3;
          driver.durable(sequence);
        },
        close: () => Promise.resolve(),
      },
      send: (_, atMs) => sentMs.push(atMs),
      clock,
      store: new KeyValueStore(),
      observer,
      answer: observer.answer,
    });
    driver.step({ type: 'campaign' });
    expect(sentMs).toEqual([1003, 1003]);
    expect(observer.waits).toEqual([{ kind: 'write', fromMs: 1000, forMs: 3 }]);
  });
});
