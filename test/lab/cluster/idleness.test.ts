import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { perform } from '../../../src/lab/faults/actions';
import type { ClusterSettings } from '../../../src/shared/cluster/settings';
import { passing } from '../fakeNodes';
import { LiveRun } from '../processes/liveRun';

describe('an unwatched cluster', () => {
  let live: LiveRun;

  async function unwatched(settings: Partial<ClusterSettings> = {}): Promise<void> {
    live = await new LiveRun(settings).start();
    live.cluster.idleness.setWatched(false);
    await vi.advanceTimersByTimeAsync(5100);
  }

  const toldTo = (id: number) =>
    live.nodes.sent.flatMap(({ to, message }) => (to === id && message.type === 'idle' ? [message] : []));

  async function commandsInASecond(): Promise<number> {
    const before = live.nodes.log.length;
    await vi.advanceTimersByTimeAsync(1000);
    return live.nodes.log.length - before;
  }

  beforeEach(() => {
    vi.useFakeTimers();
  });
  afterEach(async () => {
    await passing(live.cluster.stop());
    vi.useRealTimers();
  });

  it('pauses a light load, says so, and resumes it when it is watched again', async () => {
    await unwatched({ clientLoadPerSecond: 20 });
    expect(await commandsInASecond()).toBe(0);
    live.cluster.idleness.setWatched(true);
    expect(await commandsInASecond()).toBeGreaterThan(15);
    expect(live.texts).toEqual([
      'The client load pauses while no window is visible',
      'The client load resumes',
    ]);
    expect(toldTo(1).map(({ isIdle, mayDelayHeartbeats }) => [isIdle, mayDelayHeartbeats])).toEqual([
      [true, true],
      [false, false],
    ]);
  });

  it('keeps a heavier load', async () => {
    await unwatched({ clientLoadPerSecond: 100 });
    expect(await commandsInASecond()).toBeGreaterThan(90);
  });

  it('changes nothing if it is unwatched only briefly', async () => {
    live = await new LiveRun().start();
    live.cluster.idleness.setWatched(false);
    await vi.advanceTimersByTimeAsync(4000);
    live.cluster.idleness.setWatched(true);
    await vi.advanceTimersByTimeAsync(4000);
    expect(toldTo(1)).toEqual([]);
  });

  it.each<Partial<ClusterSettings>>([
    { loss: 0.01 },
    { heartbeatMs: 145 },
    { latency: { kind: 'fixed', ms: 70 } },
  ])('keeps exact heartbeats where a late one could cause an election: %j', async (settings) => {
    await unwatched(settings);
    expect(toldTo(1)).toMatchObject([{ isIdle: true, mayDelayHeartbeats: false }]);
  });

  it('does not idle while it is measured, load included', async () => {
    await unwatched({ clientLoadPerSecond: 20 });
    await passing(live.run({ kind: 'workload', observeMs: 1000, trials: 2 }));
    expect(toldTo(3).map(({ isIdle }) => isIdle)).toEqual([true, false, true]);
    expect(live.trials.map(({ acknowledgedCommands }) => acknowledgedCommands! > 15)).toEqual([true, true]);
  });

  it('tells a node that restarts to idle, too', async () => {
    await unwatched();
    await passing(perform(live.cluster, { type: 'crash', node: 3 }));
    await passing(perform(live.cluster, { type: 'restart', node: 3 }));
    expect(toldTo(3).map(({ isIdle }) => isIdle)).toEqual([true, true]);
  });
});
