// @module-tag slow
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { VERSION } from '../../../src/service/version';
import { folderForTest } from '../../folders';
import { raftLab } from './raftLab';

const RELEASED = 'test/fixtures/released/format-9';
const FAST = `${RELEASED}/runs/2027-01-01T22-37-04Z-fast`;
const LONG_PINGS = `${RELEASED}/runs/2027-01-01T22-37-19Z-long-pings`;

let folder: string;
beforeEach(() => {
  folder = folderForTest();
  vi.stubEnv('RAFT_LAB_RUNS', join(folder, 'runs'));
});
afterEach(() => {
  vi.unstubAllEnvs();
});

/** Runs a command line that ends in the flag for its output file, and returns that file's path. */
async function written(line: string): Promise<string> {
  const path = join(folder, 'written.csv');
  expect(await raftLab(line, path)).toMatchObject({ code: 0 });
  return path;
}

const firstRow = async (path: string) => parse(await readFile(path), { columns: true })[0];

it('import refuses times that a spreadsheet multiplied by 1000, and names the cause', async () => {
  const { code, err } = await raftLab('import test/fixtures/import/thousands.csv');
  expect(code).toBe(2);
  expect(err).toMatch(/Line 2: downtime_ms is 177037, but trial_cap_ms .* 30000.*thousands separator/);
  expect(await readdir(join(folder, 'runs'))).toEqual([]);
});

it('import shows the measured delays of filtered trials as unknown', async () => {
  const { out } = await raftLab('import test/fixtures/import/filtered.csv');
  expect(out).toMatch(/latency unknown.*Unknown \(not in the CSV\): sites\..*18 trials/s);
  expect(out).not.toContain('latency 0');
});

it('import makes a run of each run in a file, and says which one was thinned', async () => {
  const path = await written(`report ${FAST} ${LONG_PINGS} --csv full --out`);
  const { out, err } = await raftLab('import', path);
  expect(err).toContain('Imported 2 runs.');
  expect(out).toMatch(/^fast .*\n.*\n.*trials.*\nlong-pings .*\n.*\n.*thinned copy/);
  const { runId, runIds, imported } = JSON.parse((await raftLab('import --json', path)).out);
  expect(runIds).toEqual([runId, expect.stringContaining('long-pings')]);
  expect(imported).toEqual({ fileName: 'written', runId: '2027-01-01T22-37-04Z-fast' });
});

it('report says that it writes a run once although it is named twice', async () => {
  const path = join(folder, 'twice.csv');
  const { err } = await raftLab(`report ${LONG_PINGS} ${LONG_PINGS} --csv full --out`, path);
  expect(err).toContain('is named twice. Each trial is exported once.');
  const once = await written(`report ${LONG_PINGS} --csv full --out`);
  expect(await readFile(path, 'utf8')).toBe(await readFile(once, 'utf8'));
});

it.each([
  [
    `report ${FAST} --csv ranges --out`,
    /table of ranges.*"All trials"/,
    { persist: '1', raft_lab_version: VERSION },
  ],
  [
    'diagnose test/fixtures/diagnose/incidents/etcd/etcd-17 --csv',
    /elections in a diagnosis/,
    { raft_lab_version: VERSION },
  ],
])('the file of %s describes its rows, and import says what it is', async (line, words, row) => {
  const path = await written(line);
  expect(await firstRow(path)).toMatchObject(row);
  expect(await raftLab('import', path)).toMatchObject({ code: 2, err: expect.stringMatching(words) });
});

it('import points from a sweep’s cells to its trials', async () => {
  const { err } = await raftLab(`import ${RELEASED}/sweeps/2027-01-01T22-37-35Z-fast-sweep/cells.csv`);
  expect(err).toMatch(/cells CSV.*export the sweep’s trials/);
});

it('runs lists the one run among the folders of other programs', async () => {
  const { code, out, err } = await raftLab('runs --json --runs test/fixtures/runs/among-other-folders');
  expect([code, err]).toEqual([0, '']);
  expect(JSON.parse(out)).toMatchObject([{ runId: '2027-01-02T00-42-11Z-long-range', damage: null }]);
});
