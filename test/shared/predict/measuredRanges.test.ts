import { describe, expect, it } from 'vitest';
import { USUAL_GOALS } from '../../../src/shared/predict/goals';
import { proportionOf, wilson } from '../../../src/shared/basics/proportion';
import { seededRandom } from '../../../src/node/random';
import { isP99Uncertain, judgeRanges, measuredFigures } from '../../../src/shared/predict/measuredRanges';
import { judgedByGoals, meetsGoals } from '../../../src/shared/predict/measuredGoals';
import type { Stability } from '../../../src/shared/predict/stability';
import { isContested, reachVerdict, trustedWinner } from '../../../src/shared/verdict/verdict';
import { verdictInWords } from '../../../src/shared/verdict/verdictWords';

/** The interval of the p99 is ±6% at 1,000 trials. */
function range(
  minMs,
  maxMs,
  rate,
  p99,
  {
    trials = 1000,
    p50 = 230,
    risk = null as Stability['risk'],
    target = null as number | null,
    goalMs = null as number | null,
    ...predicted
  } = {},
) {
  const half = 0.06 * Math.sqrt(1000 / trials);
  const summary = {
    capped: 0,
    splitVoteRate: wilson(Math.round(rate * trials), trials),
    downtimeMs: { p50, p99: trials < 100 ? null : p99, max: 1.1 * p99 },
    downtimeIntervals: {
      p50: { low: null, high: null },
      p99: { low: p99 * (1 - half), high: trials < 368 ? null : p99 * (1 + half) },
    },
  };
  const measured = {
    id: `${minMs}-${maxMs}`,
    timeouts: { minMs, maxMs, heartbeatMs: 75 },
    isFragile: maxMs < 2 * minMs,
    risk,
    ...predicted,
    ...measuredFigures(summary),
  };
  const goals = { ...USUAL_GOALS, splitVotes: target, p99DowntimeMs: goalMs };
  return judgedByGoals(measured, summary.splitVoteRate, 5, goals);
}
const usual = range(150, 300, 0.058, 460);
const wider = range(150, 500, 0.012, 455);
function bestOf(ranges) {
  const verdict = reachVerdict(ranges);
  return isContested(verdict) ? verdict.best.map(({ id }) => id) : undefined;
}
function words(ranges, current = usual, recommended = wider, badDays = {}) {
  const verdict = reachVerdict(ranges, { currentId: current.id, recommendedId: recommended.id });
  const { headline, why } = verdictInWords(verdict, { badDayMsOf: ({ id }) => badDays[id] });
  return `${headline}. ${why}`;
}

it.each([
  ['fewer split votes at the same p99', [usual, wider], '150-500'],
  ['a clearly shorter p99, whatever its split votes', [usual, range(150, 950, 0.002, 729)], '150-300'],
  ['a shorter p99 from a lower minimum', [wider, range(100, 400, 0.012, 370)], '100-400'],
  ['stable leaders, whatever its p99', [wider, range(50, 300, 0.012, 300, { risk: 'unstable' })], '150-500'],
  [
    'a rate that meets the target, whatever its p99',
    [range(150, 500, 0.012, 455, { target: 0.01 }), range(150, 900, 0.001, 690, { target: 0.01 })],
    '150-900',
  ],
  [
    'a p99, against a few trials that are far slower',
    [wider, range(150, 151, 1, 9000, { trials: 20 })],
    '150-500',
  ],
  [
    'a p99 several times shorter, even with 100 trials',
    [range(150, 300, 0.06, 460, { trials: 100 }), range(150, 3000, 0, 2200, { trials: 100 })],
    '150-300',
  ],
  [
    'a fifth of the split votes, although chance has raised its p99',
    [usual, { ...range(150, 500, 0.018, 540, { trials: 500 }), p99: { value: 540, low: 430, high: 700 } }],
    '150-500',
  ],
])('the best range is the one with %s', (_, ranges, id) => {
  expect(bestOf(ranges)).toEqual([id]);
});

it('ranges without a clear difference tie', () => {
  expect(bestOf([wider, range(150, 450, 0.015, 450)])).toHaveLength(2);
});

it.each([
  [245, ['150-600']],
  [255, ['150-450', '150-600']],
])('half the split votes are worth 7.5%% of a median of 230 ms: at %i ms, %j are best', (p50, best) => {
  expect(bestOf([range(150, 450, 0.12, 780), range(150, 600, 0.06, 790, { p50 })])).toEqual(best);
});

