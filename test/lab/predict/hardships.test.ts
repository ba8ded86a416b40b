// @module-tag slow
import { describe, expect, it } from 'vitest';
import { preferLeaders } from '../../../src/lab/predict/preferLeaders';
import { recommendRange } from '../../../src/lab/predict/recommendRange';
import { stabilityIn, stabilityOf } from '../../../src/lab/predict/stability';
import { settingsOf } from '../../../src/shared/experiment/liveSettings';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { experimentIn, raftLab } from '../../main/cli/raftLab';

const GUARDED = '--pre-vote --check-quorum';
const SITES = '--places us-east+london+singapore --nodes 5';
const REGIONS = `${SITES} --latency 0.3 ${GUARDED}`;
const SMALL = { elections: 1000, seed: 1 };

const clusterOf = (flags) => settingsOf(experimentIn(flags));
function recommendation(flags, p99DowntimeMs?) {
  const question = clusterQuestion(clusterOf(flags), null);
  const goals = p99DowntimeMs && {
    goal: { ...question.goal, p99DowntimeMs },
    statedGoals: ['p99DowntimeMs'],
  };
  return recommendRange({ ...question, ...goals }, SMALL);
}

describe('three regions', () => {
  it('get a minimum that holds without London, with the reason and the cost in one sentence', () => {
    const { current, recommended, trade, warnings, why } = recommendation(REGIONS);
    expect(current.feasible).toBe(false);
    expect(recommended).toMatchObject({ minMs: 300, heartbeatMs: 75, feasible: true });
    expect(trade).toMatch(
      /^300–\d+ ms: keeps a stable leader even without london, for a median \d+ ms( and a p99 \d+ ms)? longer than at 150–300 ms\.$/,
    );
    expect(why[0]).toMatch(/because without london, and with ±20% of jitter, a majority can take 262 ms/);
    expect(warnings).toEqual([]);
  });

  it('do not keep a range that is faster on a usual day but fails without London', () => {
    expect(recommendation(`${REGIONS} --election-timeout 150-600`).recommended.minMs).toBe(300);
  });

  it('keep the recommended range once it is applied', () => {
    expect(recommendation(`${REGIONS} --election-timeout 300-1000 --heartbeat 75`).trade).toMatch(/^Keep /);
  });

  it('get no shorter minimum for having a little jitter instead of none', () => {
    expect(stabilityIn(experimentIn(`${REGIONS} --jitter 1 --election-timeout 250-900`)).risk).toBe(
      'unstable',
    );
  });

  it('give up a lost site only for a downtime goal that is then met, and say so first', () => {
    const { recommended, warnings } = recommendation(REGIONS, 1400);
    expect(recommended.minMs).toBeLessThan(300);
    expect(recommended.feasible).toBe(true);
    expect(warnings[0]).toMatch(
      /^For your downtime goal, \S+ ms gives up a stable leader without london\. Without that goal, use 300–/,
    );
    expect(recommendation(REGIONS, 300).recommended).toMatchObject({ minMs: 300, feasible: false });
  });

  it('get ranges for a preferred leader that hold too', () => {
    expect(stabilityOf(preferLeaders(clusterOf(REGIONS), [1])).risk).toBeNull();
  });
});

describe('the stability of a range', () => {
  it.each([
    ['a lost site', REGIONS, { hardship: { site: 'london' }, remedy: { minMs: 300, heartbeatMs: 75 } }],
    ['a bad day', `--latency 40 ${GUARDED}`, { hardship: { kind: 'bad-day' }, remedy: { minMs: 200 } }],
    ['lost heartbeats', '--latency 1 --loss 0.01', { remedy: { minMs: 150, heartbeatMs: 30 } }],
    [
      'a lost site of etcd',
      `--system etcd ${SITES} --election-timeout 200 --heartbeat 20`,
      { hardship: { site: 'london' } },
    ],
  ])('names %s, and a remedy for the built-in nodes', (_, flags, expected) => {
    expect(stabilityIn(experimentIn(flags))).toMatchObject({ risk: 'unstable', ...expected });
  });

  it.each([
    ['the default cluster', `--latency 15 ${GUARDED}`],
    ['a LAN', `--nodes 3 --latency 0.3 ${GUARDED}`],
    ['a site whose loss takes the majority', `--places us-east+us-east+us-east+london+london ${GUARDED}`],
    [
      'a distant site that no single loss makes necessary',
      `--places london+paris+amsterdam+frankfurt+sydney ${GUARDED}`,
    ],
    [
      'a lost site together with a bad day',
      `--places us-east+london+singapore --election-timeout 300-1800 --heartbeat 75 ${GUARDED}`,
    ],
  ])('is not spoilt by %s', (_, flags) => {
    expect(stabilityIn(experimentIn(flags)).risk).toBeNull();
  });
});

it('a sweep recommends no range that fails without a site, and says what to try', async () => {
  const sweep = `sweep --engine simulation ${REGIONS} --trials 150 --heartbeat 75 --vary election-timeout`;
  expect((await raftLab(`${sweep}=150-600,200-700`)).out).toContain(
    'every range is predicted not to keep a stable leader without london. Try a minimum of 300 ms with a heartbeat of 75 ms.',
  );
  const { recommended } = JSON.parse((await raftLab(`${sweep}=150-600,300-900 --json`)).out);
  expect(recommended).toMatchObject([{ minMs: 300, isStable: true }]);
});

describe('another system', () => {
  const advice = async (flags) =>
    (
      await raftLab(
        `advise --for etcd ${SITES} --present election-timeout=200,heartbeat-interval=20 ${flags}`,
      )
    ).out;

  it('is told to raise timeouts that fail without a site, although it has no elections today', async () => {
    expect(await advice('--elections-per-day 0')).toMatch(
      /Raise the timeouts, to keep a stable leader even without london/,
    );
  });

  it('is not told to fix the network if a goal cannot be met', async () => {
    expect(await advice('--goal-p99 700')).toMatch(
      /relax a goal, and raise the timeouts to keep a stable leader/,
    );
  });

  it('is told first what a downtime goal gives up', async () => {
    expect(await advice('--goal-p99 1620')).toMatch(
      /^\s*For your downtime goal, this advice gives up a stable leader without london/,
    );
  });
});
