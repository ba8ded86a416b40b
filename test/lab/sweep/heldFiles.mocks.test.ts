// @module-tag slow
import { readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { HeldFiles } from '../../../src/lab/runs/heldFiles';
import { loadRun } from '../../../src/lab/runs/library';
import { writeOutput } from '../../../src/lab/runs/outputFile';
import { TRACES_FILE, TraceRecorder } from '../../../src/lab/runs/traces';
import { runSimulation } from '../../../src/lab/simulation/runSimulation';
import { listSweeps, loadSweep } from '../../../src/lab/sweep/library';
import { runSweep } from '../../../src/lab/sweep/runSweep';
import { SweepLog } from '../../../src/lab/sweep/sweepLog';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { folderForTest } from '../../folders';
import { raftLab } from '../../main/cli/raftLab';
import { bytesOf } from './bytesOf';

/** The end of the paths that another program holds, and the number of changes that Windows is still to refuse. */
const held = vi.hoisted(() => ({ name: '', refusals: 0 }));

vi.mock('node:timers/promises', async (original) => {
  const real = await original();
  return { ...real, setTimeout: () => real.setImmediate() };
});
vi.mock('node:fs/promises', async (original) => {
  const real = await original();
  const refusing =
    (name, code, syscall, pathAt = 0) =>
    (...args) =>
      String(args[pathAt]).endsWith(held.name) && held.refusals-- > 0
        ? Promise.reject(Object.assign(new Error(`${code}: ${syscall} '${args[pathAt]}'`), { code, syscall }))
        : real[name](...args);
  return {
    ...real,
    rename: refusing('rename', 'EPERM', 'rename', 1),
    rm: refusing('rm', 'EBUSY', 'unlink'),
    appendFile: refusing('appendFile', 'EBUSY', 'open'),
    truncate: refusing('truncate', 'EBUSY', 'open'),
    open: refusing('open', 'EBUSY', 'open'),
  };
});

/** More refusals than the brief retries for a virus scanner outlast. */
const FOR_A_WHILE = 40;
const SWEEP = sweepSchema.parse({
  base: { engine: 'simulation', seed: 3, concurrency: 1 },
  axes: [{ parameter: 'latency', values: '1,5' }],
  stop: { trials: 120 },
});

let folder: string;
beforeEach(() => {
  folder = folderForTest();
});
afterEach(() => {
  held.refusals = 0;
  vi.restoreAllMocks();
});

const hold = (name: string, refusals = FOR_A_WHILE) => Object.assign(held, { name, refusals });

/** Runs a sweep, and returns its warnings. */
async function run(log: SweepLog, { stopsAtWarning = false } = {}): Promise<string[]> {
  const [stop, warnings] = [new AbortController(), []];
  const warn = (text) => {
    warnings.push(text);
    if (stopsAtWarning) stop.abort();
  };
  log.held.attend({ signal: stop.signal, warn });
  await runSweep(log, { spawner: { fork: () => expect.unreachable() }, signal: stop.signal });
  return warnings;
}

async function undisturbed() {
  const log = await SweepLog.create(folderForTest(), SWEEP, '1.2.3');
  await run(log);
  return bytesOf(log.folder);
}

it.each(['cells.csv', 'progress.json', 'trials.csv', 'terms.csv', 'summary.json', 'experiment.json'])(
  'a sweep whose %s is held for a while warns, and ends with the usual files',
  async (name) => {
    const expected = await undisturbed();
    const log = await SweepLog.create(folder, SWEEP, '1.2.3');
    hold(name);
    const warnings = await run(log);
    expect(warnings[0]).toContain(`${name} is open in another program`);
    expect(warnings.length).toBeLessThanOrEqual(2 * log.size);
    expect(log.progress.state).toBe('done');
    expect(await bytesOf(log.folder)).toEqual(expected);
    expect(JSON.parse(await readFile(join(log.folder, 'progress.json'), 'utf8')).complete).toBe(true);
  },
);

it('a sweep whose cells.csv is never released ends whole, and resuming it updates that file', async () => {
  const expected = await undisturbed();
  const log = await SweepLog.create(folder, SWEEP, '1.2.3');
  hold('cells.csv', Infinity);
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(AbortSignal.abort());
  expect((await run(log)).at(-1)).toMatch(/cells\.csv is out of date.*resume or export the sweep/);
  expect(log.progress).toMatchObject({ state: 'done', trialsDone: 240 });
  held.refusals = 0;
  await run(await SweepLog.resume(folder, log.sweepId, '1.2.3'));
  expect(await bytesOf(log.folder)).toEqual(expected);
});

it('a sweep that is stopped while trials.csv is held says to close it, and can be resumed', async () => {
  const expected = await undisturbed();
  const log = await SweepLog.create(folder, SWEEP, '1.2.3');
  hold('trials.csv', Infinity);
  await expect(run(log, { stopsAtWarning: true })).rejects.toThrow(/trials\.csv.*close it there/);
  held.refusals = 0;
  expect(await listSweeps(folder)).toMatchObject([{ complete: false, trialsDone: 0, damage: null }]);
  expect((await loadSweep(folder, log.sweepId)).trialsDone).toBe(0);
  await run(await SweepLog.resume(folder, log.sweepId, '1.2.3'));
  expect(await bytesOf(log.folder)).toEqual(expected);
});

it('the command line warns of a held file, and ends as usual', async () => {
  hold('trials.csv');
  const { code, err } = await raftLab(
    'sweep --engine simulation --trials 20 --vary latency=1,5 --out',
    folder,
  );
  expect(err).toContain('trials.csv is open in another program');
  expect(code).toBe(0);
});

it('a run gets its summary once that file is released', async () => {
  hold('summary.json');
  const experiment = experimentSchema.parse({ engine: 'simulation', trials: 20 });
  const { signal } = new AbortController();
  const options = { experiment, runsFolder: folder, version: '1.2.3', signal, onProgress: () => undefined };
  const { runFolder } = await runSimulation(options);
  expect(held.refusals).toBeLessThan(0);
  expect((await loadRun(folder, basename(runFolder))).summary.trials).toBe(20);
  expect(JSON.parse(await readFile(join(runFolder, 'summary.json'), 'utf8')).trials).toBe(20);
});

it('timelines wait for their held file', async () => {
  const [files, warn] = [new HeldFiles(), vi.fn()];
  files.attend({ signal: new AbortController().signal, warn });
  const traces = await TraceRecorder.open(folder, files);
  hold(TRACES_FILE);
  await Promise.all([0, 1].map((trial) => traces.append({ record: { trial } })));
  expect(warn).toHaveBeenCalledOnce();
  expect((await readFile(join(folder, TRACES_FILE), 'utf8')).match(/^\{"trial":\d/gm)).toHaveLength(2);
});

it.each(['linux', 'win32'])(
  'an export onto a held file says to close the other program: %s',
  async (platform) => {
    vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
    const path = join(folder, 'export.csv');
    await writeFile(path, 'old');
    hold(path, Infinity);
    await expect(writeOutput(path, 'new')).rejects.toThrow(/export\.csv.*has the file open: close it there/);
    expect(await readFile(path, 'utf8')).toBe('old');
  },
);
