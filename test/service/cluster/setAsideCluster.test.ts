import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Cluster } from '../../../src/lab/cluster/cluster';
import { hasOwnCut } from '../../../src/lab/cluster/linkFaults';
import { performForUser, ruledCluster } from '../../../src/lab/faults/actions';
import { performFailureStep } from '../../../src/lab/faults/failureActions';
import { firstFreeId, whyImpossible } from '../../../src/lab/faults/rules';
import { seededRandom, type Random } from '../../../src/node/random';
import { ClusterHost } from '../../../src/service/cluster/clusterHost';
import { ManualElections } from '../../../src/service/cluster/manualElections';
import { Windows } from '../../../src/service/windows/windows';
import type { NodeId } from '../../../src/shared/basics/ids';
import type { Action } from '../../../src/shared/cluster/action';
import { settingsById } from '../../../src/shared/cluster/clusterSnapshot';
import { FAILURE_NAMES } from '../../../src/shared/cluster/failures';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { playableFailure } from '../../../src/shared/contract/playedFailures';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { FakeNodes, passing } from '../../lab/fakeNodes';
import { seeds } from '../../seeds';

const SETTINGS = { ...DEFAULT_SETTINGS, durability: 'memory', places: parsePlaces('a+b+b+c+c@4') } as const;

let nodes: FakeNodes;
let live: ClusterHost<Cluster>;
let alerts: string[];

async function startCluster(settings, roster?) {
  nodes = new FakeNodes();
  const cluster = await Cluster.start({ settings, roster, spawner: nodes, dataFolder: 'unused', seed: 1 });
  return { cluster, end: () => cluster.stop() };
}

beforeEach(async () => {
  vi.useFakeTimers();
  const windows = new Windows(vi.fn());
  alerts = [];
  vi.spyOn(windows, 'alert').mockImplementation((text) => void alerts.push(text));
  live = new ClusterHost<Cluster>(
    {
      prepareCluster: (settings, roster) => Promise.resolve(() => startCluster(settings, roster)),
      act: performForUser,
      performFailureStep,
    },
    windows,
    new ManualElections(() => null),
  );
  await passing(live.launch(SETTINGS));
  await vi.advanceTimersByTimeAsync(300);
});

afterEach(async () => {
  await passing(live.end());
  vi.useRealTimers();
});

const openLesson = () => live.launchForScenario(() => startCluster({ ...SETTINGS, places: null, nodes: 3 }));

async function throughLesson(): Promise<void> {
  await passing(openLesson());
  await passing(live.endScenario());
}

async function throughSweep(): Promise<void> {
  const giveBack = await passing(live.makeRoom('the nodes of the sweep'));
  await passing(giveBack());
}

/** Performs an action. The scripted nodes know no membership, so their leader is made to report a change. */
async function act(action: Action, joinsAs: 'voters' | 'learners' = 'voters'): Promise<void> {
  const { voters } = live.require().membership;
  const done = live.act(action);
  if (action.type === 'add' || action.type === 'remove') {
    await vi.advanceTimersByTimeAsync(100);
    const membership = { voters: voters.filter((id) => id !== action.node), learners: [], committed: true };
    if (action.type === 'add') membership[joinsAs].push(action.node);
    nodes.node(live.require().members.leader!).report({ membership }, []);
  }
  await passing(done);
}

/** Everything about the cluster that a user can have set, including what other faults hide. */
function state() {
  const { network, servers } = live.require();
  const { isolated, sides } = network.faults;
  const snapshot = live.snapshot()!;
  return {
    settings: snapshot.settings,
    sites: settingsById(snapshot).places,
    slowdown: snapshot.slowdown,
    failures: snapshot.failures,
    nodes: snapshot.nodes.map(({ id, process, isLearner, ownRange, ownPersist }) => ({
      id,
      process,
      isLearner,
      ownRange,
      ownPersist,
      isIsolated: isolated.has(id),
      ownCuts: servers.filter((to) => hasOwnCut(network.faults, id, to)),
      side: servers.filter((other) => sides?.get(other) === sides?.get(id)),
      rules: network.rules(id),
    })),
  };
}

