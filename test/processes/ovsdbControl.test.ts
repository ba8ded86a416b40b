import { execFileSync } from 'node:child_process';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Cluster } from '../../src/lab/cluster/cluster';
import { ovsdb } from '../../src/lab/systems/ovsdb';
import { systemSpawner } from '../../src/lab/systems/systemSpawner';
import { usualSettings } from '../../src/shared/systems/measured';
import { folderForTest } from '../folders';
import { needs } from '../needs';

async function startIn(subfolder: string): Promise<Cluster> {
  const folder = folderForTest();
  const dataFolder = join(folder, subfolder);
  await mkdir(dataFolder, { recursive: true });
  const spawner = await systemSpawner('ovsdb');
  const cluster = await Cluster.start({ settings: usualSettings('ovsdb'), spawner, dataFolder, seed: 1 });
  onTestFinished(() => cluster.stop());
  return cluster;
}

function spyOnSetup() {
  const started = vi.spyOn(ovsdb as Required<typeof ovsdb>, 'started');
  onTestFinished(() => {
    started.mockRestore();
  });
  return started;
}

it('OVSDB’s control socket is reachable under a folder path of any length', needs('OVSDB'), async () => {
  const started = spyOnSetup();
  await startIn(join('a long name '.repeat(15), 'é'.repeat(100)));
  await expect.poll(() => started.mock.calls).toHaveLength(3);
  await Promise.all(started.mock.results.map(({ value }) => value as Promise<void>));
  // The setup also resolves when its member has ended.
  expect(started.mock.calls.map(([, ended]) => ended.aborted)).toEqual([false, false, false]);
});

it('a member whose setup fails exits and reports the reason', needs('OVSDB'), async () => {
  spyOnSetup().mockRejectedValue(new Error('its control socket cannot be used'));
  const cluster = await startIn('data');
  const told: string[] = [];
  cluster.events.onEvent(({ text }) => told.push(text));
  await expect.poll(() => told.join('\n')).toContain('its control socket cannot be used');
  await expect.poll(() => cluster.snapshot().nodes.every(({ process }) => process === 'crashed')).toBe(true);
});

it('a running OVSDB cluster adopts a new election timeout', needs('OVSDB'), async () => {
  const started = spyOnSetup();
  const cluster = await startIn('data');
  await expect.poll(() => cluster.members.leader).not.toBeNull();
  await cluster.retune({ electionTimeoutMinMs: 1700 });
  await expect.poll(() => started.mock.calls).toHaveLength(6);
  await Promise.all(started.mock.results.slice(3).map(({ value }) => value as Promise<void>));
  const timers = started.mock.calls.slice(3).map(([{ folder }]) => {
    const status = execFileSync('ovs-appctl', ['-t', join(folder, 'ctl'), 'cluster/status', 'raft_lab']);
    return /Election timer: (\d+)/.exec(String(status))?.[1];
  });
  expect(timers).toEqual(['1700', '1700', '1700']);
});
