import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { relabelRun, runInfo } from '../../../src/lab/runs/library';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { TRASH } from '../../../src/lab/runs/folder';
import { deleteRun, emptyTrash, restoreRun } from '../../../src/lab/runs/trash';
import { beginUnfinished } from '../../../src/lab/runs/unfinished';
import { SummaryBuilder } from '../../../src/lab/trial/summary';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { needs } from '../../needs';
import { endedPid, leaveLock } from '../locks';
import { trialWith } from '../trial/trials';
import { folderForTest } from '../../folders';

let runsFolder: string;
let recorder: RunRecorder;

beforeEach(async () => {
  runsFolder = folderForTest();
  recorder = await RunRecorder.create(runsFolder, experimentSchema.parse({}), { version: '1.2.3' });
});
afterEach(async () => {
  await recorder.close();
});

const locks = async () => (await readdir(recorder.folder)).filter((name) => name.endsWith('.lock'));
const finish = () => recorder.finish(new SummaryBuilder().digest(null));
const remove = () => deleteRun(runsFolder, recorder.runId);

it('a run that is being measured can be read and labelled, but not deleted', async () => {
  const { runId } = recorder;
  await expect(remove()).rejects.toMatchObject({ code: 'busy' });
  await recorder.append(trialWith({ runId }), []);
  expect(await relabelRun(runsFolder, { runId, name: 'Kept' })).toMatchObject({
    name: 'Kept',
    summary: { trials: 1 },
  });
});

it('a run without trials.csv is damaged only once its recorder has closed', async () => {
  await rm(join(recorder.folder, 'trials.csv'));
  expect((await runInfo(runsFolder, recorder.runId)).damage).toBeNull();
  await recorder.close();
  expect((await runInfo(runsFolder, recorder.runId)).damage?.words).toContain('missing');
});

it('a finished run has no lock, before or after Undo', async () => {
  await finish();
  expect(await locks()).toEqual([]);
  await restoreRun(runsFolder, await remove());
  expect(await locks()).toEqual([]);
});

it('a run whose summary cannot be written is unlocked', async () => {
  await mkdir(join(recorder.folder, 'summary.json'));
  await expect(finish()).rejects.toMatchObject({ code: 'io' });
  expect(await locks()).toEqual([]);
});

it('a deletion that fails leaves no lock', async () => {
  await finish();
  await writeFile(join(runsFolder, TRASH), '');
  await expect(remove()).rejects.toMatchObject({ code: 'io' });
  expect(await locks()).toEqual([]);
});

it('the error for a run that another machine has locked names the file to delete', async () => {
  await recorder.close();
  const lock = await leaveLock(recorder.folder, { machine: '0', boot: '0' });
  await expect(remove()).rejects.toThrow(`delete ${lock} and try again`);
});

it('emptying the trash keeps an import in progress, and removes that of a killed lab', async () => {
  const killed = join(runsFolder, TRASH, '2026-01-01T00-00-00Z-killed~0');
  await mkdir(killed, { recursive: true });
  await leaveLock(killed, { pid: endedPid() });
  const imported = await beginUnfinished(runsFolder, new Date(0), 'suspended');
  await emptyTrash(runsFolder, 'run');
  await imported.finish();
  expect(await readdir(join(runsFolder, imported.runId))).toEqual([]);
  expect(await readdir(runsFolder)).not.toContain(TRASH);
});

it(
  'a run whose folder vanishes fails at its next trial, although its files are open',
  needs('Linux'),
  async () => {
    await rm(recorder.folder, { recursive: true });
    await expect(recorder.append(trialWith({}), [])).rejects.toThrow('was moved, deleted or disconnected');
    await expect(finish()).rejects.toThrow(recorder.folder);
  },
);