it('less than two points of split votes decide nothing, however many trials show them', () => {
  const many = { trials: 100_000 };
  expect(bestOf([range(150, 300, 0.017, 372, many), range(150, 400, 0.01, 372, many)])).toHaveLength(2);
});

it('a fragile range is not best although it is the fastest, nor is one that is far slower', () => {
  const fragile = range(150, 200, 0.002, 176);
  expect(bestOf([fragile, range(150, 300, 0, 231), range(150, 400, 0, 290)])).toEqual(['150-300']);
  expect(bestOf([fragile, range(150, 5000, 0, 3400)])).toEqual([]);
  expect(bestOf([fragile, range(150, 250, 0, 200)])).toEqual([]);
});

it('trials of unknown outcome do not win on split votes', () => {
  const splitVoteRate = proportionOf({ successes: 0, n: 1000, unknown: 70 });
  const summary = {
    capped: 70,
    splitVoteRate,
    downtimeMs: { p50: 230, p99: 455, max: 500 },
    downtimeIntervals: { p99: { low: 440, high: null } },
  };
  expect(bestOf([usual, { ...wider, ...measuredFigures(summary) }])).toHaveLength(2);
});

it('an unstable range is never best, even if it is the quickest or all others are unstable too', () => {
  const unstable = range(150, 500, 0.012, 455, { risk: 'unstable' });
  expect(bestOf([unstable, range(150, 900, 0.002, 690)])).toEqual(['150-900']);
  expect(bestOf([unstable, range(150, 900, 0.002, 690, { risk: 'unstable' })])).toEqual([]);
});

it('a win over a range that fails without a site gives the reason and the cost in one sentence', () => {
  const quick = {
    ...range(150, 600, 0.1, 1200, { p50: 515, risk: 'unstable' }),
    hardship: { kind: 'lost-site', site: 'london' },
  };
  const steady = range(300, 900, 0.1, 1220, { p50: 691 });
  expect(words([quick, steady], quick, steady)).toBe(
    '300–900 ms is best. It is predicted to keep a stable leader without london, unlike 150–600 ms, for a median 176 ms longer.',
  );
});

describe('a trade-off', () => {
  const [quick, calm] = [range(150, 300, 0.2, 800), range(150, 450, 0.11, 780, { p50: 272 })];
  function verdictOn(recommended, predictedP50Ms) {
    const subjects = { currentId: quick.id, recommendedId: recommended.id, recommendedP50Ms: predictedP50Ms };
    return verdictInWords(reachVerdict([quick, calm], subjects));
  }

  it('confirms the recommended range at its predicted cost', () => {
    expect(verdictOn(calm, 271)).toEqual({
      headline: '150–450 ms is confirmed',
      why: 'The recommended range has 11.0% split votes against 20.0% at 150–300 ms, for a median 42 ms longer. The p99 gap is within chance.',
    });
    expect(verdictOn(quick, 230).why).toMatch(
      /has a median 42 ms shorter than at 150–450 ms, for 20.0% split/,
    );
  });

  it('does not confirm a range that is slower than predicted', () => {
    expect(verdictOn(calm, 250).headline).toBe('A trade-off between 2 ranges');
  });
});

describe('a tie', () => {
  const ranges = [usual, range(150, 450, 0.015, 450), wider, range(150, 550, 0.01, 490)];

  it.each([
    ['the recommended range', { currentId: '150-450', recommendedId: '150-550' }, '150-550'],
    [
      'the current range, if the recommended one loses',
      { currentId: '150-450', recommendedId: '150-300' },
      '150-450',
    ],
    ['the widest with nearly the lowest p99, if the current one loses', { currentId: '150-300' }, '150-500'],
  ])('goes to %s', (_, subjects, id) => {
    expect(reachVerdict(ranges, subjects).winner.id).toBe(id);
  });

  it('does not keep the current range if the widest is worth changing to', () => {
    const few = { trials: 100 };
    const verdict = reachVerdict([range(150, 300, 0.06, 460, few), range(150, 500, 0.02, 455, few)], {
      currentId: '150-300',
    });
    expect(verdict).toMatchObject({ reason: { kind: 'alike' }, winner: { id: '150-500' } });
  });
});

