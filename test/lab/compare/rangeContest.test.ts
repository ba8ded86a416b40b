import { describe, expect, it } from 'vitest';
import { USUAL_GOALS } from '../../../src/shared/predict/goals';
import { RangeContest } from '../../../src/lab/compare/rangeContest';
import { stabilityOf } from '../../../src/lab/predict/choice/stability';
import { SummaryBuilder } from '../../../src/lab/trial/summary';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { usualSettings } from '../../../src/shared/systems/measured';
import { describeCluster } from '../../../src/shared/predict/description';
import { trialWith } from '../trial/trials';

function contestant(settings, fast = true) {
  const cluster = { ...FIRST_SETTINGS, ...settings };
  const experiment = experimentSchema.parse({ cluster, ...(fast && { fast }) });
  return {
    settings: cluster,
    experiment,
    risks: stabilityOf(describeCluster(cluster)),
    trials: new SummaryBuilder(),
  };
}

/** Feeds both ranges a trial at a time, and returns the number of trials per range at the decision, or null. */
function play(
  ranges,
  laws: { splitsEvery: number; longestMs: number; usualMs?: number }[],
  most = 2000,
  isLate = false,
) {
  const contest = new RangeContest(ranges, USUAL_GOALS, () => isLate);
  for (let n = 1; n <= most; n++) {
    for (const [at, { splitsEvery, longestMs, usualMs }] of laws.entries()) {
      const spreadMs = 150 + ((longestMs - 150) * ((n * 37) % 100)) / 100;
      const downtimeMs = n % 10 === 0 ? spreadMs : (usualMs ?? spreadMs);
      contest.add(ranges[at], [
        trialWith({ trial: n, downtimeMs, splitTerms: Number(n % splitsEvery === 0) }),
      ]);
    }
    if (contest.isDecided) return { contest, decidedAt: n };
  }
  return { contest, decidedAt: null };
}
const pair = (fast = true) => [contestant({}, fast), contestant({ electionTimeoutMaxMs: 500 }, fast)];
const law = (splitsEvery, longestMs = 460) => ({ splitsEvery, longestMs });

it.each([
  [true, 500],
  [false, 100],
])('a plain difference ends a comparison (fast: %s) only when each range has %i trials', (fast, trials) => {
  const ranges = pair(fast);
  const { contest, decidedAt } = play(ranges, [law(2), law(100)]);
  expect([decidedAt, contest.winner]).toEqual([trials, ranges[1]]);
});

it.each([
  [216, 500],
  [223, null],
])(
  'a third of the split votes at a median of %i ms against 200 ms ends a comparison at %s trials',
  (medianMs, trials) => {
    const ranges = pair();
    const laws = [
      { ...law(2), usualMs: 200 },
      { ...law(6), usualMs: medianMs },
    ];
    const { contest, decidedAt } = play(ranges, laws, 600);
    expect([decidedAt, contest.winner]).toEqual([trials, ranges[1]]);
  },
);

it('a clearly longer p99 decides against the range with fewer split votes', () => {
  const ranges = pair();
  const { contest, decidedAt } = play(ranges, [law(20), law(1000, 1200)]);
  expect([decidedAt, contest.winner]).toEqual([500, ranges[0]]);
});

it('fewer split votes do not win with a p99 that is predicted to lose, until the trials show otherwise', () => {
  const ranges = () =>
    pair().map((range, at) => ({ ...range, risks: { ...range.risks, predictedP99Ms: [440, 490][at] } }));
  const { contest } = play(ranges(), [law(10), law(100, 480)], 600, true);
  expect([contest.isOver, contest.winner]).toEqual([true, undefined]);
  const refuted = ranges();
  expect(play(refuted, [law(10), law(100, 440)]).contest.winner).toBe(refuted[1]);
});

it.each([
  [true, false],
  [false, true],
])('a win over a range whose trials were clean (%s) is in doubt: %s', (clean, isInDoubt) => {
  const ranges = pair();
  const contest = new RangeContest(ranges, USUAL_GOALS);
  for (let trial = 1; trial <= 500; trial++) {
    contest.add(ranges[0], [trialWith({ trial, clean, splitTerms: trial % 2 })]);
    contest.add(ranges[1], [trialWith({ trial, splitTerms: 0 })]);
  }
  expect(contest.winner).toBe(isInDoubt ? undefined : ranges[1]);
});

it('equal ranges are never decided, and the tie has no winner to apply', () => {
  const ranges = pair();
  const { contest, decidedAt } = play(ranges, [law(50), law(50)]);
  expect([decidedAt, contest.winner]).toEqual([null, undefined]);
});

it('a range that deposes healthy leaders loses although it fails over sooner', () => {
  const ranges = [contestant({ electionTimeoutMinMs: 80 }), contestant({})];
  expect(play(ranges, [law(100, 300), law(20)]).contest.winner).toBe(ranges[1]);
});

