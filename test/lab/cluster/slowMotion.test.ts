import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Cluster } from '../../../src/lab/cluster/cluster';
import { possibleSlowdown } from '../../../src/lab/cluster/slowMotion';
import { perform } from '../../../src/lab/faults/actions';
import type { Action } from '../../../src/shared/cluster/action';
import type { ToNode } from '../../../src/shared/cluster/control/toNode';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { FakeNodes, passing } from '../fakeNodes';

it('the slowdown is limited so that the longest timeout stays within the allowed maximum', () => {
  expect(possibleSlowdown(10, 300)).toBe(10);
  expect(possibleSlowdown(30, 7000)).toBe(8);
  expect(possibleSlowdown(30, 60_000)).toBe(1);
});

describe('slow motion', () => {
  let nodes: FakeNodes;
  let cluster: Cluster;

  async function start(settings: Partial<ClusterSettings> = {}): Promise<void> {
    const starting = Cluster.start({
      settings: { ...DEFAULT_SETTINGS, durability: 'memory', ...settings },
      spawner: nodes,
      dataFolder: 'unused',
      seed: 1,
    });
    cluster = await passing(starting);
    await vi.advanceTimersByTimeAsync(300);
  }

  const act = (action: Action): Promise<void> => passing(perform(cluster, action));

  /** The last message of that type to a node, without its time. */
  function told(node: number, type: ToNode['type']): object | undefined {
    const sent = nodes.sent.findLast(({ to, message }) => to === node && message.type === type);
    return sent && { ...sent.message, applyAtMs: undefined };
  }
  const allTold = (): object =>
    cluster.servers.map((node) => [
      told(node, 'retune'),
      told(node, 'links'),
      told(node, 'persist'),
      told(node, 'trace'),
    ]);

  beforeEach(() => {
    vi.useFakeTimers();
    nodes = new FakeNodes();
  });
  afterEach(async () => {
    await passing(cluster.stop());
    vi.useRealTimers();
  });

  it('makes timeouts, heartbeats, links and disks longer, and leaves what is shown as it is', async () => {
    await start({ latency: { kind: 'fixed', ms: 20 }, clientLoadPerSecond: 40 });
    await act({ type: 'nodeTimeout', node: 2, range: { minMs: 400, maxMs: 500 } });
    await act({ type: 'slowDisk', node: 2, delay: { kind: 'fixed', ms: 3 } });
    const { settings } = cluster;
    await act({ type: 'slowMotion', times: 10 });
    expect(told(1, 'retune')).toMatchObject({
      timing: { electionTimeoutMinMs: 1500, electionTimeoutMaxMs: 3000, heartbeatMs: 750 },
    });
    expect(told(2, 'retune')).toMatchObject({
      timing: { electionTimeoutMinMs: 4000, electionTimeoutMaxMs: 5000 },
    });
    expect(told(1, 'links')).toMatchObject({ links: [{ delay: { ms: 200 } }, {}, {}, {}] });
    expect(told(2, 'persist')).toMatchObject({ delay: { ms: 30 } });
    expect(told(1, 'trace')).toMatchObject({ every: 1 });
    expect(cluster.settings).toEqual(settings);
    expect(cluster.snapshot()).toMatchObject({
      settings,
      slowdown: 10,
      nodes: [{}, { ownRange: { minMs: 400 }, ownPersist: { ms: 3 } }, {}, {}, {}],
    });
  });

  it('restores all values exactly when it ends', async () => {
    await start({ latency: parseDistribution('lognormal:7:0.3'), clientLoadPerSecond: 40 });
    await act({
      type: 'condition',
      from: 1,
      to: 2,
      loss: 0.1,
      delay: { kind: 'fixed', ms: 1 },
      duplicate: null,
    });
    await act({ type: 'slowDisk', node: 3, delay: { kind: 'fixed', ms: 3 } });
    await passing(cluster.retune({ heartbeatMs: 33.3 }));
    cluster.traces.request(4);
    for (const id of cluster.servers) cluster.sendDiskDelay(id);
    const before = allTold();
    await act({ type: 'slowMotion', times: 30 });
    expect(allTold()).not.toEqual(before);
    await act({ type: 'slowMotion', times: null });
    expect(allTold()).toEqual(before);
    expect(cluster.snapshot().slowdown).toBe(1);
  });

  it('gives links without a delay a visible one, and reports that', async () => {
    await start();
    const texts: string[] = [];
    cluster.events.onEvent(({ text }) => texts.push(text));
    await act({ type: 'slowMotion', times: 10 });
    expect(told(1, 'links')).toMatchObject({ links: [{ delay: { kind: 'fixed', ms: 100 } }, {}, {}, {}] });
    expect(texts).toEqual(['Slow motion: 10 times slower; each message takes at least 100 ms']);
  });

  it('applies to a node that starts meanwhile, and to settings that change', async () => {
    await start();
    await act({ type: 'slowMotion', times: 10 });
    await passing(cluster.retune({ electionTimeoutMaxMs: 400 }));
    expect(told(1, 'retune')).toMatchObject({ timing: { electionTimeoutMaxMs: 4000 } });
    await act({ type: 'crash', node: 3 });
    await act({ type: 'restart', node: 3 });
    expect(nodes.node(3).config).toMatchObject({ timing: { electionTimeoutMinMs: 1500, heartbeatMs: 750 } });
    expect(cluster.settings.electionTimeoutMaxMs).toBe(400);
  });

  it('is refused where timeouts leave no room for it', async () => {
    await start({ electionTimeoutMaxMs: 60_000 });
    await expect(act({ type: 'slowMotion', times: 10 })).rejects.toThrow(/so long that .* cannot run slower/);
    expect(cluster.snapshot().slowdown).toBe(1);
  });
});
