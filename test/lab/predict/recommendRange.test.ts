// @module-tag slow
import { describe, expect, it } from 'vitest';
import { computePrediction } from '../../../src/lab/predict/computePrediction';
import { shownFigures } from '../../../src/lab/predict/shownFigures';
import { recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { stabilityIn } from '../../../src/lab/predict/choice/stability';
import { ASSUMED_STALLS } from '../../../src/shared/cluster/machineSettings';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { experimentIn } from '../../main/cli/raftLab';
import { DEFAULT_SETTINGS, MAX_TIMEOUT_MS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { DEFAULT_GOAL, FAILOVER_GOALS, type AdviceGoal } from '../../../src/shared/predict/adviceRequest';
import { withTimeouts } from '../../../src/shared/predict/timeouts';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeCluster } from '../../../src/shared/predict/description';

function questionOf(
  { latencyMs = 15, ...settings }: Partial<ClusterSettings> & { latencyMs?: number } = {},
  goal: Partial<AdviceGoal> = {},
  given = {},
) {
  const question = clusterQuestion(
    describeCluster({
      ...DEFAULT_SETTINGS,
      latency: { kind: 'fixed', ms: latencyMs },
      ...settings,
      ...given,
    }),
  );
  return {
    ...question,
    goal: { ...DEFAULT_GOAL, ...goal },
    statedGoals: FAILOVER_GOALS.filter((name) => name in goal),
  };
}
type Asked = Parameters<typeof questionOf>;
const ask = (...asked: Asked) => recommendRange(questionOf(...asked));
/** As `ask`, for tests that read no figure of a failover. The choice does not depend on the sample behind the figures. */
const choose = (...asked: Asked) => recommendRange(questionOf(...asked), { elections: 100, seed: 1 });
const range = (electionTimeoutMinMs, electionTimeoutMaxMs) => ({
  electionTimeoutMinMs,
  electionTimeoutMaxMs,
});

describe('five nodes at 15 ms', () => {
  it('get 150–500 ms, stated as a trade-off', () => {
    expect(ask().trade).toBe(
      '150–500 ms: a fifth of the split votes and the same p99 downtime, for a median 28 ms longer.',
    );
  });

  it.each([450, 500, 520])('keep 150–%i ms, which is as good', (maxMs) => {
    const { recommended, trade } = choose(range(150, maxMs));
    expect([recommended.maxMs, trade]).toEqual([maxMs, expect.stringMatching(/^Keep /)]);
  });

  it('are told what speaks against both a wider range and the faster, fragile ones', () => {
    expect(choose({ ...range(900, 1900), heartbeatMs: 100, preVote: true, checkQuorum: true }).trade).toBe(
      'Keep 900–1900 ms: a wider range splits fewer votes but detects a crash later, and a maximum below 1800 ms is fragile. Shorter minimums were not tried: they let briefer pauses depose the leader.',
    );
    expect(choose(range(150, 700), { splitVotes: 0.01 }).trade).toMatch(
      /^Keep .* less margin for your limit\. Shorter minimums were not tried/,
    );
  });

  it.each([150, 250, 600, 950, 15_150])('are moved from 150–%i ms to the same range', (maxMs) => {
    expect(choose(range(150, maxMs)).recommended).toMatchObject({ minMs: 150, maxMs: 500, heartbeatMs: 75 });
  });

  it('are not slowed down by a downtime goal that they meet', () => {
    expect(ask({}, { p99DowntimeMs: 5000 }).recommended).toMatchObject(ask().recommended);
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
    expect(trade).toContain('a heartbeat of 1000 ms does not reliably keep or elect a leader');
  });

  it('are told that their range is at fault, if its minimum must rise', () => {
    const { trade } = ask({ electionTimeoutMinMs: 12, electionTimeoutMaxMs: 24 });
    expect(trade).toContain('12–24 ms does not reliably keep or elect a leader');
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
    expect(ask({ nodes: 3 }, { splitVotes: 0.01, p99DowntimeMs: 9000 }).recommended).toMatchObject(
      forSplitLimit!,
    );
  });
});

it.each([
  [3, 450],
  [4, 500],
  [5, 500],
  [7, 400],
])('%i nodes at 15 ms with PreVote and CheckQuorum get 150–%i ms', (nodes, maxMs) => {
  expect(choose({ nodes, preVote: true, checkQuorum: true }).recommended).toMatchObject({
    minMs: 150,
    maxMs,
  });
});

describe('on a fast network', () => {
  const fast = { nodes: 3, latencyMs: 0.25 };

  it.each([
    [3, 0.25, 150, 75],
    [5, 0.25, 150, 75],
    [5, 0.5, 1000, 100],
    [3, 0.25, 5000, 1000],
  ])('%i nodes at %d ms are not narrowed from twice %i ms', (nodes, latencyMs, minMs, heartbeatMs) => {
    const { recommended } = choose({ nodes, latencyMs, heartbeatMs, ...range(minMs, 2 * minMs) });
    expect(recommended.minMs).toBe(minMs);
    expect(recommended.maxMs).toBeGreaterThanOrEqual(2 * minMs);
  });

  it.each([
    ['150–300 ms at 0.25 ms', { ...fast }, {}],
    [
      '1000–2000 ms at 12 ms',
      { nodes: 3, latencyMs: 12, ...range(1000, 2000), heartbeatMs: 100, preVote: true, checkQuorum: true },
      { persist: { kind: 'fixed', ms: 2 } },
    ],
  ])(
    'three nodes keep %s, although a wider range has the same p99 and fewer split votes',
    (_, settings, given) => {
      const { current, recommended, why } = choose(settings, {}, given);
      expect(recommended).toEqual(current);
      expect(why).toEqual([expect.stringMatching(/^The best alternative, \d+–\d+ ms, neither/)]);
    },
  );

  it('a range far too wide is narrowed to about twice its minimum, and no further', () => {
    const { recommended } = choose({ ...fast, ...range(1000, 5000), heartbeatMs: 100 });
    expect(recommended).toMatchObject({ minMs: 1000, maxMs: 2000 });
  });

  it('a narrow range is kept, and called fragile with the figure of a wider one', () => {
    const { recommended, badDay, why } = ask({ latencyMs: 0.25, ...range(150, 200) });
    expect(recommended.maxMs).toBe(200);
    expect(badDay!.p99DowntimeMs! / 529).toBeCloseTo(1, 1);
    expect(why).toEqual([
      expect.stringMatching(/^150–200 ms is fragile.* 150–3\d\d ms has a p99 downtime of only 3\d\d ms/),
    ]);
  });

  it('a downtime goal lowers the minimum rather than narrow the range until it is fragile', () => {
    const usual = { ...fast, ...range(1000, 2000), heartbeatMs: 100 };
    expect(ask(usual, { p99DowntimeMs: 2500 }).recommended.maxMs).toBe(2000);
    const { recommended, why } = ask(usual, { p99DowntimeMs: 1650 });
    expect(recommended).toMatchObject({ minMs: 800, maxMs: 1600, feasible: true });
    expect(why[0]).toMatch(/^The minimum is lowered for the downtime goal/);
  });
});

it.each([
  [1, 10],
  [25, 50],
])('a bad day with writes of %i ms has twice the latency, jitter and writes of %i ms', (ms, badMs) => {
  const persist = (writeMs) => ({ persist: { kind: 'fixed', ms: writeMs } });
  const { recommended, badDay } = ask({}, {}, persist(ms));
  const slower = { ...DEFAULT_SETTINGS, latency: { kind: 'uniform', minMs: 24, maxMs: 36 } } as const;
  const figures = shownFigures(withTimeouts(describeCluster({ ...slower, ...persist(badMs) }), recommended), {
    elections: 6000,
    seed: 1,
  });
  expect(badDay).toEqual({ writeMs: badMs, ...figures, spuriousPerDay: expect.closeTo(0, 0) });
});

describe('a stated stall of 1 s', () => {
  const stalls = { perDay: 24, duration: { kind: 'fixed', ms: 1000 } };
  const cluster = { nodes: 3, latencyMs: 0.5, heartbeatMs: 100 };

  it.each([
    [1000, 1200],
    [1100, 2200],
  ])('is survived with 20%% headroom, starting from %i–%i ms', (minMs, maxMs) => {
    const { recommended, why } = choose({ ...cluster, ...range(minMs, maxMs) }, {}, { stalls });
    expect(recommended).toMatchObject({ minMs: 1500, maxMs: 3000 });
    expect(recommended.outlook.survivesPauseMs).toBeGreaterThanOrEqual(1200);
    expect(why[0]).toContain('20% headroom');
  });

  it('loses its headroom to a downtime goal that allows no other setting', () => {
    const { recommended } = choose({ ...cluster, ...range(1000, 2000) }, { p99DowntimeMs: 1650 }, { stalls });
    expect(recommended).toMatchObject({ minMs: 1200, feasible: true });
  });
});

it.each([0, 20, 200])(
  'with %i commands per second, the current range has the figures of its prediction',
  (load) => {
    const settings = {
      ...DEFAULT_SETTINGS,
      latency: { kind: 'fixed', ms: 15 },
      clientLoadPerSecond: load,
    } as const;
    const { summary } = computePrediction(
      { cluster: describeCluster(settings), elections: 20_000, seed: 1 },
      null,
    ).simulated!;
    const { current, recommended } = recommendRange(clusterQuestion(describeCluster(settings)));
    expect(current.outlook).toMatchObject({
      p50DowntimeMs: summary.downtimeMs.p50,
      p99DowntimeMs: summary.downtimeMs.p99,
      splitVotes: summary.splitVoteRate.value,
    });
    expect(recommended.maxMs).toBe(500);
  },
);

it('a flat p99 does not leave a range with three times the split votes', () => {
  expect(choose({ latencyMs: 30, preVote: true }).recommended.maxMs).toBe(700);
});

it('a downtime goal does not take the fragile 150–260 ms, whose p99 happens to dip below it', () => {
  const { recommended } = ask(
    { nodes: 6, latencyMs: 0.5, loss: 0.1, transport: 'udp' },
    { p99DowntimeMs: 560 },
  );
  expect(recommended).toMatchObject({ minMs: 120, feasible: true });
  expect(recommended.outlook.p99DowntimeMs).toBeLessThan(560);
});

it('a long minimum is kept', () => {
  expect(choose({ ...range(1000, 2000), heartbeatMs: 100 }).recommended).toMatchObject({
    minMs: 1000,
    heartbeatMs: 100,
  });
});

it('the minimum is raised above the round trip of a vote', () => {
  const { recommended, why } = choose({ latencyMs: 80 });
  expect(recommended.minMs).toBe(200);
  expect(why[0]).toBe('The minimum is raised, because a vote can take 162 ms to return.');
});

it('loss is answered with more heartbeats, and with a longer minimum where heartbeats are limited', () => {
  const free = choose({ loss: 0.05, transport: 'udp' }).recommended;
  expect(free).toMatchObject({ minMs: 150, feasible: true });
  expect(free.outlook.spurious.perDay).toBeLessThanOrEqual(0.5);
  const limited = choose({ loss: 0.05, transport: 'udp' }, { heartbeatsPerSecond: 50 }).recommended;
  expect(limited).toMatchObject({ heartbeatMs: 80, feasible: true });
  expect(limited.minMs).toBeGreaterThanOrEqual(400);
});

it('a limit on split votes that no width reaches is reported as missed', () => {
  const { recommended, warnings } = ask({ loss: 0.05 }, { splitVotes: 0.001 });
  expect([recommended.feasible, recommended.maxMs]).toEqual([
    false,
    choose({ loss: 0.05 }).recommended.maxMs,
  ]);
  expect(warnings).toEqual(['No setting meets all goals here. The nearest misses up to 0.1% split votes.']);
});

it('a limit on heartbeats that no timeout allows is reported as missed', () => {
  const { warnings } = choose({ heartbeatMs: 1000 }, { heartbeatsPerSecond: 0.1 });
  expect(warnings).toEqual([expect.stringMatching(/misses up to 0.1 heartbeats per second/)]);
});

it('no range is recommended where elections do not end', () => {
  const { recommended, trade } = choose({ nodes: 3, loss: 0.5, preVote: true });
  expect([recommended.feasible, trade]).toEqual([false, expect.stringMatching(/^No range is recommended/)]);
});

it.each([
  [{ ...range(1, 1), heartbeatMs: 0.5, latencyMs: 0 }],
  [{ ...range(60_000, 60_000), heartbeatMs: 60_000 }],
  [{ ...range(29.3, 30.05), heartbeatMs: 7.77 }],
  [{ latencyMs: 5000 }],
])('settings at the ends of their limits get a valid range: %o', (settings) => {
  const { minMs, maxMs, heartbeatMs } = choose({ nodes: 3, ...settings }).recommended;
  expect([heartbeatMs < minMs, minMs < maxMs, maxMs <= MAX_TIMEOUT_MS]).toEqual([true, true, true]);
});

describe('long timeouts on a LAN', () => {
  const LAN = { nodes: 3, latencyMs: 0.3, heartbeatMs: 500 };
  const WRITES = { persist: { kind: 'fixed', ms: 5 } };

  it('are widened from a fragile range to one that is narrow but has margin', () => {
    const { current, recommended, badDay, fragileWidthMs } = ask(
      { ...LAN, ...range(5000, 5500) },
      {},
      WRITES,
    );
    expect(recommended.maxMs).toBeGreaterThanOrEqual(5000 + fragileWidthMs);
    expect(recommended.maxMs).toBeLessThan(10_000);
    expect(badDay.p99DowntimeMs).toBeLessThan(0.8 * current.outlook.p99DowntimeMs);
    // Two survivors split if they stand within a write and a message of each other: 2 × 10.6 ms ÷ 0.7%.
    expect(fragileWidthMs / 3030).toBeCloseTo(1, 0.5);
  });

  it('are not narrowed from twice the minimum, and no range with margin is called fragile', () => {
    const { recommended, trade } = choose({ ...LAN, ...range(5000, 10_000) }, {}, WRITES);
    expect(recommended.maxMs).toBe(10_000);
    expect(trade).toMatch(/a narrower one is usually faster but splits more votes/);
    expect(trade).not.toMatch(/fragile/);
  });

  it('are judged by the experiment’s own writes when they were measured', () => {
    const isFragile = (flags) =>
      stabilityIn(experimentIn(`--engine simulation --nodes 3 --latency 0.3 ${flags}`)).isFragile;
    expect(isFragile('--election-timeout 5000-5500')).toBe(true);
    expect(isFragile('--election-timeout 5000-9000')).toBe(false);
    expect(isFragile('--election-timeout 5000-9000 --persist 25')).toBe(true);
    expect(isFragile('--election-timeout 5000-10000 --persist 25')).toBe(false);
  });
});

describe('one distant node', () => {
  const at = (sites) => {
    const places = parsePlaces(sites);
    return choose({ nodes: places.sites.length, places, latencyMs: 0.3, preVote: true, checkQuorum: true });
  };

  it('does not raise the minimum if the loss of any site leaves a near majority', () => {
    const { recommended, warnings } = at('frankfurt+paris+amsterdam+london+singapore');
    expect([recommended.minMs, warnings]).toEqual([150, []]);
  });

  it('raises the minimum if the loss of a site makes its vote necessary', () => {
    expect(at('frankfurt+frankfurt+amsterdam+amsterdam+singapore').recommended.minMs).toBeGreaterThan(175);
  });

  it('raises the minimum if a crash makes its vote necessary', () => {
    expect(at('frankfurt+amsterdam+singapore').recommended.minMs).toBeGreaterThan(170);
  });
});

it('25 nodes keep their range only without jitter, and are told the range that jitter gets', () => {
  const { recommended } = choose({ nodes: 25, latency: { kind: 'uniform', minMs: 12, maxMs: 18 } });
  expect(recommended.maxMs).toBeGreaterThan(500);
  expect(ask({ nodes: 25 }).trade).toMatch(
    new RegExp(
      `^Keep 150–300 ms if latency is constant: .* splits 9\\.\\d%, so use 150–${recommended.maxMs} ms`,
    ),
  );
});

it('a raised minimum blames stalls as assumed unless they were stated', () => {
  const short = { ...range(40, 80), heartbeatMs: 20, latencyMs: 1 };
  expect(choose(short).why[0]).toContain('mostly by the assumed stalls');
  expect(
    choose(short, {}, { stalls: { ...ASSUMED_STALLS, duration: { kind: 'fixed', ms: 100 } } }).why[0],
  ).toContain('mostly by stalls');
});

it('the range that a remark on jitter names is the one that is recommended with that jitter', () => {
  const { maxMs } = choose({ nodes: 13, latency: { kind: 'uniform', minMs: 16, maxMs: 24 } }).recommended;
  expect(ask({ nodes: 13, latency: { kind: 'fixed', ms: 20 } }).trade).toContain(`so use 150–${maxMs} ms`);
});
