import { describe, expect, it } from 'vitest';
import { Monitor } from '../../../src/lab/cluster/monitor';
import type { Fact } from '../../../src/shared/cluster/facts';
import type { NodeId } from '../../../src/shared/basics/ids';

const STARTED_MS = 1000;
const LATER_MS = STARTED_MS + 10_000;

const told = (atMs: number, ms: number) => ({
  atMs,
  roundTripMs: [ms],
  persistMs: [ms],
  requestMs: Array.from({ length: 20 }, () => ms),
  voteDelayMs: Array.from({ length: 20 }, () => ms),
});

describe('the monitor', () => {
  it('excludes the start-up election from the measured delays', () => {
    const monitor = new Monitor(STARTED_MS);
    monitor.samples(told(STARTED_MS + 2999, 20));
    expect(monitor.machine(LATER_MS)).toMatchObject({
      persistSpreadMs: [],
      requestSpreadMs: [],
      voteDelaySpreadMs: [],
      samples: { roundTrips: 0, writes: 0, votes: 0 },
    });
    expect(monitor.machine(LATER_MS).roundTripMs).toBeCloseTo(20, 0);
    monitor.samples(told(STARTED_MS + 3000, 1));
    const machine = monitor.machine(LATER_MS);
    expect(machine.persistMs).toBeCloseTo(1, 1);
    expect(machine.requestSpreadMs?.at(-1)).toBeCloseTo(1, 1);
    expect(machine.voteDelaySpreadMs?.at(-1)).toBeCloseTo(1, 1);
  });

  it('uses the median of start-up writes until there are later ones', () => {
    const monitor = new Monitor(STARTED_MS);
    monitor.samples({ ...told(STARTED_MS + 500, 1), persistMs: [2, 3, 40] });
    expect(monitor.machine(LATER_MS).persistMs).toBeCloseTo(3, 1);
    expect(monitor.measurements(LATER_MS).measured.persistMs).toBeCloseTo(3, 1);
    monitor.samples(told(LATER_MS, 1));
    expect(monitor.machine(LATER_MS).persistMs).toBeCloseTo(1, 1);
  });

  it('uses only the median of start-up round trips, until there are later ones', () => {
    const monitor = new Monitor(STARTED_MS);
    const many = (ms: number) => Array.from({ length: 100 }, () => ms);
    monitor.samples({ ...told(STARTED_MS + 500, 1), roundTripMs: many(20) });
    expect(monitor.machine(LATER_MS)).toMatchObject({ roundTripP99Ms: null });
    expect(monitor.measurements(LATER_MS).measured.roundTripMs).toBeCloseTo(20, 0);
    monitor.samples({ ...told(LATER_MS, 1), roundTripMs: many(1) });
    expect(monitor.machine(LATER_MS).roundTripP99Ms).toBeCloseTo(1, 1);
    expect(monitor.machine(LATER_MS).roundTripMs).toBeCloseTo(1, 1);
  });

  it('discards earlier write times, even if reported late, once a disk has become slower', () => {
    const monitor = new Monitor(STARTED_MS);
    monitor.samples(told(STARTED_MS, 1));
    monitor.samples(told(LATER_MS, 1));
    monitor.forgetWrites(LATER_MS + 50);
    monitor.samples(told(LATER_MS + 49, 1));
    expect(monitor.machine(LATER_MS + 50).persistMs).toBeNull();
    monitor.samples(told(LATER_MS + 50, 30));
    expect(monitor.machine(LATER_MS + 50).persistMs).toBeCloseTo(30, 0);
  });

  it('discards earlier round trips, and nothing else, once the network has changed', () => {
    const monitor = new Monitor(STARTED_MS);
    monitor.samples(told(LATER_MS, 1));
    monitor.forgetRoundTrips(LATER_MS + 50);
    monitor.samples(told(LATER_MS + 49, 1));
    const machine = monitor.machine(LATER_MS + 50);
    expect(machine.roundTripMs).toBeNull();
    expect(machine.persistMs).toBeCloseTo(1, 1);
  });
});

/** A cluster's monitor, and what its nodes tell it. */
function watched(startedMs = 0) {
  const monitor = new Monitor(startedMs);
  const hear = (atMs: number, id: NodeId, fact: Fact): void => {
    monitor.observe(
      {
        type: 'telemetry',
        atMs,
        facts: [{ atMs, fact }],
        traces: [],
        samples: { roundTripMs: [], persistMs: [], requestMs: [], votes: [] },
        counters: { sent: 0, received: 0, conditioned: 0, dropped: {} as never, rssBytes: 0 },
      },
      { id, resumedMs: -Infinity, heartbeatMs: 75 },
    );
  };
  return { monitor, hear };
}

it('the monitor ignores timers that are late while the processes start', () => {
  const { monitor, hear } = watched(STARTED_MS);
  const fires = (deadlineMs: number, lateMs: number): void => {
    hear(deadlineMs + lateMs, 1, { type: 'timerFired', timer: 'election', deadlineMs, lateMs });
  };
  fires(STARTED_MS + 2999, 50);
  expect(monitor.measurements(LATER_MS).timerLateP99Ms).toBeNull();
  fires(STARTED_MS + 3000, 0.1);
  expect(monitor.measurements(LATER_MS).timerLateP99Ms).toBeCloseTo(0.1, 2);
});

describe('commits per second', () => {
  function cluster() {
    const { monitor, hear } = watched();
    return {
      perSecond: (nowMs: number) => monitor.measurements(nowMs).commitsPerSecond,
      leads: (atMs: number, id: NodeId, term: number) => {
        hear(atMs, id, { type: 'roleChanged', role: 'leader', term, reason: 'electionWon' });
      },
      commits: (atMs: number, id: NodeId, term: number, commitIndex: number) => {
        hear(atMs, id, { type: 'commitAdvanced', commitIndex, term });
      },
    };
  }

  it('are counted again after all nodes have lost their logs and restarted from the first index', () => {
    const { leads, commits, perSecond } = cluster();
    leads(0, 1, 7);
    for (let i = 0; i <= 40; i++) commits(i * 100, 1, 7, 5000 + i * 10);
    expect(perSecond(4000)).toBeCloseTo(100, -1);
    leads(10_000, 2, 1);
    for (let i = 0; i <= 40; i++) commits(10_000 + i * 100, 2, 1, 1 + i * 10);
    expect(perSecond(14_000)).toBeCloseTo(100, -1);
  });

  it('come from client acknowledgements if no node reports its commit index', () => {
    const monitor = new Monitor(STARTED_MS);
    for (let atMs = LATER_MS; atMs < LATER_MS + 5000; atMs += 20) monitor.acknowledged(atMs, 1);
    expect(monitor.measurements(LATER_MS + 4999).commitsPerSecond).toBe(50);
  });

  it('do not count what a restarted node learns again', () => {
    const { leads, commits, perSecond } = cluster();
    leads(0, 1, 1);
    commits(1, 1, 1, 5000);
    leads(1000, 2, 2);
    commits(1001, 3, 2, 4000);
    commits(1002, 2, 2, 5001);
    commits(1003, 3, 2, 5001);
    expect(perSecond(1500)).toBe(0.5);
  });
});
