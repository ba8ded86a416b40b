import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Cluster } from '../../src/lab/cluster/cluster';
import { perform } from '../../src/lab/faults/actions';
import { runOnNewClusters } from '../../src/lab/processes/runOnNewClusters';
import { childSpawner } from '../../src/lab/spawn/childSpawner';
import { etcd } from '../../src/lab/systems/etcd';
import { findProgram } from '../../src/lab/systems/program';
import { findSyncGate } from '../../src/lab/systems/syncGate';
import { membersFor, systemSpawner } from '../../src/lab/systems/systemSpawner';
import { startScratchCluster } from '../../src/service/cluster/scratchCluster';
import { parseExperiment } from '../../src/shared/sweep/experimentFile';
import { usualSettings } from '../../src/shared/systems/measured';
import { folderForTest } from '../folders';
import { until } from './support';
import { needs } from '../needs';

const OWN_NODES = childSpawner('unused');

afterEach(() => {
  vi.unstubAllEnvs();
});

it('a slow disk for etcd reports that it needs Linux on other platforms', async () => {
  expect(await findSyncGate('.wal', 'darwin')).toEqual({
    problem: expect.stringContaining('Linux') as string,
  });
});

describe('a slow disk for etcd', needs('etcd', 'Linux'), () => {
  async function start(): Promise<{ cluster: Cluster; leader: number }> {
    const spawner = await systemSpawner('etcd', undefined, { slowDisks: true });
    const started = await startScratchCluster(spawner, { ...usualSettings('etcd'), preVote: true });
    onTestFinished(() => started.end());
    const { cluster } = started;
    const leader = await until('a leader that all follow', () => {
      const { leader: id, nodes } = cluster.snapshot();
      return nodes.every((node) => node.leader === id) ? id : null;
    });
    return { cluster, leader };
  }

  it('deposes a leader whose log sync hangs, while its process keeps running', async () => {
    const { cluster, leader } = await start();
    const { pid } = cluster.members.require(leader);
    await perform(cluster, { type: 'slowDisk', node: leader, delay: { kind: 'fixed', ms: 60_000 } });
    await until('another leader', () => ![null, leader].includes(cluster.snapshot().leader));
    expect(cluster.members.require(leader)).toMatchObject({ pid, process: 'running' });
  });

  async function measure(text: string) {
    const folder = folderForTest();
    const experiment = parseExperiment(`{ system: etcd, trials: 1, concurrency: 1, ${text} }`, 'slow.yaml');
    return runOnNewClusters({
      experiment,
      ...(await membersFor(experiment, OWN_NODES)),
      runsFolder: folder,
      version: '0.0.0',
      signal: new AbortController().signal,
      onProgress: () => undefined,
    });
  }

  it('in a fault schedule causes an election whose cause the members do not report', async () => {
    const { spurious } = await measure(`kind: steady, observeMs: 5000, cluster: { electionTimeout: 600 },
      conditions: { timeline: [{ atMs: 100, action: { type: slowDisk, node: leader, delay: 60000 } }] }`);
    expect(spurious?.elections).toBeGreaterThan(0);
    expect(spurious?.causes.unknown).toBe(spurious?.elections);
  });

  it('delays every commit, and the leader survives syncs that are shorter than its timeout', async () => {
    const summary = await measure(`kind: workload, observeMs: 2000, environment: { persist: 150 },
      cluster: { electionTimeout: 2000, clientLoadPerSecond: 5 }`);
    expect(summary.clients?.commitP50Ms).toBeGreaterThanOrEqual(150);
    expect(summary.spurious?.elections).toBe(0);
  });

  it('is rejected before a run if python3 is missing, which other runs do not need', async () => {
    const { path } = await findProgram(etcd);
    vi.stubEnv('PATH', '/nonexistent');
    const membersOf = (text: string) => membersFor(parseExperiment(text, 'e.yaml'), OWN_NODES, path);
    await expect(membersOf('{ system: etcd, environment: { persist: 5 } }')).rejects.toThrow(
      /^A slow disk for etcd needs Linux .* python3 on the PATH \(spawn python3 ENOENT\)\.$/,
    );
    await expect(membersOf('system: etcd')).resolves.toHaveProperty('systemVersion');
  });
});
