// @module-tag slow
import { describe, expect, it } from 'vitest';
import { seededRandom } from '../../../src/node/random';
import { stuckLeaderInWords, stuckLeaderOf } from '../../../src/renderer/state/cluster/stuckLeader';
import { serverIds } from '../../../src/shared/basics/ids';
import { FAILURE_NAMES, type FailureName } from '../../../src/shared/cluster/failures';
import { FIRST_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { seeds } from '../../seeds';
import { FakeCluster } from '../fakeCluster';

const DESIGNS = {
  neither: { preVote: false, checkQuorum: false },
  CheckQuorum: { preVote: false, checkQuorum: true },
  PreVote: { preVote: true, checkQuorum: false },
  both: { preVote: true, checkQuorum: true },
};

function ledCluster(settings: Partial<ClusterSettings>, seed = 1): FakeCluster {
  const cluster = new FakeCluster({ ...FIRST_SETTINGS, clientLoadPerSecond: 20, ...settings }, seed, 0);
  while (!cluster.stable) cluster.advanceTo(cluster.nowMs + 500);
  return cluster;
}

function commitsWithin(cluster: FakeCluster, ms: number): boolean {
  const highest = () => Math.max(...cluster.snapshot().nodes.map(({ commitIndex }) => commitIndex));
  const before = highest();
  cluster.advanceTo(cluster.nowMs + ms);
  return highest() > before;
}

function after(name: FailureName, settings: Partial<ClusterSettings>): FakeCluster {
  const cluster = ledCluster(settings);
  cluster.playFailure(name);
  cluster.advanceTo(cluster.nowMs + 1500);
  return cluster;
}

it.each([
  ['neither', ['leader-deaf']],
  ['CheckQuorum', []],
  ['PreVote', ['leader-deaf', 'one-hub']],
  ['both', []],
] as const)('with %s, the named failures that leave a stuck leader are %j', (design, stuck) => {
  const isStuck = (name: FailureName) => stuckLeaderOf(after(name, DESIGNS[design]).snapshot()) !== null;
  expect(FAILURE_NAMES.filter(isStuck)).toEqual(stuck);
});

describe('the words for a deaf leader', () => {
  it('name CheckQuorum as the cure', () => {
    const cluster = after('leader-deaf', { nodes: 3 }).snapshot();
    expect(stuckLeaderInWords(stuckLeaderOf(cluster)!)).toMatch(
      /^Nothing commits: leader [A-C] has lost its majority, but its heartbeats hold off an election\. CheckQuorum would end this\.$/,
    );
  });

  it('name no cure for another system, whose leader steps down by itself', () => {
    const cluster = { ...after('leader-deaf', {}).snapshot(), system: 'nats' } as const;
    expect(stuckLeaderInWords(stuckLeaderOf(cluster)!)).toMatch(/has yet to step down\.$/);
  });

  it('name no cure if CheckQuorum is on already', () => {
    const cluster = ledCluster(DESIGNS.CheckQuorum);
    cluster.playFailure('leader-deaf');
    expect(stuckLeaderInWords(stuckLeaderOf(cluster.snapshot())!)).toMatch(/has yet to step down\.$/);
  });

  it('are left out if the others have no majority either', () => {
    expect(stuckLeaderOf(after('leader-deaf', { nodes: 2 }).snapshot())).toBeNull();
  });
});

it('under random cuts, a leader that is called stuck commits nothing, and CheckQuorum helps exactly where it is named', () => {
  const seen = { cured: 0, incurable: 0 };
  for (const seed of seeds(150)) {
    const random = seededRandom(seed);
    const nodes = 4 + (seed % 2);
    const cluster = ledCluster({ nodes, preVote: random() < 0.7 }, seed);
    const leader = cluster.leader!.id;
    for (const from of serverIds(nodes))
      for (const to of serverIds(nodes))
        if (from !== to && random() < (to === leader ? 0.8 : 0.15))
          cluster.act({ type: 'cut', from, to, both: false });
    cluster.advanceTo(cluster.nowMs + 2000);
    const stuck = stuckLeaderOf(cluster.snapshot());
    if (stuck === null) continue;
    const commits = commitsWithin(cluster, 3000);
    cluster.retune({ checkQuorum: true });
    const isCured = commitsWithin(cluster, 8000);
    expect({ seed, commits, isCured }).toEqual({
      seed,
      commits: false,
      isCured: stuck.state === 'holdsOffElection',
    });
    seen[isCured ? 'cured' : 'incurable'] += 1;
  }
  expect(seen.cured).toBeGreaterThan(10);
  expect(seen.incurable).toBeGreaterThan(0);
});
