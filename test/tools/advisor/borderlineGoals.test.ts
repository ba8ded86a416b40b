// @module-tag slow
import { describe, expect, it } from 'vitest';
import { timeoutOf } from '../../../src/tools/advisor/candidates';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { SystemJudge } from '../../../src/tools/advisor/systemJudge';
import { systemFigures } from '../../../src/shared/predict/adviceFigures';
import { oneWay } from '../../../src/shared/predict/adviceInputs';
import { SYSTEMS, systemIdSchema, type SystemId } from '../../../src/shared/systems';
import { requestFor, type Given } from './requests';

const requestWith = (system: SystemId, goal: Given['goal']) =>
  requestFor(system, { latency: { delay: oneWay(130) }, goal });
const adviceFor = (system: SystemId, goal: Given['goal'], seed = 1) =>
  systemAdvice({ ...requestWith(system, goal), seed });
/** Returns the confidence intervals of a system's defaults, from as many crashes as a goal gets. */
const intervalsOf = (system: SystemId) => {
  const { installed } = SYSTEMS[system];
  return new SystemJudge(requestWith(system, { splitVotes: 1, p99DowntimeMs: 120_000 }), installed).judge(
    installed,
  ).verified;
};

it.each([
  ['etcd', { p99DowntimeMs: 4750 }, 'keep'],
  ['etcd', { p99DowntimeMs: 4000 }, 'lower'],
  ['etcd', { splitVotes: 0.1 }, 'raise'],
] as const)(
  'the advice for %s with %o is %s whatever the seed, which selects only the check',
  (system, goal, verdict) => {
    const all = [5, 2 ** 32 - 1].map((seed) => adviceFor(system, goal, seed));
    const answers = all.map(({ verdict, advised, why }) => ({ verdict, point: advised.point, why }));
    expect(answers).toEqual(all.map(() => ({ ...answers[0], verdict })));
    expect(new Set(all.map(({ check }) => check.p50DowntimeMs)).size).toBe(all.length);
    expect(all[0]!.assumptions.at(-1)).toMatch(/The seed \(5\) selects only 20.000 further crashes/);
  },
);

describe.each(systemIdSchema.options)('the defaults of %s', (system) => {
  it('are kept, and called unclear, if a limit is just below their p99 but within its interval', () => {
    const { value, low } = intervalsOf(system).p99DowntimeMs;
    const advice = adviceFor(system, { p99DowntimeMs: (low! + value!) / 2 }, 7);
    expect(advice).toMatchObject({ verdict: 'keep', change: [], advised: { point: { feasible: true } } });
    expect(advice.why.join(' ')).toMatch(/^It is unclear whether the defaults meet .* state a limit below/);
    expect(systemFigures(advice, advice.present)[1]!.goal!.verdict).toBe('unclear');
  });
});

it.each(['etcd', 'tikv', 'cockroachdb'] as const)(
  'the split votes of %s change a setting only from below their interval, to one that is clearly better',
  (system) => {
    const { low, value } = intervalsOf(system).splitVotes;
    expect(adviceFor(system, { splitVotes: (low + value!) / 2 }).verdict).toBe('keep');
    const { advised } = adviceFor(system, { splitVotes: 0.99 * low });
    expect(advised.verified.splitVotes.high).toBeLessThanOrEqual(0.99 * low);
  },
);

it.each(['etcd', 'consul', 'kafka', 'redpanda'] as const)(
  'a limit below the p99 interval of %s gets a timeout whose whole interval meets it',
  (system) => {
    const p99DowntimeMs = intervalsOf(system).p99DowntimeMs.low! - 1;
    const { advised, present } = adviceFor(system, { p99DowntimeMs });
    expect(timeoutOf(advised.setting)).toBeLessThan(timeoutOf(present.setting));
    expect(advised.verified.p99DowntimeMs.high).toBeLessThanOrEqual(p99DowntimeMs);
  },
);

it('a setting that may meet the goal is recommended with that doubt if none clearly does', () => {
  const shortest = systemAdvice(
    requestFor('consul', { present: 'raft_multiplier = 1', goal: { splitVotes: 1 } }),
  );
  const goal = { p99DowntimeMs: shortest.present.point.outlook.p99DowntimeMs! };
  const { verdict, advised, why } = systemAdvice(requestFor('consul', { goal }));
  expect([verdict, timeoutOf(advised.setting)]).toEqual(['lower', 1000]);
  expect(why.at(-1)).toMatch(/^It is unclear whether the recommended settings meet/);
});

it('a timeout is not changed for a chance difference in a figure that it does not affect', () => {
  // OVSDB's range is always one second wide, so its split votes do not fall with the timeout.
  const splitVotes = 0.999 * intervalsOf('ovsdb').splitVotes.low;
  expect(adviceFor('ovsdb', { splitVotes, p99DowntimeMs: 7000 })).toMatchObject({
    verdict: 'relax-goals',
    change: [],
  });
});
