import { afterEach, describe, expect, it, vi } from 'vitest';
import { crash } from '../../../src/lab/faults/processActions';
import { placementOf } from '../../../src/lab/processes/placement';
import { Stabiliser } from '../../../src/lab/processes/stabiliser';
import { parseExperiment } from '../../../src/shared/sweep/experimentFile';
import { passing } from '../fakeNodes';
import { trialWith } from '../trial/trials';
import { LiveRun } from './liveRun';

const { signal } = new AbortController();

describe('a cluster that does not stabilise', () => {
  let live: LiveRun;
  afterEach(async () => {
    await passing(live.cluster.stop());
    vi.useRealTimers();
  });

  /** Stabilises a cluster that elects nobody until it has rested so often. */
  async function stabilise(neededRests: number, mayBlameOthers: boolean) {
    vi.useFakeTimers();
    live = await new LiveRun().start();
    const { cluster, nodes } = live;
    const runningInRests: number[] = [];
    const elect = nodes.elect.bind(nodes);
    nodes.elect = (id) => {
      if (runningInRests.length >= neededRests) elect(id);
    };
    await passing(crash(cluster, cluster.members.leader!));
    const stabiliser = new Stabiliser(cluster, cluster.servers, null, () => {
      runningInRests.push(cluster.servers.filter((id) => cluster.members.runs(id)).length);
      return Promise.resolve(mayBlameOthers);
    });
    const ending = Promise.allSettled([stabiliser.stabilise(signal)]);
    await vi.advanceTimersByTimeAsync(60_000);
    const [{ status }] = await ending;
    return { status, runningInRests };
  }

  it('rests with all nodes down, and again while other clusters may be to blame', async () => {
    expect(await stabilise(2, true)).toEqual({ status: 'fulfilled', runningInRests: [0, 0] });
  });

  it('is given up after three rests', async () => {
    expect(await stabilise(4, true)).toEqual({ status: 'rejected', runningInRests: [0, 0, 0] });
  });

  it('is given up after one rest if no other cluster is to blame', async () => {
    expect(await stabilise(2, false)).toEqual({ status: 'rejected', runningInRests: [0] });
  });
});

it('hosted clusters return from a rest one by one, and blame each other only once a trial has ended', async () => {
  const experiment = parseExperiment('fast: true\ncluster: { nodes: 3, latency: 15 }', 'test');
  const options = {
    spawner: { spawn: vi.fn(), forkHost: vi.fn() },
    signal,
    dataFolder: 'unused',
    maxClusters: 100,
  };
  const placement = placementOf({ ...options, experiments: [experiment] });
  const { governor, rest } = placement;
  const before = governor.clusters;
  const startedMs = performance.now();
  expect(await Promise.all([rest(), rest()])).toEqual([false, false]);
  // Each of the two gaps is 75 ms.
  expect(performance.now() - startedMs).toBeGreaterThan(140);
  expect(governor.clusters).toBe(before - 1);
  governor.observe(trialWith({}), experiment);
  expect(await rest()).toBe(true);
  await placement.close();
});
