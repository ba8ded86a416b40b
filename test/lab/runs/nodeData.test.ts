import { existsSync } from 'node:fs';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { removeAbandonedIn, removeDataFolder } from '../../../src/lab/cluster/dataFolder';
import { makeNodeData, removeAbandonedData } from '../../../src/lab/runs/nodeData';
import { endedPid, leaveLock } from '../locks';
import { folderForTest } from '../../folders';

const RUN = '2026-01-01T00-00-00Z-run';
let runs: string;

beforeEach(() => {
  runs = folderForTest();
});

async function made(...names: string[]): Promise<string> {
  await mkdir(join(runs, ...names), { recursive: true });
  return join(runs, ...names);
}

it.each([RUN, join('2026-01-01T00-00-00Z-reproduce-fig16', RUN)])(
  'removeAbandonedData deletes a dead process’s node data but no results: %s',
  async (run) => {
    await leaveLock(await made(run, 'nodes', `raft-lab-${process.pid}-abcdef`), { started: 1 });
    await writeFile(join(runs, run, 'trials.csv'), '');
    await removeAbandonedData(runs);
    expect(await readdir(join(runs, run))).toEqual(['trials.csv']);
  },
);

it('removeAbandonedData keeps the data of a running process and of another machine', async () => {
  const own = await makeNodeData(await made(RUN));
  const pid = endedPid();
  const foreign = await made(RUN, 'nodes', `raft-lab-${pid}-abcdef`);
  await leaveLock(foreign, { pid, machine: '0', boot: '0' });
  await removeAbandonedData(runs);
  expect([own, foreign].map(existsSync)).toEqual([true, true]);
  await removeDataFolder(own);
});

it('cleanup judges an unlocked scratch folder by its pid, and ignores similar names', async () => {
  const pid = endedPid();
  const kept = [`raft-lab-${pid}-results`, `raft-lab-${process.pid}-abcdef`];
  for (const name of [...kept, `raft-lab-${pid}-abcdef`]) await made(name);
  await removeAbandonedIn(runs);
  expect((await readdir(runs)).sort()).toEqual(kept.sort());
});
