// @module-tag slow
import { describe, expect, it } from 'vitest';
import { preferLeaders } from '../../../src/lab/predict/choice/preferLeaders';
import { chooseRange, recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { stabilityIn, stabilityOf } from '../../../src/lab/predict/choice/stability';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeExperiment } from '../../../src/shared/predict/description';
import { folderForTest } from '../../folders';
import { experimentIn, raftLab } from '../../main/cli/raftLab';
import { useSmallSamples } from '../../tools/advisor/smallSamples';

const GUARDED = '--pre-vote --check-quorum';
const SITES = '--places us-east+london+singapore --nodes 5';
const REGIONS = `${SITES} --latency 0.3 ${GUARDED}`;
const SMALL = { elections: 1000, seed: 1 };

const clusterOf = (flags) => describeExperiment(experimentIn(flags));
function recommendation(flags, p99DowntimeMs?) {
  const question = clusterQuestion(clusterOf(flags));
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
      /^For your downtime goal, \S+ ms gives up a stable leader without london[^.]*\. Without that goal, use 300–/,
    );
    expect(recommendation(REGIONS, 300).recommended).toMatchObject({ minMs: 300, feasible: false });
  });

  it('get ranges for a preferred leader that hold too', () => {
    expect(stabilityOf(preferLeaders(clusterOf(REGIONS), [1])).risk).toBeNull();
  });
});

describe('one node down', () => {
  const LOSSY = `--loss 0.1% --transport udp --persist 1 ${GUARDED}`;
  const paceFor = (flags) => {
    const { minMs, heartbeatMs } = chooseRange(clusterQuestion(clusterOf(flags))).recommended;
    return [minMs, heartbeatMs];
  };

  it('is named as the reason, and gives a network the same advice with and without sites', () => {
    const { trade, recommended } = recommendation(`--nodes 3 --latency 1 ${LOSSY}`);
    expect(trade).toMatch(/heartbeat 30 ms: keeps a stable leader even with one node down/);
    expect(paceFor(`--places a+b+c@2 ${LOSSY}`)).toEqual([recommended.minMs, 30]);
  });

  it.each([['--persist lognormal:1:0.7'], ['--persist lognormal:0.1:1 --load 2000']])(
    'leaves a clean LAN with a good SSD alone: %s',
    (disk) => {
      expect(paceFor(`--nodes 3 --latency 0.3 ${disk} ${GUARDED}`)).toEqual([150, 75]);
    },
  );

  it.each([13, 100])('only shortens the heartbeat for 2 ms writes, at %i per second', (load) => {
    const flags = `--nodes 3 --latency 0.3 --persist lognormal:2:0.8 --load ${load} --no-blocking-writes`;
    expect(paceFor(`${flags} ${GUARDED}`)).toEqual([150, 50]);
  });

  it('does not count writes against leases, with which no leader steps down', () => {
    expect(
      paceFor('--nodes 3 --persist lognormal:12:0.8 --pre-vote --lease-reads --no-blocking-writes'),
    ).toEqual([150, 75]);
  });

  it.each([
    ['', '10 writes per second (assumed)'],
    ['--load 500', '500 writes per second,'],
  ])('comes with the rate of writes, given "%s"', async (load, words) => {
    expect((await raftLab(`predict --nodes 3 --trials 100 ${GUARDED} ${load}`)).out).toContain(words);
  });
});

describe('predict', () => {
  it('promises no leader without a site that the nodes still running cannot spare', async () => {
    const { out } = await raftLab(`predict ${REGIONS} --election-timeout 150-600 --down A --trials 100`);
    expect(out).toContain(
      'With A down, losing the site london loses the majority: 2 of 5 nodes would remain',
    );
    expect(out).not.toContain('even without london');
  });

  it.each([
    ['ranges per node', `${REGIONS} --election-timeout 150-600 --node-timeout A=150-300`],
    ['another system', `--system etcd ${SITES} --election-timeout 200 --heartbeat 20`],
  ])('warns of a lost site for %s, which get no recommendation', async (_, flags) => {
    expect((await raftLab(`predict ${flags} --trials 0`)).out).toMatch(
      /^\s*These timeouts are predicted not to keep a stable leader: without london/,
    );
  });
});

describe('the stability of a range', () => {
  it.each([
    ['a lost site', REGIONS, { hardship: { site: 'london' }, remedy: { minMs: 300, heartbeatMs: 75 } }],
    ['a bad day', `--latency 40 ${GUARDED}`, { hardship: { kind: 'bad-day' }, remedy: { minMs: 200 } }],
    [
      'lost heartbeats',
      '--latency 1 --loss 0.01 --transport udp',
      { remedy: { minMs: 150, heartbeatMs: 30 } },
    ],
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
  expect((await raftLab(`${sweep}=150-600,200-700 --out`, folderForTest())).out).toContain(
    'every range is predicted not to keep a stable leader without london. Try a minimum of 300 ms with a heartbeat of 75 ms.',
  );
  const { recommended } = JSON.parse(
    (await raftLab(`${sweep}=150-600,300-900 --json --out`, folderForTest())).out,
  );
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
      /Raise the timeouts to [^.]*, to keep a stable leader even without london/,
    );
  });

  it('is not told to fix the network if a goal cannot be met', async () => {
    useSmallSamples();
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

it('the advice for etcd holds under the packet loss while a node is down', async () => {
  const { out } = await raftLab('advise --for etcd --nodes 3 --latency 11 --loss 5%');
  expect(out).toMatch(/etcd: Raise the timeouts[^\n]*one node down/);
  expect(out).not.toContain('upper estimate');
});

describe('Consul with packet loss', () => {
  const advice = async (flags) => (await raftLab(`advise --for consul --places a+b+c@22 ${flags}`)).out;

  it.each([
    ['3%', 2],
    ['10%', 3],
  ])('of %s is sent to the smallest multiplier that it would be told to keep, %i', async (loss, smallest) => {
    const from = (multiplier) => advice(`--loss ${loss} --present raft_multiplier=${multiplier}`);
    expect(await from(1)).toContain(`Recommended  raft_multiplier ${smallest}`);
    expect(await from(smallest - 1)).toContain('Consul: Raise');
    expect(await from(smallest)).toContain('Consul: Keep');
  });

  it('is told beside the verdict what the loss may cause without a site', async () => {
    expect(await advice('--loss 1% --present raft_multiplier=1')).toMatch(
      /^\s*Without a, the packet loss of 1% may cause spurious elections: .+ per day with raft_multiplier 1\. That is an upper estimate.+ use raft_multiplier \d\.\nConsul: Keep/,
    );
  });

  it('is not told to lower its timeouts into that state', async () => {
    const goal = '--present raft_multiplier=5 --goal-p99 4000';
    expect(await advice(goal)).toContain('Consul: You can lower');
    expect(await advice(`${goal} --loss 1%`)).toMatch(
      /relax a goal[^]+ stable with these inputs, also without a, gives/,
    );
  });
});
