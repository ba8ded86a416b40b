import { cpSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { repeatSection } from '../../../src/lab/report/howToRepeat';
import { runFolderOf } from '../../../src/lab/runs/folder';
import { listRuns, loadRun, relabelRun } from '../../../src/lab/runs/library';
import { openRun } from '../../../src/lab/runs/openRun';
import { deleteRun, restoreRun } from '../../../src/lab/runs/trash';
import { deleteSweep, listSweeps, restoreSweep } from '../../../src/lab/sweep/library';
import { sweepFolderOf } from '../../../src/lab/sweep/sweepFiles';
import { SweepLog } from '../../../src/lab/sweep/sweepLog';
import { renamedPart } from '../../../src/shared/results/resultId';
import { runIdSchema } from '../../../src/shared/results/runs/run';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { needs } from '../../needs';
import { folderForTest } from '../../folders';
import { copyRun } from './copiedRuns';

let root, original;
beforeEach(() => {
  root = folderForTest();
  original = copyRun(root, 0);
});
afterEach(() => {
  vi.restoreAllMocks();
});

const renameRun = (name) => renameSync(join(root, original), join(root, name));

it.each(['my run', 'läuft', '.hidden', '-a~1', "=50% #1, it's"])(
  'a copy of a run named %j is opened, labelled, deleted and restored apart from its original',
  async (runId) => {
    const pins = async () => Object.fromEntries((await listRuns(root)).map((run) => [run.runId, run.pinned]));
    cpSync(join(root, original), join(root, runId), { recursive: true });
    expect(await loadRun(root, runId)).toMatchObject({ runId, summary: { trials: 10 } });
    await relabelRun(root, { runId, pinned: true });
    const undoToken = await deleteRun(root, runId);
    expect(await pins()).toEqual({ [original]: false });
    await restoreRun(root, undoToken);
    expect(await pins()).toEqual({ [original]: false, [runId]: true });
  },
);

it('a run with the longest name returns from the trash under a shorter one', needs('POSIX'), async () => {
  const runId = runIdSchema.parse('x'.repeat(235) + 'ß'.repeat(10));
  renameRun(runId);
  await restoreRun(root, await deleteRun(root, runId));
  expect(await listRuns(root)).toMatchObject([{ runId: runId.slice(0, 238) }]);
});

it('a run without settings takes its folder’s name, which stays one word in a command', async () => {
  const runId = '-my $(run) XYZ-';
  renameRun(runId);
  rmSync(join(root, runId, 'experiment.json'));
  const [info] = await listRuns(root);
  const { file } = await openRun(root, runId);
  expect(JSON.stringify(repeatSection({ ...info, file } as never))).toContain(
    `raft-lab run './${runId}-experiment.json'`,
  );
});

it('a copy of a sweep is resumed under its own id, deleted and restored', async () => {
  const sweep = sweepSchema.parse({
    base: {},
    axes: [{ parameter: 'latency', values: '1,5' }],
    stop: { trials: 20 },
  });
  const first = await SweepLog.create(root, sweep, '1.2.3');
  await first.close();
  const sweepId = `${first.sweepId} copy`;
  cpSync(first.folder, join(root, sweepId), { recursive: true });
  const resumed = await SweepLog.resume(root, sweepId, '1.2.3');
  await resumed.close();
  expect(resumed.sweepId).toBe(sweepId);
  await restoreSweep(root, await deleteSweep(root, sweepId));
  expect(await listSweeps(root)).toMatchObject([{ sweepId }, { sweepId: first.sweepId }]);
});

it.each([
  ...['', '.', '..', '../a', 'a/b', '/a', 'a\0', '.trash'].map((id) => ['linux', id]),
  ...['..\\a', 'a/b', 'C:a', '.. ', '.Trash'].map((id) => ['win32', id]),
])('on %s, %j is the id of no run or sweep', (platform, id) => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue(platform as never);
  expect(() => runFolderOf(root, id)).toThrow('There is no run');
  expect(() => sweepFolderOf(root, id)).toThrow('There is no sweep');
});

it('a list shows only the part of a folder’s name that the user chose', () => {
  expect([original, `${original} copy`, 'my run'].map(renamedPart)).toEqual(['', '… copy', 'my run']);
});