describe('a doubt', () => {
  const doubted = (one) => ({ ...one, doubt: 'The machine was busy.' });

  it('takes the place of the figures, and leaves no range to apply', () => {
    const ranges = [usual, wider].map(doubted);
    expect(words(ranges)).toBe(
      '150–500 ms is best, but in doubt. 150–500 ms: The machine was busy. 150–300 ms is in doubt too.',
    );
    expect(trustedWinner(reachVerdict(ranges))).toBeUndefined();
  });

  it.each([
    ['counts for a range that lost by its trials alone', usual, {}, true],
    ['does not count for a fragile range', range(150, 160, 0.8, 2000), {}, false],
    ['counts for a fragile range that is in use', range(150, 160, 0.8, 2000), { currentId: '150-160' }, true],
    [
      'does not count for an unstable range',
      range(12, 24, 0.8, 2000, { risk: 'unstable' }),
      { currentId: '12-24' },
      false,
    ],
    [
      'does not count for a range that is predicted to be slower',
      range(150, 950, 0.002, 729, { predictedP99Ms: 730 }),
      {},
      false,
    ],
  ])('%s', (_, loser, subjects, counts) => {
    const verdict = reachVerdict([doubted(loser), { ...wider, predictedP99Ms: 455 }], subjects);
    expect(verdict.winner.id).toBe(wider.id);
    expect(verdict.doubts.length > 0).toBe(counts);
  });
});

it('there is no verdict without two ranges that can be judged', () => {
  expect(bestOf([wider])).toBeUndefined();
  expect(bestOf([wider, range(150, 300, 0.05, 460, { trials: 20 })])).toBeUndefined();
});

it('a range whose trials all hit the time cap loses', () => {
  const unknown = { low: null, high: null };
  const summary = {
    capped: 30,
    splitVoteRate: wilson(30, 30),
    downtimeMs: { p50: null, p99: null, max: null },
    downtimeIntervals: { p50: unknown, p99: unknown },
  };
  expect(bestOf([wider, { ...usual, ...measuredFigures(summary) }])).toEqual(['150-500']);
});

it('adding a losing range does not turn a tie into a winner', () => {
  const tie = [range(150, 400, 0.02, 440), wider];
  expect(bestOf([...tie, range(150, 200, 0.3, 800)])).toEqual(bestOf(tie));
  expect(bestOf(tie)).toHaveLength(2);
});

it('in random tables, the verdict has no circles and does not depend on the order of the ranges', () => {
  const random = seededRandom(1);
  let [removed, ties] = [0, 0];
  const idsOf = (ranges) => judgeRanges(ranges).best.map(({ id }) => id);
  for (let table = 0; table < 3000; table++) {
    const target = random() < 0.2 ? 0.02 : null;
    const ranges = Array.from({ length: 3 + Math.floor(5 * random()) }, (_, i) =>
      range(150 - i, 300, 0.3 * random() ** 3, 400 * 1.5 ** random(), {
        trials: Math.round(100 * 60 ** random()),
        p50: 200 * 1.3 ** random(),
        risk: (['unstable', 'unproven'] as const)[Math.floor(12 * random())] ?? null,
        target,
      }),
    );
    const { best, losers } = judgeRanges(ranges);
    if (best.length > 1) ties += 1;
    expect(best.length).toBeGreaterThan(0);
    expect(judgeRanges(best).losers).toEqual([]);
    expect(idsOf(ranges.toReversed()).reverse()).toEqual(idsOf(ranges));
    // A range that loses on split votes may still have the lowest p99, which the others must come near.
    for (const loser of losers.filter(({ loss }) => loss !== 'splits')) {
      expect(idsOf(ranges.filter((one) => one !== loser.range))).toEqual(idsOf(ranges));
      removed += 1;
    }
  }
  expect(Math.min(removed, ties)).toBeGreaterThan(500);
});

