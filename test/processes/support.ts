import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';
import { Cluster, type ClusterOptions } from '../../src/lab/cluster/cluster';
import { perform } from '../../src/lab/faults/actions';
import { childSpawner } from '../../src/lab/spawn/childSpawner';
import type { LabEvent } from '../../src/shared/cluster/labEvent';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../src/shared/cluster/settings';
import { folderForTest } from '../folders';

/** A node's program and the simulation thread's, from the build that `npm test` makes first. */
export const NODE_ENTRY = fileURLToPath(new URL('../../out/main/node.cjs', import.meta.url));
export const WORKER_ENTRY = fileURLToPath(new URL('../../out/main/worker.js', import.meta.url));

/** Forks real nodes. */
export const spawner = childSpawner(NODE_ENTRY);

/** What has not come by then does not come, ms: longer than the busiest machine takes. */
const PATIENCE_MS = 60_000;

/**
 * Polls every few ms, or less often if `look` is slow. The result still holds when the caller continues.
 * @throws Error after a minute without a result
 */
export async function until<T>(what: string, look: () => T | null | undefined | false): Promise<T> {
  const endMs = performance.now() + PATIENCE_MS;
  for (;;) {
    const startMs = performance.now();
    const seen = look();
    if (seen !== null && seen !== undefined && seen !== false) return seen;
    if (performance.now() > endMs) throw new Error(`not within ${PATIENCE_MS / 1000} s: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 5 + 3 * (performance.now() - startMs)));
  }
}

/** A leader's heartbeats come in time for these though the machine stands still for a third of a second. */
export const CALM = { electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1000 };

export interface TestCluster {
  readonly cluster: Cluster;
  /** What it has told since it was started. */
  readonly events: readonly LabEvent[];
  /** Of its nodes' logs. */
  readonly dataFolder: string;
}

/** Starts a cluster of real nodes, `CALM` but for what is given. It ends with the test that started it. */
export async function startCluster(
  settings: Partial<ClusterSettings> = {},
  options: Pick<ClusterOptions, 'timersHeld'> = {},
): Promise<TestCluster> {
  const dataFolder = folderForTest();
  const cluster = await Cluster.start({
    settings: { ...DEFAULT_SETTINGS, ...CALM, ...settings },
    spawner,
    dataFolder,
    seed: 7,
    ...options,
  });
  onTestFinished(() => cluster.stop());
  const events: LabEvent[] = [];
  cluster.events.onEvent((event) => events.push(event));
  return { cluster, events, dataFolder };
}

/** Waits for a leader, and then until the cluster acknowledges a write. */
export async function put(cluster: Cluster, key: string, value: string): Promise<void> {
  await until('a leader', () => cluster.members.leader);
  await perform(cluster, { type: 'propose', key, value });
}

/** Is there a process with this id that runs? One that has ended but that nobody has reaped does not. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return process.platform !== 'linux' || !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}
