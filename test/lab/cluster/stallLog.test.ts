import { describe, expect, it } from 'vitest';
import { StallLog } from '../../../src/lab/cluster/stallLog';
import { measuredStallsPerDay } from '../../../src/lab/predict/spurious/stallModel';
import { describeCluster } from '../../../src/shared/predict/description';
import { seededRandom } from '../../../src/node/random';
import { MS_PER_DAY } from '../../../src/shared/basics/quantity';
import type { Fact } from '../../../src/shared/cluster/facts';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';

const TIMING = { id: 1, fromMs: 0, heartbeatMs: 20 };

const heartbeat = (deadlineMs: number, lateMs = 0) => ({
  atMs: deadlineMs + lateMs,
  fact: { type: 'timerFired', timer: 'heartbeat', deadlineMs, lateMs } satisfies Fact,
});
const becomes = (role: 'follower' | 'candidate', atMs: number) => ({
  atMs,
  fact: {
    type: 'roleChanged',
    role,
    term: 2,
    reason: role === 'follower' ? 'higherTerm' : 'electionTimeout',
  } satisfies Fact,
});
const lateMsOf = (log: StallLog) => log.take()?.lateHeartbeats.map(({ lateMs }) => lateMs);

describe('the stalls of a leader', () => {
  it('are its late heartbeats, counted over the time of all heartbeats', () => {
    const log = new StallLog();
    log.observe([heartbeat(20, 0.1), heartbeat(40, 9.8), heartbeat(60, 10.2), heartbeat(80, 50)], TIMING);
    expect(log.recent(200)).toEqual({
      observedMs: 130,
      lateHeartbeats: [
        { lateMs: 10, intervalMs: 20, count: 2 },
        { lateMs: 50, intervalMs: 20, count: 1 },
      ],
    });
  });

  it('include the stall that deposed it before its overdue heartbeat was sent', () => {
    const log = new StallLog();
    log.observe([heartbeat(20), becomes('follower', 85)], TIMING);
    expect(lateMsOf(log)).toEqual([45]);
  });

  it('do not include a step-down between heartbeats, or the time until a crashed leader campaigns', () => {
    const log = new StallLog();
    log.observe([heartbeat(20), becomes('follower', 39)], TIMING);
    log.observe([heartbeat(100), becomes('candidate', 900), becomes('follower', 950)], TIMING);
    expect(lateMsOf(log)).toEqual([]);
  });

  it('do not include a pause or a suspension, whether or not the leader survives it', () => {
    const log = new StallLog();
    log.observe([heartbeat(20)], TIMING);
    log.observe([heartbeat(40, 60), heartbeat(120)], { ...TIMING, fromMs: 100 });
    log.observe([becomes('follower', 5001)], { ...TIMING, fromMs: 5000 });
    expect(lateMsOf(log)).toEqual([]);
  });

  it('do not include the time in which heartbeats were not timed', () => {
    const log = new StallLog();
    log.observe([heartbeat(20)], TIMING);
    log.observe([heartbeat(40, 30)], { ...TIMING, heartbeatMs: null });
    log.observe([becomes('follower', 9000)], TIMING);
    expect(lateMsOf(log)).toEqual([]);
  });

  it('are returned once by take, and stay recent for ten minutes', () => {
    const log = new StallLog();
    log.observe([heartbeat(20, 30)], TIMING);
    expect([lateMsOf(log), lateMsOf(log)]).toEqual([[30], undefined]);
    expect([599_000, 600_000].map((nowMs) => log.recent(nowMs)?.observedMs)).toEqual([50, undefined]);
  });
});

describe('the elections that are calculated from stalls of 50 ms every 2 s', () => {
  const STALL_MS = 50;
  const STALLS = 4000;

  /** What a leader with this heartbeat interval reports. */
  function measured(heartbeatMs: number) {
    const random = seededRandom(1);
    const log = new StallLog();
    let dueMs = 0;
    for (let stall = 0; stall < STALLS; stall++) {
      const fromMs = 2000 * stall + 1000 + 500 * random();
      const facts: ReturnType<typeof heartbeat>[] = [];
      for (; dueMs < fromMs; dueMs += heartbeatMs) facts.push(heartbeat(dueMs));
      const lateMs = Math.max(0, fromMs + STALL_MS - dueMs);
      log.observe([...facts, heartbeat(dueMs, lateMs)], { ...TIMING, heartbeatMs });
      dueMs += lateMs < heartbeatMs ? heartbeatMs : lateMs + heartbeatMs;
    }
    return log.take()!;
  }

  /** The share of stalls whose silence outlasts the first of four followers' timeouts, by drawing both. */
  function drawn(minMs: number, heartbeatMs: number): number {
    const random = seededRandom(2);
    const deposes = () =>
      STALL_MS + heartbeatMs * random() > minMs * (1 + Math.min(random(), random(), random(), random()));
    return Array.from({ length: 20_000 }, deposes).filter(Boolean).length / 20_000;
  }

  const perStall = (minMs: number, heartbeatMs: number, measuredAtMs: number) => {
    const settings = {
      ...DEFAULT_SETTINGS,
      electionTimeoutMinMs: minMs,
      electionTimeoutMaxMs: 2 * minMs,
      heartbeatMs,
    };
    return measuredStallsPerDay(describeCluster(settings), measured(measuredAtMs)) / (MS_PER_DAY / 2000);
  };

  it.each([
    [40, 20, 20],
    [40, 20, 75],
    [60, 30, 10],
    [12, 6, 20],
  ])(
    'match a count, with timeouts from %i ms and heartbeats every %i ms, measured at %i ms',
    (minMs, heartbeatMs, measuredAtMs) => {
      const ratio = perStall(minMs, heartbeatMs, measuredAtMs) / drawn(minMs, heartbeatMs);
      expect(Math.abs(ratio - 1)).toBeLessThan(0.1);
    },
  );

  it('are none where the leader survives such a pause', () => {
    expect(perStall(150, 75, 75)).toBe(0);
  });
});