it.each([
  [
    [range(150, 300, 0.069, 460, { p50: 212 }), range(150, 500, 0.015, 455, { p50: 233 })],
    '150–500 ms is best. 1.5% split votes against 6.9% at 150–300 ms, for a median 21 ms longer. The p99 gap is within chance.',
  ],
  [
    [usual, wider],
    '150–500 ms is best. 1.2% split votes against 5.8% at 150–300 ms. The p99 gap is within chance.',
  ],
  [
    [wider, range(300, 700, 0.008, 760)],
    '150–500 ms is best. A p99 downtime of 455 ms against 760 ms at 300–700 ms. But 300–700 ms survives a longer pause of the leader.',
  ],
  [
    [range(150, 900, 0.002, 690), usual, wider, range(150, 200, 0.3, 800)],
    '150–500 ms is best. 1.2% split votes against 5.8% at 150–300 ms. The p99 gap is within chance. 150–900 ms has a longer p99 downtime: 690 ms against 455 ms.',
  ],
  [
    [usual, range(150, 500, 0.05, 455)],
    '150–500 ms ties with 150–300 ms. Their split votes and p99s do not differ beyond chance. More trials may decide. The prediction favours 150–500 ms.',
  ],
  [
    [usual, range(150, 500, 0.025, 455, { p50: 290 })],
    'A trade-off between 2 ranges. Take 150–300 ms for a shorter median, or 150–500 ms for fewer split votes. The prediction favours 150–500 ms.',
  ],
  [
    [usual, wider, range(150, 450, 0.015, 450)],
    '150–500 ms ties with 150–450 ms. Their split votes and p99s do not differ beyond chance. More trials may decide. 150–300 ms splits more votes: 5.8% against 1.2%. The prediction favours 150–500 ms.',
  ],
  [
    [wider, range(50, 300, 0.012, 300, { risk: 'unstable' })],
    '150–500 ms is best. 50–300 ms is predicted not to keep a stable leader. 150–500 ms has a p99 155 ms longer.',
  ],
  [
    [wider, range(150, 250, 0.012, 400)],
    '150–500 ms is best. 150–250 ms is fragile: it ends below twice its minimum, and splits too many votes on a bad day. 150–500 ms has a p99 55 ms longer.',
  ],
  [
    [usual, range(150, 500, 0.025, 455, { p50: 256 })],
    'No clear best yet. So far, 150–500 ms split fewer votes than 150–300 ms, for a median 26 ms longer. More trials may show which is better. The prediction favours 150–500 ms.',
  ],
  [
    [range(150, 300, 0.08, 520), range(150, 350, 0.05, 450), range(150, 500, 0.01, 500)],
    '150–500 ms is best. 150–300 ms has a longer p99 downtime than 150–350 ms: 520 ms against 450 ms.',
  ],
])('the verdict on table %# accounts for its figures', (ranges, expected) => {
  expect(words(ranges)).toBe(expected);
});

it('a tie says when the prediction favours keeping the current range', () => {
  expect(words([usual, range(150, 500, 0.05, 455)], usual, usual)).toMatch(/favours keeping 150–300 ms\.$/);
});

it('a best range with the longer p99 says that this is within chance, and names its bad day', () => {
  const ranges = [
    { ...usual, p99: { value: 477, low: 440, high: 600 } },
    { ...wider, p99: { value: 543, low: 420, high: 675 } },
  ];
  const withBadDay = (ms) => words(ranges, usual, wider, { '150-300': 964, '150-500': ms });
  expect(withBadDay(755)).toMatch(/within chance\. Predicted bad-day p99: 755 ms against 964 ms\.$/);
  expect(withBadDay(1200)).toContain('1200 ms against 964 ms');
  expect(withBadDay(950)).not.toContain('bad-day');
});

it('a trade-off advises the widest range for bad days only if the table shows that', () => {
  const ranges = [
    range(150, 300, 0.21, 800, { p50: 240 }),
    range(150, 450, 0.12, 800, { p50: 280 }),
    range(150, 900, 0.05, 850, { p50: 400 }),
  ];
  const withBadDay = (ms) =>
    words(ranges, usual, ranges[1], { '150-300': 1900, '150-450': 1500, '150-900': ms });
  expect(withBadDay(1400)).toBe(
    'A trade-off between 3 ranges. Take 150–300 ms for a shorter median, or 150–900 ms for fewer split votes and for bad days. The prediction favours 150–450 ms.',
  );
  expect(withBadDay(1600)).not.toContain('bad days');
});

it.each([
  [500, 480, 520, false],
  [500, 470, 520, true],
  [500, 480, 530, true],
  [500, 480, null, true],
  [null, null, null, false],
])('a p99 of %s ms within %s and %s is uncertain: %s', (p99, low, high, expected) => {
  expect(isP99Uncertain({ downtimeMs: { p99 }, downtimeIntervals: { p99: { low, high } } })).toBe(expected);
});