/** Draws one action of each type that leaves a lasting state. */
function drawActions(random: Random, cluster: Cluster): Action[] {
  const one = <T>(all: readonly T[]): T => all[Math.floor(random() * all.length)]!;
  const [node, to] = [one(cluster.servers), one(cluster.servers)];
  const delay = one([null, { kind: 'fixed', ms: 5 }, { kind: 'uniform', minMs: 1, maxMs: 9 }] as const);
  const side = (): NodeId[] => cluster.servers.filter(() => random() < 0.4);
  const fields: Record<Action['type'], object | null> = {
    crash: { node },
    crashLeader: {},
    restart: { node },
    restartAll: {},
    add: { node: firstFreeId(cluster) },
    remove: node === cluster.members.leader ? null : { node },
    slowDisk: { node, delay },
    pause: { node },
    resume: { node },
    isolate: { node },
    rejoin: { node },
    partitionLeader: {},
    partition: { groups: [side()] },
    cut: { from: node, to, both: random() < 0.5 },
    mend: { from: node, to, both: random() < 0.5 },
    condition: { from: node, to, delay, loss: one([null, 0, 0.1]), duplicate: one([null, 0.2]) },
    heal: {},
    nodeTimeout: { node, range: one([null, { minMs: 200, maxMs: 250 }]) },
    slowMotion: { times: one([null, 10, 30]) },
    // These change only the log, the terms or the leader, or come to one of the above.
    wipe: null,
    removeLeader: null,
    campaign: null,
    transfer: null,
    alignTimers: null,
    spreadTimers: null,
    propose: null,
  };
  return Object.entries(fields).flatMap(([type, rest]) => (rest === null ? [] : { type, ...rest }));
}

it.each(seeds(60))('random faults and members return after a lesson or a sweep (seed %i)', async (seed) => {
  const random = seededRandom(seed);
  for (let step = 0; step < 14; step += 1) {
    const cluster = live.require();
    const possible = drawActions(random, cluster).filter(
      (action) => whyImpossible(action, ruledCluster(cluster)) === null,
    );
    // Membership can change only while a majority is left, so the first steps prefer it.
    const members = possible.filter(({ type }) => type === 'add' || type === 'remove');
    const among = step < 3 && members.length > 0 ? members : possible;
    const action = among[Math.floor(random() * among.length)]!;
    const failure = FAILURE_NAMES[Math.floor(random() * 80)];
    if (failure && !('problem' in playableFailure(failure, live.snapshot()!)))
      await passing(live.playFailure(failure));
    else await act(action);
  }
  live.settleFailures();
  const before = state();
  await (seed % 3 === 0 ? throughSweep() : throughLesson());
  expect(state()).toEqual(before);
  expect(alerts).toEqual([]);
});

it('a node that is not a voter yet is left out, with a message', async () => {
  await act({ type: 'add', node: 6 }, 'learners');
  await throughLesson();
  expect([live.require().servers, alerts]).toEqual([
    [1, 2, 3, 4, 5],
    ['F is left out, because it was not a voter yet.'],
  ]);
});

it('a node whose removal is pending returns, with a message', async () => {
  await passing(live.act({ type: 'remove', node: 3 }));
  await throughLesson();
  expect([live.require().servers, alerts]).toEqual([
    [1, 2, 3, 4, 5],
    ['C is back, because its removal was still pending.'],
  ]);
});

it('a cluster that is still starting when a lesson opens returns after it', async () => {
  const started = live.launch({ ...SETTINGS, nodes: 7 });
  await vi.advanceTimersByTimeAsync(10);
  await throughLesson();
  await started;
  expect(live.cluster?.servers).toHaveLength(7);
});

it('faults that are still returning when the next lesson opens return after that one', async () => {
  await act({ type: 'isolate', node: 2 });
  await act({ type: 'pause', node: 3 });
  const before = state();
  await passing(openLesson());
  const left = live.endScenario();
  await vi.advanceTimersByTimeAsync(10);
  await throughLesson();
  await left;
  expect(state()).toEqual(before);
});
