import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { listRuns } from '../../../src/lab/runs/library';
import { deleteRun, restoreRun } from '../../../src/lab/runs/trash';
import { folderForTest } from '../../folders';

const RUN = '2027-01-02T00-42-11Z-long-range';
const SOURCE = join(import.meta.dirname, '../../fixtures/runs/among-other-folders', RUN);
const DATA = 'nodes/raft-lab-1234-abcdef';

const disk = vi.hoisted(() => ({ afterListing: (_folder: string): void => undefined }));

vi.mock('node:fs', async (original) => {
  const real = await original<typeof import('node:fs')>();
  function readdirSync(folder, options) {
    const entries = real.readdirSync(folder, options);
    disk.afterListing(folder);
    return entries;
  }
  return { ...real, readdirSync };
});

it.each(['', 'nodes', DATA])(
  'a killed run can be deleted while its guard removes the node data, just after "%s" was listed',
  async (listed) => {
    const root = folderForTest();
    const run = join(root, RUN);
    cpSync(SOURCE, run, { recursive: true });
    mkdirSync(join(run, DATA), { recursive: true });
    writeFileSync(join(run, DATA, 'A.wal'), '');
    // With a file of the user's in the folder, the lab's files are moved one by one.
    writeFileSync(join(run, 'notes.txt'), 'Mine.');
    disk.afterListing = (folder) => {
      if (folder === join(run, listed)) rmSync(join(run, 'nodes'), { recursive: true, force: true });
    };

    const undoToken = await deleteRun(root, RUN);
    expect([await listRuns(root), existsSync(join(run, 'notes.txt'))]).toEqual([[], true]);
    await restoreRun(root, undoToken);
    expect(await listRuns(root)).toMatchObject([{ runId: RUN, damage: null }]);
  },
);
