import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  dropReasonSchema,
  telemetrySchema,
  type Counters,
  type NodeStatus,
  type Telemetry,
} from '../../src/shared/cluster/control/toLab';
import type { Reporting } from '../../src/shared/cluster/control/toNode';
import type { Fact } from '../../src/shared/cluster/facts';
import { encodeCommand } from '../../src/node/kv/command';
import { LogWrites } from '../../src/node/logWrites';
import type { Entry, Persist } from '../../src/node/raft/types';
import { TelemetryBatcher } from '../../src/node/telemetry';

const STATUS: NodeStatus = {
  role: 'follower',
  currentTerm: 1,
  votedFor: null,
  leader: 2,
  commitIndex: 0,
  lastLogIndex: 0,
  electionFromMs: 0,
  electionDeadlineMs: 150,
  votesGranted: [],
  lostElection: false,
};

let status: NodeStatus;
let counters: Counters;
let reports: Telemetry[];
let rssReads: number;
let appliedIndex: number;
let telemetry: TelemetryBatcher;

function batcher(reporting: Partial<Reporting> = {}): TelemetryBatcher {
  return new TelemetryBatcher({
    intervalMs: 33,
    deadlines: true,
    ...reporting,
    nowMs: () => performance.now(),
    status: () => status,
    counters: () => counters,
    rssBytes: () => {
      rssReads += 1;
      return 50_000_000;
    },
    logWrites: new LogWrites({ appliedIndex: 0, compactedIndex: 0 }),
    appliedOnDisk: () => appliedIndex,
    compactedIndex: () => 0,
    report: (batch) => reports.push(telemetrySchema.parse(batch)),
  });
}

beforeEach(() => {
  vi.useFakeTimers();
  status = STATUS;
  reports = [];
  rssReads = 0;
  appliedIndex = 0;
  counters = {
    sent: 0,
    received: 0,
    conditioned: 0,
    dropped: Object.fromEntries(dropReasonSchema.options.map((r) => [r, 0])) as Counters['dropped'],
  };
  telemetry = batcher();
});
afterEach(() => {
  vi.useRealTimers();
});

function commands(...sequences: readonly number[]): Entry[] {
  return sequences.map((sequence) => {
    return { term: 1, command: encodeCommand({ type: 'noop', clientId: 1, sequence }) };
  });
}

function persist(entries: readonly Entry[]): Persist {
  return { sequence: 1, hardState: null, log: { fromIndex: 1, entries } };
}

const quiet: Fact = { type: 'commitAdvanced', commitIndex: 1, term: 1 };

/** Lets the first report, which has the status, pass. */
function settled(): void {
  telemetry.touch();
  vi.advanceTimersByTime(33);
  reports = [];
}