it('a design that is unstable with any traits needs only 100 trials', () => {
  const ranges = [
    contestant({ latency: { kind: 'fixed', ms: 80 } }),
    contestant({
      latency: { kind: 'fixed', ms: 80 },
      electionTimeoutMinMs: 1000,
      electionTimeoutMaxMs: 2000,
    }),
  ];
  const { contest } = play(ranges, [law(2), law(20)], 300);
  expect(ranges.map((range) => contest.hasEnough(range, 300))).toEqual([true, false]);
});

describe('past its usual time limit, a comparison', () => {
  const laws = (medianMs) => [
    { ...law(10), usualMs: 200 },
    { ...law(25), usualMs: medianMs },
  ];

  it.each([
    ['continues while a range has fewer than 500 trials', [law(2), law(100)], 300, false],
    ['continues while more trials may show a best range', laws(226), 600, false],
    ['continues while a win lacks proof', [law(16), law(34)], 600, false],
    ['ends with a trade-off', laws(280), 600, true],
    ['ends with ranges that measure alike', [law(50), law(50)], 600, true],
  ])('%s', (_, given, trials, isOver) => {
    const { contest } = play(pair(), given, trials, true);
    expect([contest.isOver, contest.isDecided]).toEqual([isOver, false]);
  });
});

it.each([false, true])('a comparison continues if its last trials undo the win (late: %s)', (isLate) => {
  const ranges = pair();
  const { contest } = play(ranges, [law(10), law(50)], 2000, isLate);
  expect([contest.isOver, contest.winner]).toEqual([true, ranges[1]]);
  for (let n = 0; n < 100 && contest.winner !== undefined; n++)
    contest.add(ranges[1], [trialWith({ downtimeMs: 300, splitTerms: 1 })]);
  expect([contest.isOver, contest.winner]).toEqual([false, undefined]);
});

describe('a comparison of three designs', () => {
  const withThird = (settings) => [...pair(), contestant(settings)];

  it('ends only when the best has beaten both others', () => {
    const ranges = withThird({ preVote: true });
    expect(play(withThird({ preVote: true }), [law(5), law(100), law(100)]).decidedAt).toBeNull();
    const { contest, decidedAt } = play(ranges, [law(5), law(8), law(100)]);
    expect([decidedAt, contest.winner]).toEqual([500, ranges[2]]);
  });

  it('asks more of each test than a comparison of two', () => {
    const decidedAt = (ranges, laws) => play(ranges, laws, 4000).decidedAt;
    const [near, best] = [law(16), law(34)];
    expect(decidedAt(withThird({ preVote: true }), [near, best, law(2)])).toBeGreaterThan(
      decidedAt(pair(), [near, best]),
    );
  });

  it('never names other hardware, and need not tell it from the winner', () => {
    const ranges = withThird({ nodes: 7 });
    const { contest, decidedAt } = play(ranges, [law(5), law(100), law(1000)]);
    expect([decidedAt, contest.winner]).toEqual([500, ranges[1]]);
  });

  it('gives other hardware that measures like the current design only the usual time', () => {
    const { contest } = play(withThird({ nodes: 7 }), [law(5), law(100), law(5)], 600, true);
    expect([contest.isDecided, contest.isOver]).toEqual([false, true]);
  });
});

it('a comparison with other hardware alone ends when the two differ, and applies nothing', () => {
  const { contest, decidedAt } = play([contestant({}), contestant({ nodes: 7 })], [law(5), law(100)]);
  expect([decidedAt, contest.winner]).toEqual([500, undefined]);
});

it.each([
  ['a plain difference', law(100), [false, true]],
  ['no difference', law(5), [false, false]],
])('with %s after 300 trials, a design has enough once 499 and 500 have started: %j', (_, rival, enough) => {
  const ranges = pair();
  const { contest, decidedAt } = play(ranges, [law(5), rival], 300);
  expect(decidedAt).toBeNull();
  expect([499, 500].map((started) => contest.hasEnough(ranges[0], started))).toEqual(enough);
});

it('too few trials name no winner', () => {
  const ranges = pair();
  expect(play(ranges, [law(2), law(100)], 30).contest.winner).toBeUndefined();
});

it.each([
  [{ ...FIRST_SETTINGS }, { survivesPauseMs: 75, risk: null }],
  [
    { ...FIRST_SETTINGS, loss: 0.02 },
    { survivesPauseMs: 75, risk: 'unstable' },
  ],
  [{ ...FIRST_SETTINGS, latency: { kind: 'fixed', ms: 80 } as const }, { risk: 'unstable' }],
  [{ ...FIRST_SETTINGS, electionTimeoutMaxMs: 299 }, { isFragile: true }],
  [
    { ...usualSettings('etcd'), system: 'etcd' as const },
    { survivesPauseMs: 800, risk: null, isFragile: false },
  ],
  [
    { ...usualSettings('etcd'), system: 'etcd' as const, electionTimeoutMinMs: 500, heartbeatMs: 50 },
    { survivesPauseMs: 400, risk: 'unproven' },
  ],
])('the stability of cluster %# follows its own election rules', (cluster, expected) => {
  expect(stabilityOf(describeCluster(cluster))).toMatchObject(expected);
});
