// @module-tag slow
import { describe, expect, it } from 'vitest';
import { recommendRange } from '../../../src/lab/predict/recommendRange';
import { DEFAULT_SETTINGS, MAX_TIMEOUT_MS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { DEFAULT_GOAL, FAILOVER_GOALS, type AdviceGoal } from '../../../src/shared/predict/advice';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';

function ask(
  { latencyMs = 15, ...settings }: Partial<ClusterSettings> & { latencyMs?: number } = {},
  goal: Partial<AdviceGoal> = {},
) {
  const question = clusterQuestion(
    { ...DEFAULT_SETTINGS, latency: { kind: 'fixed', ms: latencyMs }, ...settings },
    null,
  );
  return recommendRange({
    ...question,
    goal: { ...DEFAULT_GOAL, ...goal },
    statedGoals: FAILOVER_GOALS.filter((name) => name in goal),
  });
}
const range = (electionTimeoutMinMs, electionTimeoutMaxMs) => ({
  electionTimeoutMinMs,
  electionTimeoutMaxMs,
});

describe('five nodes at 15 ms', () => {
  it('get 150–500 ms, stated as a trade-off', () => {
    expect(ask().trade).toBe(
      '150–500 ms: a fifth of the split votes and the same p99 downtime; the median is 28 ms longer.',
    );
  });

  it.each([450, 500, 520])('keep 150–%i ms, which is as good', (maxMs) => {
    const { recommended, trade } = ask(range(150, maxMs));
    expect([recommended.maxMs, trade]).toEqual([maxMs, expect.stringMatching(/^Keep /)]);
  });

  it.each([150, 250, 600, 950, 15_150])('are moved from 150–%i ms to the same range', (maxMs) => {
    expect(ask(range(150, maxMs)).recommended).toMatchObject({ minMs: 150, maxMs: 500, heartbeatMs: 75 });
  });

  it('are not slowed down by a downtime goal that they meet', () => {
    expect(ask({}, { p99DowntimeMs: 5000 }).recommended).toEqual(ask().recommended);
  });

  it('get the narrowest range at half of a stated limit on split votes, with its price', () => {
    const { recommended, trade, forSplitLimit } = ask({}, { splitVotes: 0.01 });
    expect([recommended.maxMs, recommended.feasible, forSplitLimit]).toEqual([700, true, null]);
    expect(trade).toMatch(/a p99 downtime of 5\d\d ms instead of 4\d\d ms/);
    expect(ask({}, { splitVotes: 0.1 }).recommended.maxMs).toBe(500);
  });

  it('get a lower minimum only for a downtime goal', () => {
    const { recommended, why } = ask({}, { p99DowntimeMs: 430 });
    expect(recommended.feasible).toBe(true);
    expect(recommended.minMs).toBeLessThan(150);
    expect(recommended.minMs).toBeGreaterThanOrEqual(100);
    expect(why[0]).toMatch(/^The minimum is lowered for the downtime goal/);
  });

  it('get heartbeats that keep a leader, if theirs are slower than the timeout', () => {
    const { recommended, trade } = ask({ heartbeatMs: 1000 });
    expect(recommended).toMatchObject({ minMs: 150, maxMs: 500, heartbeatMs: 75, feasible: true });
    expect(trade).toContain('does not reliably keep or elect a leader');
  });
});

describe('three nodes at 15 ms', () => {
  it('get 150–450 ms, although a tenth of their elections split', () => {
    const { recommended, warnings } = ask({ nodes: 3 });
    expect([recommended.maxMs, recommended.feasible, warnings]).toEqual([450, true, []]);
    expect(recommended.outlook.splitVotes).toBeCloseTo(0.1, 1);
  });

  it('are told the price of 1% split votes, and pay it only if a downtime goal allows', () => {
    const { recommended, forSplitLimit } = ask({ nodes: 3 }, { splitVotes: 0.01 });
    expect([recommended.maxMs, recommended.feasible, forSplitLimit!.feasible]).toEqual([450, false, true]);
    expect(ask({ nodes: 3 }, { splitVotes: 0.01, p99DowntimeMs: 9000 }).recommended).toEqual(forSplitLimit);
  });
});

it('a range is narrowed where it detects a crash later than it needs to', () => {
  expect(ask({ latencyMs: 1 }).recommended.maxMs).toBeLessThan(250);
});

it('a flat p99 does not leave a range with three times the split votes', () => {
  expect(ask({ latencyMs: 30, preVote: true }).recommended.maxMs).toBe(700);
});

it('a dip in p99 where one election fewer suffices is found', () => {
  expect(ask({ nodes: 6, latencyMs: 0.5, loss: 0.1 }).recommended.outlook.p99DowntimeMs).toBeLessThan(560);
});

it('a long minimum is kept', () => {
  expect(ask({ ...range(1000, 2000), heartbeatMs: 100 }).recommended).toMatchObject({
    minMs: 1000,
    heartbeatMs: 100,
  });
});

it('the minimum is raised above the round trip of a vote', () => {
  const { recommended, why } = ask({ latencyMs: 80 });
  expect(recommended.minMs).toBe(200);
  expect(why[0]).toBe('The minimum is raised, because a vote can take 162 ms to return.');
});

it('loss is answered with more heartbeats, and with a longer minimum where heartbeats are limited', () => {
  const free = ask({ loss: 0.05 }).recommended;
  expect(free).toMatchObject({ minMs: 150, feasible: true });
  expect(free.outlook.spurious.perDay).toBeLessThanOrEqual(0.5);
  const limited = ask({ loss: 0.05 }, { heartbeatsPerSecond: 50 }).recommended;
  expect(limited).toMatchObject({ heartbeatMs: 80, feasible: true });
  expect(limited.minMs).toBeGreaterThanOrEqual(400);
});

it('a limit on split votes that no width reaches is reported as missed', () => {
  const { recommended, warnings } = ask({ loss: 0.05 }, { splitVotes: 0.001 });
  expect([recommended.feasible, recommended.maxMs]).toEqual([false, ask({ loss: 0.05 }).recommended.maxMs]);
  expect(warnings).toEqual(['No setting meets all goals here. The nearest misses up to 0.1% split votes.']);
});

it('a limit on heartbeats that no timeout allows is reported as missed', () => {
  const { warnings } = ask({ heartbeatMs: 1000 }, { heartbeatsPerSecond: 0.1 });
  expect(warnings).toEqual([expect.stringMatching(/misses up to 0.1 heartbeats per second/)]);
});

it('no range is recommended where elections do not end', () => {
  const { recommended, trade } = ask({ nodes: 3, loss: 0.5, preVote: true });
  expect([recommended.feasible, trade]).toEqual([false, expect.stringMatching(/^No range is recommended/)]);
});

it.each([
  [{ ...range(1, 1), heartbeatMs: 0.5, latencyMs: 0 }],
  [{ ...range(60_000, 60_000), heartbeatMs: 60_000 }],
  [{ ...range(29.3, 30.05), heartbeatMs: 7.77 }],
  [{ latencyMs: 5000 }],
])('settings at the ends of their limits get a valid range: %o', (settings) => {
  const { minMs, maxMs, heartbeatMs } = ask({ nodes: 3, ...settings }).recommended;
  expect([heartbeatMs < minMs, minMs < maxMs, maxMs <= MAX_TIMEOUT_MS]).toEqual([true, true, true]);
});
