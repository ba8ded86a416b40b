import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Cluster } from '../../../src/lab/cluster/cluster';
import { performForUser } from '../../../src/lab/faults/actions';
import { performFailureStep } from '../../../src/lab/faults/failureActions';
import { ClusterHost } from '../../../src/service/cluster/clusterHost';
import { ManualElections } from '../../../src/service/cluster/manualElections';
import { JobQueue } from '../../../src/service/jobs/jobQueue';
import { MeasurementJob } from '../../../src/service/jobs/measurementJob';
import { Windows } from '../../../src/service/windows/windows';
import type { Action } from '../../../src/shared/cluster/action';
import type { FailureName } from '../../../src/shared/cluster/failures';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { FakeNodes, passing } from '../../lab/fakeNodes';

let nodes: FakeNodes;
let live: ClusterHost<Cluster>;
let windows: Windows;

/** Starts a cluster of five in which A leads, with a maximum timeout of 300 ms. */
async function start(settings: Partial<ClusterSettings> = {}): Promise<void> {
  await passing(live.launch({ ...DEFAULT_SETTINGS, durability: 'memory', ...settings }));
  await pass(300);
}

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const play = (name: FailureName) => passing(live.playFailure(name));
const act = (action: Action) => passing(live.act(action));
const played = () => live.snapshot()!.failures?.map(({ name }) => name) ?? [];
const cuts = () => live.snapshot()!.links.length;

beforeEach(() => {
  vi.useFakeTimers();
  windows = new Windows(vi.fn());
  live = new ClusterHost<Cluster>(
    {
      prepareCluster: (settings) =>
        Promise.resolve(async () => {
          nodes = new FakeNodes();
          const cluster = await Cluster.start({ settings, spawner: nodes, dataFolder: 'unused', seed: 1 });
          return { cluster, end: () => cluster.stop() };
        }),
      act: performForUser,
      performFailureStep,
    },
    windows,
    new ManualElections(() => null),
  );
});

afterEach(async () => {
  await passing(live.end());
  vi.useRealTimers();
});

it.each<[FailureName, Action]>([
  ['leader-crash', { type: 'restartAll' }],
  ['leader-isolated', { type: 'heal' }],
  ['leader-deaf', { type: 'heal' }],
  ['leader-disk', { type: 'slowDisk', node: 1, delay: null }],
  ['one-hub', { type: 'heal' }],
  ['link-cut', { type: 'heal' }],
  ['follower-deaf', { type: 'mend', from: 1, to: 2, both: false }],
  ['follower-returns', { type: 'heal' }],
])('the snapshot has %s with its roles until the action %j', async (name, undo) => {
  await start();
  await play(name);
  await act({ type: 'nodeTimeout', node: 5, range: { minMs: 200, maxMs: 300 } });
  expect(live.snapshot()!.failures).toEqual([{ name, leader: 1, follower: 2 }]);
  await act(undo);
  expect(played()).toEqual([]);
});

it('a failure singles out a follower that runs and exchanges messages with the leader', async () => {
  await start();
  await act({ type: 'crash', node: 2 });
  await act({ type: 'cut', from: 3, to: 1, both: false });
  await play('link-cut');
  expect(live.snapshot()!.failures).toMatchObject([{ follower: 4 }]);
});

it('a failure is refused by name if the cluster is too small, has it already, or has no leader', async () => {
  await start({ nodes: 3 });
  await expect(play('one-hub')).rejects.toThrow('one-hub needs at least 4 running nodes, not 3.');
  await play('leader-deaf');
  await expect(play('leader-deaf')).rejects.toThrow('leader-deaf is in effect already.');
  await play('leader-crash');
  await expect(live.playFailure('link-cut')).rejects.toThrow('link-cut needs a leader');
});

it('the repair of a stalled disk also ends the writes in progress', async () => {
  await start();
  await play('leader-disk');
  await act({ type: 'slowDisk', node: 1, delay: null });
  expect(nodes.sent.findLast(({ message }) => message.type === 'persist')).toMatchObject({
    to: 1,
    message: { hastens: true },
  });
});

describe('the isolated follower of follower-returns', () => {
  async function expectReturnIn(ms: number): Promise<void> {
    await pass(ms - 100);
    expect(played()).toEqual(['follower-returns']);
    await pass(200);
    expect([cuts(), played()]).toEqual([0, []]);
  }

  beforeEach(async () => {
    await start();
    await play('follower-returns');
  });

  it('returns after five maximum timeouts', async () => {
    expect(cuts()).toBe(8);
    await expectReturnIn(1500);
  });

  it('waits for the rest of them in slow motion', async () => {
    await pass(600);
    await act({ type: 'slowMotion', times: 10 });
    await pass(7500);
    expect(played()).toEqual(['follower-returns']);
    await pass(1600);
    expect(played()).toEqual([]);
  });

  it('stays isolated if the user has healed it and isolated it again', async () => {
    await act({ type: 'heal' });
    await act({ type: 'isolate', node: 2 });
    await pass(3000);
    expect([cuts(), played()]).toEqual([8, []]);
  });

  it('does not return to a cluster that has stopped', async () => {
    const note = vi.spyOn(windows, 'note');
    await passing(live.end());
    await pass(3000);
    expect(note).not.toHaveBeenCalled();
  });

  it('is not isolated in the cluster that follows a sweep', async () => {
    const giveBack = await passing(live.makeRoom('the nodes of the sweep'));
    await passing(giveBack());
    expect(cuts()).toBe(0);
  });

  it('is not isolated in the cluster that follows a scenario', async () => {
    const cluster = await passing(
      Cluster.start({
        settings: { ...DEFAULT_SETTINGS, durability: 'memory' },
        spawner: new FakeNodes(),
        dataFolder: 'unused',
        seed: 1,
      }),
    );
    await passing(live.launchForScenario(() => Promise.resolve({ cluster, end: () => cluster.stop() })));
    await passing(live.endScenario());
    expect(cuts()).toBe(0);
  });

  it('returns before a measurement takes its conditions', async () => {
    const openRun = vi.fn().mockRejectedValue(new Error('opened'));
    const jobs = new JobQueue(vi.fn(), () => () => undefined);
    const controls = { requireNoScenario: vi.fn(), retune: vi.fn() };
    const job = new MeasurementJob(jobs, live, windows, { openRun, openComparison: vi.fn() }, controls);
    await expect(passing(job.calls.measure({ trials: 3, crash: 'kill' }))).rejects.toThrow('opened');
    expect(openRun.mock.calls[0]![0].conditions.links).toEqual([]);
  });
});