describe('telemetry', () => {
  it('makes one report of what happens in an interval', () => {
    telemetry.fact(quiet, 1);
    vi.advanceTimersByTime(20);
    telemetry.fact(quiet, 2);
    telemetry.roundTrip(0.1);
    telemetry.persisted(2);
    telemetry.requested(0.5);
    telemetry.vote(5, 5.25);
    vi.advanceTimersByTime(12);
    expect(reports).toEqual([]);
    vi.advanceTimersByTime(1);
    expect(reports).toMatchObject([
      {
        facts: [
          { atMs: 1, fact: quiet },
          { atMs: 2, fact: quiet },
        ],
        samples: {
          roundTripMs: [0.1],
          persistMs: [2],
          requestMs: [0.5],
          votes: [{ dueMs: 5, handledMs: 5.25 }],
        },
      },
    ]);
  });

  it('reports everything once', () => {
    telemetry.fact(quiet, 1);
    vi.advanceTimersByTime(33);
    telemetry.fact(quiet, 2);
    vi.advanceTimersByTime(33);
    expect(reports.map(({ facts }) => facts.length)).toEqual([1, 1]);
  });

  it('includes the status only when it has changed', () => {
    telemetry.touch();
    vi.advanceTimersByTime(33);
    telemetry.fact(quiet, 1);
    vi.advanceTimersByTime(33);
    status = { ...STATUS, electionDeadlineMs: 300 };
    telemetry.touch();
    vi.advanceTimersByTime(33);
    expect(reports.map((r) => r.status?.electionDeadlineMs)).toEqual([150, undefined, 300]);
  });

  it('plans no report for a step that leaves the status as it is', () => {
    settled();
    telemetry.stepped();
    expect(vi.getTimerCount()).toBe(0);
    status = { ...STATUS, commitIndex: 1 };
    telemetry.stepped();
    vi.advanceTimersByTime(33);
    expect(reports).toMatchObject([{ status: { commitIndex: 1 } }]);
  });

  it('reports reset election timers only to labs that draw them', () => {
    const timers = [true, false].map((deadlines) => {
      telemetry = batcher({ deadlines });
      settled();
      status = { ...STATUS, electionFromMs: 75, electionDeadlineMs: 300 };
      telemetry.stepped();
      vi.advanceTimersByTime(33);
      status = STATUS;
      return reports.length;
    });
    expect(timers).toEqual([1, 0]);
  });

  it('includes the election deadline in every reported status', () => {
    telemetry = batcher({ deadlines: false });
    status = { ...STATUS, electionDeadlineMs: 300 };
    telemetry.stepped();
    vi.advanceTimersByTime(33);
    expect(reports).toMatchObject([{ status: { electionDeadlineMs: 300 } }]);
  });

  it('reports nothing when nothing is new', () => {
    settled();
    counters = { ...counters, sent: 9, received: 9 };
    telemetry.touch();
    vi.advanceTimersByTime(10_000);
    expect(reports).toEqual([]);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('reports a dropped datagram', () => {
    settled();
    counters = { ...counters, dropped: { ...counters.dropped, port: 1 } };
    telemetry.touch();
    vi.advanceTimersByTime(33);
    expect(reports).toMatchObject([{ counters: { dropped: { port: 1 } } }]);
  });

  it.each<Fact>([
    { type: 'roleChanged', role: 'leader', term: 1, reason: 'electionWon' },
    { type: 'leaderRecognised', leader: 2, term: 1 },
    { type: 'timerFired', timer: 'election', deadlineMs: 1, lateMs: 0 },
    { type: 'voteCounted', voter: 2, term: 1, preVote: false, granted: true },
  ])('reports $type after 2 ms, together with the pending facts', (fact) => {
    telemetry.fact(quiet, 1);
    telemetry.fact(fact, 2);
    vi.advanceTimersByTime(1);
    expect(reports).toEqual([]);
    vi.advanceTimersByTime(1);
    expect(reports).toMatchObject([{ facts: [{ fact: quiet }, { fact }] }]);
    vi.advanceTimersByTime(1000);
    expect(reports).toHaveLength(1);
  });

  it('reports an election when it is over, or after one interval', () => {
    const vote: Fact = { type: 'voteCounted', voter: 2, term: 1, preVote: false, granted: true };
    for (let atMs = 0; atMs < 32; atMs += 1) {
      telemetry.fact(vote, atMs);
      vi.advanceTimersByTime(1);
    }
    expect(reports).toEqual([]);
    vi.advanceTimersByTime(1);
    expect(reports.map(({ facts }) => facts.length)).toEqual([32]);
    telemetry.fact(vote, 40);
    vi.advanceTimersByTime(1);
    telemetry.fact(vote, 41);
    vi.advanceTimersByTime(1);
    expect(reports).toHaveLength(1);
    vi.advanceTimersByTime(1);
    expect(reports.map(({ facts }) => facts.length)).toEqual([32, 2]);
  });

  it('reports a heartbeat timer after the interval', () => {
    telemetry.fact({ type: 'timerFired', timer: 'heartbeat', deadlineMs: 1, lateMs: 0 }, 1);
    vi.advanceTimersByTime(32);
    expect(reports).toEqual([]);
  });

  it('reports a late heartbeat at once, as its leader may be crashed at any moment', () => {
    telemetry.fact({ type: 'timerFired', timer: 'heartbeat', deadlineMs: 1, lateMs: 0.3 }, 1.3);
    expect(reports.map(({ facts }) => facts.length)).toEqual([1]);
  });

  it('keeps a bounded number of samples', () => {
    for (let i = 0; i < 5000; i += 1) {
      telemetry.roundTrip(i);
      telemetry.persisted(i);
    }
    vi.advanceTimersByTime(33);
    expect(reports[0]?.samples.roundTripMs).toHaveLength(200);
    expect(reports[0]?.samples.persistMs).toHaveLength(200);
  });

  it('places each write among the facts of its own report', () => {
    settled();
    for (const report of ['write fact fact write', 'fact write']) {
      for (const event of report.split(' ')) {
        if (event === 'write') telemetry.wrote(persist(commands(1, 2)), 1);
        else telemetry.fact({ type: 'timerFired', timer: 'heartbeat', deadlineMs: 1, lateMs: 0 }, 1);
      }
      telemetry.flush();
    }
    expect(reports.map(({ log }) => log?.writes.map(({ factsBefore }) => factsBefore))).toEqual([
      [0, 2],
      [1],
    ]);
  });

  it('reports which log entries have become durable and which are applied', () => {
    settled();
    telemetry.wrote(persist([{ term: 1, command: null }, ...commands(1, 2)]), 5);
    telemetry.persisted(1);
    appliedIndex = 3;
    vi.advanceTimersByTime(33);
    expect(reports).toMatchObject([{ log: { writes: [{ fromIndex: 1, durableMs: 5 }], appliedIndex: 3 } }]);
    const [write] = reports[0]!.log!.writes;
    expect([...write!.terms]).toEqual([1, 1, 1]);
    const [noop, ...others] = write!.digests;
    expect(noop).toBe(0);
    expect(new Set(others).size).toBe(2);
    telemetry.touch();
    vi.advanceTimersByTime(1000);
    expect(reports).toHaveLength(1);
  });

  it('keeps reporting the applied index while a recovered log is applied in slices', () => {
    telemetry.wrote(persist(commands(1, 2, 3)), 5);
    status = { ...STATUS, commitIndex: 3 };
    appliedIndex = 1;
    telemetry.stepped();
    vi.advanceTimersByTime(33);
    appliedIndex = 3;
    vi.advanceTimersByTime(100);
    expect(reports.map(({ log }) => log?.appliedIndex)).toEqual([1, 3]);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('asks for the memory in use once a second', () => {
    for (let i = 0; i < 100; i += 1) {
      telemetry.fact(quiet, i);
      vi.advanceTimersByTime(33);
    }
    expect(reports).toHaveLength(100);
    expect(rssReads).toBe(4);
  });
});

it('a node reports at the interval that the lab has set last', () => {
  telemetry = batcher({ intervalMs: 1000 });
  telemetry.reportEvery(50);
  reports.length = 0;
  telemetry.roundTrip(1);
  vi.advanceTimersByTime(50);
  expect(reports).toHaveLength(1);
});

it('a hectic node reports every fact in four batches per second, and a win promptly', () => {
  telemetry.setHectic(true);
  reports = [];
  for (let term = 1; term <= 100; term++) {
    telemetry.fact({ type: 'roleChanged', role: 'candidate', term, reason: 'electionTimeout' }, 0);
    vi.advanceTimersByTime(10);
  }
  expect(reports.length).toBeLessThanOrEqual(4);
  vi.advanceTimersByTime(300);
  telemetry.fact({ type: 'roleChanged', role: 'leader', term: 100, reason: 'electionWon' }, 0);
  vi.advanceTimersByTime(2);
  expect(reports.flatMap(({ facts }) => facts)).toHaveLength(101);
});
