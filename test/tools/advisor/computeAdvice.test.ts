// @module-tag slow
import { describe, expect, it, onTestFinished } from 'vitest';
import { setAudience } from '../../../src/shared/basics/audience';
import { computeAdvice } from '../../../src/tools/advisor/computeAdvice';
import { recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { meets } from '../../../src/shared/predict/advice';
import type { AdviceEnvironment, AdviceGoal } from '../../../src/shared/predict/adviceRequest';
import { describeAdvised } from '../../../src/shared/predict/adviceEnvironment';
import { useSmallSamples } from './smallSamples';

const ZONES: AdviceEnvironment = {
  nodes: 5,
  latency: { kind: 'lognormal', medianMs: 0.75, sigma: 0.5 },
  persist: { kind: 'lognormal', medianMs: 2, sigma: 0.6 },
  loss: 0.001,
  stalls: { perDay: 24, duration: { kind: 'exponential', meanMs: 15 } },
  preVote: true,
  checkQuorum: true,
};
const GOAL: AdviceGoal = {
  p99DowntimeMs: 500,
  spuriousPerDay: 1,
  splitVotes: 0.02,
  heartbeatsPerSecond: null,
};
const advice = (goal: Partial<AdviceGoal> = {}, environment: Partial<AdviceEnvironment> = {}) =>
  computeAdvice({
    goal: { ...GOAL, ...goal },
    statedGoals: ['p99DowntimeMs', 'splitVotes'],
    environment: { ...ZONES, ...environment },
    seed: 1,
  });

describe('the advice', () => {
  const given = advice();

  it('is a setting that meets every goal', () => {
    const { recommended, request, verified, timing } = given;
    expect(recommended.feasible).toBe(true);
    for (const name of ['p99DowntimeMs', 'splitVotes', 'spuriousPerDay'] as const) {
      expect(meets(request.goal, name, recommended.outlook)).toBe(true);
    }
    expect(verified.elections).toBe(20_000);
    expect(verified.verdicts.p99DowntimeMs).toBe('holds');
    expect(verified.verdicts.splitVotes).not.toBe('fails');
    expect(timing).toMatchObject({
      electionTimeoutMinMs: recommended.minMs,
      preVote: true,
      checkQuorum: true,
    });
  });

  it('has one figure for each metric, with its confidence interval', () => {
    const { recommended, verified } = given;
    expect(recommended.outlook).toMatchObject({
      p50DowntimeMs: verified.p50DowntimeMs,
      forGoal: { p99Ms: verified.p99DowntimeMs.value },
      splitVotes: verified.splitVotes.value,
    });
    expect(verified.p99DowntimeMs.low).toBeLessThan(verified.p99DowntimeMs.high!);
  });

  it('is the range of the rule, whatever the seed', () => {
    const { recommended } = recommendRange({ ...given.request, cluster: describeAdvised(given.request) });
    expect(given.recommended).toEqual(recommended);
    const other = computeAdvice({ ...given.request, seed: 15 });
    expect([other.timing, other.recommended.feasible]).toEqual([given.timing, true]);
    expect(other.verified).not.toEqual(given.verified);
  });

  it('ignores slack in the downtime goal, and shows the result of a stricter goal', () => {
    const pointAt = (goal) =>
      given.alternatives.find(({ instead }) => instead === `p99 downtime up to ${goal}`)!.point;
    expect(given.recommended).toMatchObject(pointAt('1000 ms')!);
    expect(pointAt('250 ms')!.outlook.p99DowntimeMs).toBeLessThan(250);
  });
});

describe('goals that no setting meets', () => {
  it('are answered with the nearest trade-off and the conflicting goals', () => {
    useSmallSamples();
    const { recommended, warnings, why } = advice({ p99DowntimeMs: 40, splitVotes: 0.001 });
    expect(recommended.feasible).toBe(false);
    expect(warnings[0]).toMatch(
      /^No setting meets all goals here\. The nearest misses .*p99 downtime up to 40 ms/,
    );
    expect(why.at(-1)).toMatch(/It is enough to allow|Relaxing a single goal is not enough/);
  });

  it('name the heartbeat limit if that is the obstacle', () => {
    const { recommended, why } = advice({ heartbeatsPerSecond: 20 });
    expect(recommended.feasible).toBe(false);
    expect(why.at(-1)).toMatch(/^It is enough to allow .*up to 40 heartbeats per second in total\.$/);
  });
});

it('the warning on an episode of slow pings names a field that the window has', () => {
  useSmallSamples();
  setAudience('window');
  onTestFinished(() => {
    setAudience('terminal');
  });
  const episode = {
    pings: 3,
    lost: 0,
    slowestMs: 5000,
    intervalMs: 1000,
    isIntervalAssumed: true,
    pauseMs: 5000,
  };
  const { warnings } = computeAdvice({
    goal: GOAL,
    environment: ZONES,
    evidence: { sources: {}, episode },
    seed: 1,
  });
  expect(warnings.join(' ')).toContain('5000 ms as Stall duration');
});
