import { appendFile, cp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runSweep } from '../../../src/lab/sweep/runSweep';
import { deleteSweep, listSweeps, loadSweep, restoreSweep } from '../../../src/lab/sweep/library';
import { SweepLog } from '../../../src/lab/sweep/sweepLog';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { endedPid, leaveLock } from '../locks';
import { folderForTest } from '../../folders';

const SWEEP = sweepSchema.parse({
  base: { engine: 'simulation', seed: 3, concurrency: 1 },
  axes: [{ parameter: 'latency', values: '1,5' }],
  stop: { trials: 20 },
});
const HERE = {
  spawner: { fork: () => expect.unreachable('a simulation starts no process') },
  signal: new AbortController().signal,
};

let folder: string;
let log: SweepLog;

beforeEach(async () => {
  folder = folderForTest();
  log = await SweepLog.create(folder, SWEEP, '1.2.3');
});

const resume = () => SweepLog.resume(folder, log.sweepId, '1.2.3');
const locks = async () => (await readdir(log.folder)).filter((name) => name.endsWith('.lock'));

describe('a running sweep', () => {
  it('cannot be resumed or deleted, and can be read', async () => {
    const before = await readdir(log.folder);
    const busy = {
      code: 'busy',
      message: expect.stringContaining(`running in process ${process.pid}`) as string,
    };
    await expect(resume()).rejects.toMatchObject(busy);
    await expect(deleteSweep(folder, log.sweepId)).rejects.toMatchObject(busy);
    expect(await readdir(log.folder)).toEqual(before);
    expect(await listSweeps(folder)).toHaveLength(1);
    expect(await loadSweep(folder, log.sweepId)).toMatchObject({ complete: false });
  });

  it('is unlocked when it ends, and when it comes back from the trash', async () => {
    await runSweep(log, HERE);
    expect(await locks()).toEqual([]);
    await restoreSweep(folder, await deleteSweep(folder, log.sweepId));
    expect(await locks()).toEqual([]);
  });

  it('stays locked when it is moved, but a copy is not locked', async () => {
    await cp(log.folder, join(folder, 'copy'), { recursive: true });
    await rename(log.folder, join(folder, 'moved'));
    await expect(SweepLog.resume(folder, 'copy', '1.2.3')).resolves.toBeInstanceOf(SweepLog);
    await expect(SweepLog.resume(folder, 'moved', '1.2.3')).rejects.toMatchObject({ code: 'busy' });
  });
});

describe('a lock that was left behind', () => {
  beforeEach(() => log.close());

  it.each([
    ['a process that ended', () => ({ pid: endedPid() })],
    ['a pid that another process has now', () => ({ pid: process.ppid, started: 1 })],
    ['a pid that this process has now', () => ({ started: 1 })],
    ['an earlier boot', () => ({ boot: '0' })],
  ])('by %s goes to exactly one of several resumers', async (_, owner) => {
    const stale = await leaveLock(log.folder, owner());
    const outcomes = await Promise.allSettled([resume(), resume(), resume()]);
    expect(outcomes.filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
    expect(await locks()).toHaveLength(1);
    await expect(readFile(stale)).rejects.toMatchObject({ code: 'ENOENT' });
  });

  it.each([{ machine: '0', boot: '0' }, { namespace: '0' }])(
    'by another machine or container is kept, and the error names the file to delete: %j',
    async (owner) => {
      const lock = await leaveLock(log.folder, { ...owner, pid: endedPid() });
      await expect(resume()).rejects.toThrow(`delete ${lock} and try again`);
      await rm(lock);
      await expect(resume()).resolves.toBeInstanceOf(SweepLog);
    },
  );
});

describe('a cell with trials out of order', () => {
  const fileOf = (name: string) => join(log.cellFolder(1), name);
  const read = () => Promise.all(['trials.csv', 'terms.csv'].map((name) => readFile(fileOf(name), 'utf8')));
  beforeEach(() => runSweep(log, HERE));

  it('is refused if trials are repeated', async () => {
    const [trials] = await read();
    await appendFile(fileOf('trials.csv'), trials!.split('\n').slice(8).join('\n'));
    await expect(resume()).rejects.toThrow('a gap or a duplicate');
  });

  it('is refused if rows are missing, and the sweep is left unlocked', async () => {
    const [trials] = await read();
    await writeFile(fileOf('trials.csv'), trials!.split('\n').toSpliced(5, 1).join('\n'));
    await expect(resume()).rejects.toThrow(/has a gap.*Move its folder/);
    expect(await locks()).toEqual([]);
  });
});

it('a sweep whose folder vanishes says so, and does not create a part of it again', async () => {
  await rm(log.folder, { recursive: true });
  await expect(runSweep(log, HERE)).rejects.toThrow('was moved, deleted or disconnected');
  expect(log.progress).toMatchObject({ state: 'failed', problem: expect.stringContaining(log.folder) });
  expect(await readdir(folder)).toEqual([]);
});
