// @module-tag slow
import { describe, expect, it } from 'vitest';
import { choose } from '../../../src/tools/advisor/chooseSetting';
import { SettingJudge } from '../../../src/tools/advisor/settingJudge';
import { recommend } from '../../../src/tools/advisor/recommend';
import { verify } from '../../../src/tools/advisor/verify';
import { MAX_TIMEOUT_MS } from '../../../src/shared/cluster/settings';
import type { AdviceGoal, AdviceRequest } from '../../../src/shared/predict/advice';

const BUDGET = { elections: 3000, budgetMs: Infinity };
/** So few crashes that luck decides. */
const FEW = 20;

function requestFor(goal: Pick<AdviceGoal, 'p99DowntimeMs' | 'splitVotes'>): AdviceRequest {
  return {
    goal: { ...goal, spuriousPerDay: 1, heartbeatsPerSecond: null },
    environment: {
      nodes: 5,
      latency: { kind: 'lognormal', medianMs: 5, sigma: 0.5 },
      persist: { kind: 'lognormal', medianMs: 3, sigma: 0.7 },
      loss: 0,
      stalls: { perDay: 0, duration: { kind: 'fixed', ms: 0 } },
      preVote: true,
      checkQuorum: true,
    },
    seed: 3,
  };
}

/** What the fewest crashes alone would choose, and what its check says. */
function firstChoice(request: AdviceRequest) {
  const judge = SettingJudge.of(request, FEW);
  const point = choose(judge.map(), judge);
  return { point, verdicts: verify(request, point, BUDGET, request.seed + 1).verified.verdicts };
}

describe('a setting whose check fails', () => {
  it('is not recommended: another is, whose check does not', () => {
    const request = requestFor({ p99DowntimeMs: 450, splitVotes: 0.2 });
    const { point, verdicts } = firstChoice(request);
    expect(point.feasible).toBe(true);
    expect(verdicts.p99DowntimeMs).toBe('fails');
    const { recommended, verified } = recommend(request, FEW, BUDGET);
    expect(recommended.feasible).toBe(true);
    expect(verified.verdicts).toEqual({ p99DowntimeMs: 'holds', splitVotes: 'holds' });
  });

  it('is shown as the nearest there is where no other holds either, with what was found', () => {
    const request = requestFor({ p99DowntimeMs: 300, splitVotes: 0.2 });
    expect(firstChoice(request).point.feasible).toBe(true);
    const { recommended, verified } = recommend(request, FEW, BUDGET);
    expect(recommended.feasible).toBe(false);
    expect(verified.verdicts.p99DowntimeMs).toBe('fails');
    expect(recommended.outlook.p99DowntimeMs).toBeGreaterThan(300);
  });
});

it('a setting that misses the goals on paper alone is recommended once its check shows that it meets them', () => {
  const request = requestFor({ p99DowntimeMs: 600, splitVotes: 0.05 });
  const { point, verdicts } = firstChoice(request);
  expect(point.feasible).toBe(false);
  expect(verdicts).toEqual({ p99DowntimeMs: 'holds', splitVotes: 'holds' });
  expect(recommend(request, FEW, BUDGET).recommended.feasible).toBe(true);
});

it.each([
  [5, 1],
  [55_000, 1],
  [120_000, 1],
  [120_000, 20_000],
])('goals at the ends of what may be asked have an answer: p99 %i ms, %i ms one way', (p99DowntimeMs, ms) => {
  const request = requestFor({ p99DowntimeMs, splitVotes: 0.01 });
  const environment = { ...request.environment, latency: { kind: 'fixed', ms } as const };
  const { recommended } = recommend({ ...request, environment }, FEW, { elections: 50, budgetMs: Infinity });
  expect(recommended.maxMs).toBeLessThanOrEqual(MAX_TIMEOUT_MS);
});
