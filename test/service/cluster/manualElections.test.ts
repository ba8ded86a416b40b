import { expect, it } from 'vitest';
import { ManualElections } from '../../../src/service/cluster/manualElections';
import type { ClusterSnapshot, NodeSnapshot } from '../../../src/shared/cluster/clusterSnapshot';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { FakeCluster } from '../fakeCluster';

/** A has crashed, and B cannot reach E. */
const CLUSTER: ClusterSnapshot = {
  ...new FakeCluster(FIRST_SETTINGS, undefined).snapshot(),
  nodes: [1, 2, 3, 4, 5].map((id) => ({ id, process: id === 1 ? 'crashed' : 'running' }) as NodeSnapshot),
  links: [{ from: 2, to: 5, cut: true, conditions: null }],
};

/** A crashes at 1000 ms; B wins at 1200; C and D hear it at 1215 and 1230, and C reports that before B does. */
function failover(atCrash: ClusterSnapshot | null, votes = 0): ManualElections['list'] {
  let cluster = atCrash;
  const elections = new ManualElections(() => cluster);
  const event = { sequence: 1, node: null, text: '', marker: null };
  const heard = (node: number, atMs: number, term = 2) => {
    elections.fact({ node, atMs, fact: { type: 'leaderRecognised', leader: term, term } });
  };
  heard(4, 10, 1);
  elections.event({ ...event, kind: 'fault', atMs: 1000 });
  cluster = CLUSTER;
  for (let term = 0; term < votes; term++)
    elections.fact({ node: 5, atMs: 1100, fact: { type: 'roleChanged', role: 'candidate', term } });
  heard(3, 1215);
  elections.event({
    ...event,
    kind: 'election',
    atMs: 1200,
    failover: { cause: 'crash', faultMs: 1000, leader: 2, term: 2 },
  });
  heard(4, 1230);
  heard(5, 5000);
  return elections.list;
}

it('downtime ends when the last reachable follower has heard the new leader, as in a trial', () => {
  expect(failover(CLUSTER)).toMatchObject([{ cause: 'crash', downtimeMs: 230, reachable: 3, leader: 2 }]);
});

it('a crash by a measurement, or in slow motion, is left out even if that ends before the election', () => {
  expect(failover(null)).toEqual([]);
  expect(failover({ ...CLUSTER, slowdown: 10 })).toEqual([]);
});

it('the split votes are unknown, not too few, if some votes were dropped', () => {
  expect(failover(CLUSTER, 40_000)).toMatchObject([{ splitTerms: null }]);
});
