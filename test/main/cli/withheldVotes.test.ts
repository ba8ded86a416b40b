// @module-tag slow
import { describe, expect, it } from 'vitest';
import { wilson } from '../../../src/shared/basics/proportion';
import { withheldVotes } from '../../../src/shared/cluster/withheldVotes';
import { clusterIn, raftLab } from './raftLab';
import { useSmallSamples } from '../../tools/advisor/smallSamples';
import { folderForTest } from '../../folders';

const DEFEATED = '--latency 5 --election-timeout 300-600 --node-timeout A=150-250 --pre-vote --check-quorum';
const simulated = async (flags) => JSON.parse((await raftLab(`predict ${flags} --json`)).out).simulated;

describe('votes are withheld', () => {
  it.each([
    [DEFEATED, [], { voters: [2, 3, 4, 5], untilMs: 300, candidates: [1] }],
    ['--nodes 3 --node-timeout C=2000-4000 --check-quorum', [], { voters: [3], untilMs: 2000 }],
    ['--nodes 3 --node-timeout C=2000-4000 --lease-reads', [], { voters: [3] }],
    ['--nodes 5 --node-timeout E=2000-4000 --check-quorum', [1], { voters: [5] }],
    ['--nodes 5 --node-timeout D+E=2000-4000 --check-quorum', [], { voters: [4, 5] }],
  ])('at %s with nodes %j down', (flags, down, expected) => {
    expect(withheldVotes(clusterIn(flags), down)).toMatchObject(expected);
  });

  it.each([
    '--nodes 3 --node-timeout C=2000-4000 --pre-vote',
    '--nodes 5 --node-timeout E=2000-4000 --check-quorum',
    '--nodes 3 --node-timeout C=150-4000 --check-quorum',
    '--latency 5 --election-timeout 150-700 --node-timeout A=160-170 --check-quorum',
    '--latency 15 --election-timeout 160-460 --node-timeout A=150-155 --check-quorum',
  ])('by nobody at %s', (flags) => {
    expect(withheldVotes(clusterIn(flags))).toBeNull();
  });
});

it('predict names the withheld votes first, and then flags that let the preferred node win', async () => {
  const { out } = await raftLab(`predict ${DEFEATED} --trials 2000`);
  expect(out.trim()).toMatch(/^With CheckQuorum, B, C, D and E ignore every candidate/);
  const [, remedy] = /With (--election-timeout .*?), A is predicted/.exec(out.replaceAll(/\s+/g, ' '));
  const { wins } = await simulated(`--latency 5 --pre-vote --check-quorum ${remedy} --trials 2000`);
  expect(wins.A.value).toBeGreaterThan(0.97);
});

it.each([
  `measure --engine simulation --trials 20 ${DEFEATED}`,
  `sweep --engine simulation --trials 20 ${DEFEATED} --vary loss=0,0.01`,
  `predict --json --trials 100 ${DEFEATED}`,
])('%s warns too', async (line) => {
  useSmallSamples();
  const folder = folderForTest();
  const { out, err } = await raftLab(line, ...(line.startsWith('predict') ? [] : ['--out', folder]));
  expect(`${err}${out}`.replaceAll(/\s+/g, ' ')).toMatch(
    /With CheckQuorum, .* Give every node the same minimum/,
  );
});

describe('a timeout per member', () => {
  it.each(['C=10000', 'C=10s', 'C=10000-20000', 'C=10000-19900'])(
    '%s delays etcd by ten seconds',
    async (own) => {
      const { downtimeMs } = await simulated(
        `--system etcd --pre-vote --node-timeout ${own} --leader A --trials 2000`,
      );
      expect(downtimeMs.min).toBeGreaterThan(9800);
      expect(downtimeMs.p50 / 10_600).toBeCloseTo(1, 1);
    },
  );

  it('lets a member of etcd with twice the timeout win as often as on real etcd', async () => {
    const { downtimeMs, wins } = await simulated('--system etcd --pre-vote --node-timeout C=2100 --leader A');
    // Real members had a median of 2575 ms, and C won 39 of 81 elections.
    expect(downtimeMs.p50 / 2575).toBeCloseTo(1, 1);
    expect(wins.C.value).toBeGreaterThan(wilson(39, 81).low);
    expect(wins.C.value).toBeLessThan(wilson(39, 81).high);
  });

  it.each(['k3s', 'tikv', 'consul', 'vault', 'nomad', 'kafka'])(
    'delays the failover of %s',
    async (system) => {
      const minMs = { tikv: 40_000, k3s: 20_000 }[system] ?? 10_000;
      const { downtimeMs } = await simulated(
        `--system ${system} --node-timeout C=${minMs} --leader A --trials 500`,
      );
      expect(downtimeMs.min).toBeGreaterThan(0.8 * minMs);
    },
  );

  it('leaves the leader only the pause of the shortest timeout', async () => {
    const { out } = await raftLab('predict --system etcd --node-timeout C=500 --trials 0');
    expect(out).toMatch(/survives a pause of up to 300 ms/);
  });

  it.each([
    ['ovsdb --node-timeout C=10000', '--check-quorum --node-timeout C=10000-20000'],
    ['nats --node-timeout C=20000-30000', '--node-timeout C=20000-30000'],
    [
      'etcd --pre-vote --node-timeout C=10000 --timer-noise 1',
      '--pre-vote --check-quorum --node-timeout C=10000-',
    ],
  ])('is refused for %s with a command that runs', async (flags, kept) => {
    const { code, err } = await raftLab(`predict --system ${flags} --latency 3 --trials 200`);
    const [, line] = /: raft-lab (predict .*)/.exec(err.replaceAll(/\s+/g, ' ').trim());
    expect([code, line]).toEqual([2, expect.stringContaining(kept)]);
    expect(await raftLab(line)).toMatchObject({
      code: 0,
      out: expect.stringMatching(/3 nodes .*latency 3 ms/),
    });
  });
});

it('predict says that the cluster’s range has no effect if every node has its own', async () => {
  const { err } = await raftLab(
    'predict --nodes 3 --election-timeout 150-900 --node-timeout A+B+C=400-800 --trials 0',
  );
  expect(err).toMatch(/--election-timeout has no effect/);
});

it('advise gives no commit latency for a site whose leader CheckQuorum deposes', async () => {
  // Only a downtime goal keeps the minimum below the round trip to Singapore.
  const { out } = await raftLab(
    'advise --places frankfurt+frankfurt+amsterdam+amsterdam+singapore --pre-vote --check-quorum --goal-p99 650',
  );
  expect(out).toMatch(/singapore \(E\) +no leader lasts/);
  expect(out).toMatch(/frankfurt \(A, B\) +kept .* no leader lasts/);
});
