import { afterEach, expect, it } from 'vitest';
import type { Cluster } from '../../src/lab/cluster/cluster';
import { performForUser } from '../../src/lab/faults/actions';
import { systemSpawner } from '../../src/lab/systems/systemSpawner';
import type { StartedCluster } from '../../src/service/cluster/liveCluster';
import { startScratchCluster } from '../../src/service/cluster/scratchCluster';
import { HELD_WRITE_MS } from '../../src/shared/cluster/failures';
import { usualSettings } from '../../src/shared/systems/measured';
import { needs } from '../needs';
import { until } from './support';

let started: StartedCluster<Cluster> | undefined;
afterEach(() => started?.end());

it('the repair of etcd’s stalled disk ends the sync in progress', needs('etcd', 'Linux'), async () => {
  const settings = { ...usualSettings('etcd'), nodes: 1, clientLoadPerSecond: 20 };
  started = await startScratchCluster(await systemSpawner('etcd', undefined, { slowDisks: true }), settings);
  const { cluster } = started;
  await until('a commit', () => cluster.snapshot().commitWait?.medianMs);
  const stalledMs = cluster.clock.nowMs();
  await performForUser(cluster, { type: 'slowDisk', node: 1, delay: { kind: 'fixed', ms: HELD_WRITE_MS } });
  await until('a write waits', () => (cluster.snapshot().commitWait?.longestMs ?? 0) > 1000);
  await performForUser(cluster, { type: 'slowDisk', node: 1, delay: null });
  await until('no write waits', () => (cluster.snapshot().commitWait?.longestMs ?? Infinity) < 1000);
  expect(cluster.clock.nowMs() - stalledMs).toBeLessThan(HELD_WRITE_MS);
});