describe('with a downtime goal of 1000 ms', () => {
  const at = (minMs, maxMs, p99, more = {}) => range(minMs, maxMs, 0.004, p99, { goalMs: 1000, ...more });
  const busy = (idleMs, p99Ms) => ({ predictedP99Ms: idleMs, forGoal: { p99Ms, writesPerSecond: 500 } });
  const slow = at(1000, 2000, 1890, busy(1890, 1930));
  const lowered = at(500, 1000, 950, busy(945, 966));
  const onBadDay = { risk: 'unstable', hardship: { kind: 'bad-day' } };

  it.each([
    ['the range that meets it', [slow, lowered], ['500-1000']],
    ['the higher minimum of two that meet it', [lowered, at(150, 300, 300, busy(300, 310))], ['500-1000']],
    ['not one that misses it only under load', [at(520, 1040, 960, busy(960, 1200)), lowered], ['500-1000']],
    ['a fragile range if no other meets it', [slow, at(700, 900, 900, busy(900, 920))], ['700-900']],
    ['not a fragile range otherwise', [lowered, at(700, 900, 900, busy(900, 920))], ['500-1000']],
    ['one that gives up a bad day if no other meets it', [slow, at(400, 800, 780, onBadDay)], ['400-800']],
    ['not such a range otherwise', [lowered, at(400, 800, 780, onBadDay)], ['500-1000']],
    [
      'never one that is unstable on a usual day',
      [slow, at(400, 800, 780, { risk: 'unstable' })],
      ['1000-2000'],
    ],
  ])('the best is %s', (_, ranges, best) => {
    expect(bestOf(ranges)).toEqual(best);
  });

  it.each([
    ['a p99 above it by chance', at(500, 1000, 1020, busy(945, 966)), []],
    ['a p99 above it beyond chance', at(500, 1000, 1100, busy(945, 966)), ['p99DowntimeMs']],
    ['a predicted miss that the trials refute', at(500, 1000, 800, busy(1050, 1070)), []],
    ['a predicted miss that they do not', at(500, 1000, 990, busy(1050, 1070)), ['p99DowntimeMs']],
  ])('%s decides whether it is missed', (_, one, missed) => {
    expect(one.missed).toEqual(missed);
  });

  it('the verdict says how the best range stands against it', () => {
    const whyOf = (ranges) => {
      return verdictInWords(reachVerdict(ranges, { currentId: slow.id })).why;
    };
    expect(whyOf([slow, lowered])).toMatch(
      /^It meets your goal of 1000 ms, with a p99 of 950 ms\. 1000–2000 ms misses it, with a p99 of 1890 ms\./,
    );
    expect(whyOf([slow, at(600, 1200, 1150, busy(1150, 1170))])).toMatch(
      /^It misses your goal of 1000 ms, with a p99 of 1150 ms\./,
    );
    const open = at(500, 1000, 1020, busy(945, 966));
    expect(whyOf([slow, open])).toMatch(
      /^It is predicted to meet your goal of 1000 ms, but measured a p99 of 1020 ms/,
    );
    expect([slow, open, lowered].map(meetsGoals)).toEqual([false, undefined, true]);
    expect(whyOf([slow, at(700, 900, 900)])).toContain('But it is fragile');
  });

  it('a loser is not blamed for a goal that the best range misses too', () => {
    const goals = { ...USUAL_GOALS, p99DowntimeMs: 1000, heartbeatsPerSecond: 10 };
    const ranges = [slow, lowered].map((one) => judgedByGoals(one, wilson(0, 1), 5, goals));
    const { why } = verdictInWords(reachVerdict(ranges, { currentId: slow.id }));
    expect(why).toContain('1000–2000 ms misses it, with a p99 of 1890 ms.');
  });
});

it('a range that sends more heartbeats than the goal allows misses it', () => {
  const missedAt = (heartbeatsPerSecond) =>
    judgedByGoals(wider, wilson(0, 1), 5, { ...USUAL_GOALS, heartbeatsPerSecond }).missed;
  expect([missedAt(50), missedAt(54)]).toEqual([['heartbeatsPerSecond'], []]);
});
