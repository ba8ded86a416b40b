// @module-tag slow
import { readdirSync } from 'node:fs';
import { cp, readFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { parse } from 'csv-parse/sync';
import { beforeEach, describe, expect, it } from 'vitest';
import { HeldFiles } from '../../../src/lab/runs/heldFiles';
import { exportRun, exportTogether } from '../../../src/lab/runs/exportRun';
import { importFile, importRun } from '../../../src/lab/runs/importRun';
import { loadTrials, runInfo } from '../../../src/lab/runs/library';
import { openRun } from '../../../src/lab/runs/openRun';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { CellFolder } from '../../../src/lab/sweep/cellFolder';
import { openCell } from '../../../src/lab/sweep/exportCell';
import { exportSweep } from '../../../src/lab/sweep/library';
import { folderForTest } from '../../folders';
import { importOne } from './importOne';

const RELEASED = 'test/fixtures/released';
const BY = { version: '9.9.9' };

let folder: string;
beforeEach(() => {
  folder = folderForTest();
});

const rowsOf = (csv: string): Record<string, string>[] => parse(csv, { columns: true });
const distinct = (csv: string, column: string) => [...new Set(rowsOf(csv).map((row) => row[column]))];
const ambiguousIn = (csv: string) =>
  parse(csv)
    .flat()
    .filter((field) => /^-?\d+\.\d{3}$/.test(field));
const noReport = () => expect.unreachable();
const contentOf = async (file) => text((await file).open());
const exported = (path: string, kind) =>
  contentOf(exportRun(dirname(path), { runId: basename(path), kind }, noReport));
const fileOf = (csv: string) => ({ fileName: 'x.csv', text: csv });
const trialsOf = async (parent: string, runId: string) =>
  (await loadTrials(parent, runId)).map((trial) => JSON.stringify({ ...trial, runId: '' }));

describe.each(readdirSync(RELEASED).filter((name) => name.startsWith('format-')))(
  'the runs and cells of %s',
  (set) => {
    const paths = readdirSync(join(RELEASED, set), { recursive: true, encoding: 'utf8' })
      .filter((path) => basename(path) === 'trials.csv')
      .map((path) => join(RELEASED, set, dirname(path)));

    it('are imported as they were stored', async () => {
      expect(paths).not.toEqual([]);
      for (const path of paths)
        expect(await importFile(folder, join(path, 'trials.csv'), BY)).toHaveLength(1);
    });

    it('are exported with one JSON value and no number of three decimals', async () => {
      expect(paths).not.toEqual([]);
      for (const path of paths) {
        const files = await Promise.all(['trials', 'compact', 'terms'].map((kind) => exported(path, kind)));
        expect(files.flatMap(ambiguousIn)).toEqual([]);
        const [first, ...later] = rowsOf(files[0]).map(({ experiment }) => experiment);
        expect(JSON.parse(first)).toHaveProperty('cluster');
        expect(later.join('')).toBe('');
      }
    });

    it('come back with the same trials from one file', async () => {
      const runs = await Promise.all(paths.map((path) => openRun(dirname(path), basename(path))));
      const runIds = await importRun(folder, fileOf(await contentOf(exportTogether(runs, 'trials'))), BY);
      expect(runIds).toHaveLength(runs.length);
      for (const [at, path] of paths.entries())
        expect(await trialsOf(folder, runIds[at])).toEqual(await trialsOf(dirname(path), basename(path)));
    });
  },
);

describe('a run that 0.6.0 stored in parts', () => {
  const path = join(RELEASED, 'format-9/runs/2027-01-01T22-37-19Z-long-pings');
  const lines = async () => (await readFile(join(path, 'trials.csv'), 'utf8')).trimEnd().split('\r\n');
  const imported = async (rows: string[]) =>
    runInfo(folder, await importOne(folder, fileOf(rows.join('\n')), BY));
  const cluster = async () => (await runInfo(dirname(path), basename(path))).experiment.cluster;

  it('is imported exactly, in any order of rows', async () => {
    const [header, ...rows] = await lines();
    const { experiment, thinned } = await imported([header, ...rows.toReversed()]);
    expect([experiment.cluster, thinned]).toEqual([await cluster(), undefined]);
  });

  it('is imported with unknown delays if it was stopped after one trial', async () => {
    const { summary, unknownSettings } = await imported((await lines()).slice(0, 2));
    expect([summary?.trials, unknownSettings]).toEqual([1, ['cluster.places']]);
  });

  it('is rebuilt exactly if experiment.json is lost', async () => {
    await cp(join(path, 'trials.csv'), join(folder, basename(path), 'trials.csv'));
    expect((await runInfo(folder, basename(path))).experiment.cluster).toEqual(await cluster());
  });

  it('never gets the version that imported it', async () => {
    const unnamed = await imported(await lines());
    const named = await imported([await exported(path, 'trials')]);
    for (const kind of ['trials', 'compact']) {
      expect(distinct(await exported(join(folder, unnamed.runId), kind), 'raft_lab_version')).toEqual(['']);
      expect(distinct(await exported(join(folder, named.runId), kind), 'raft_lab_version')).toEqual([
        '0.6.0',
      ]);
    }
  });
});

describe('a sweep of 0.6.0', () => {
  const sweeps = join(RELEASED, 'format-9/sweeps');
  const sweepId = '2027-01-01T22-37-39Z-simulated-sweep';
  const cell = join(sweeps, sweepId, 'cells/cell-0000');

  it.each([
    ['cells', () => contentOf(exportSweep(sweeps, { sweepId, kind: 'cells' }, noReport))],
    ['trials', () => contentOf(exportSweep(sweeps, { sweepId, kind: 'trials' }, noReport))],
    ['trials of a cell', () => exported(cell, 'trials')],
    ['compact trials of a cell', () => exported(cell, 'compact')],
  ])('names itself and its version in its %s', async (_what, content) => {
    const csv = await content();
    expect([distinct(csv, 'sweep_id'), distinct(csv, 'raft_lab_version')]).toEqual([[sweepId], ['0.6.0']]);
    expect(rowsOf(csv)[0]['run_id']).toBe('cell-0000');
    expect(ambiguousIn(csv)).toEqual([]);
  });

  it.each([
    ['with sweep_id', (path: string) => exported(path, 'trials')],
    ['as 0.6.0 wrote them', (path: string) => readFile(join(path, 'trials.csv'), 'utf8')],
  ])('is told from other sweeps in sorted rows %s', async (_how, csvOf) => {
    const files = await Promise.all(
      readdirSync(sweeps).map((id) => csvOf(join(sweeps, id, 'cells/cell-0000'))),
    );
    const tables = files.map((csv) => csv.trimEnd().split('\r\n'));
    const rows = tables
      .flatMap((lines) => lines.slice(1))
      .sort()
      .reverse();
    const runIds = await importRun(folder, fileOf([tables[0][0], ...rows].join('\n')), BY);
    const infos = await Promise.all(runIds.map((runId) => runInfo(folder, runId)));
    expect(infos.map(({ summary }) => summary?.trials).sort()).toEqual(
      tables.map(({ length }) => length - 1).sort(),
    );
    expect(infos.flatMap(({ unknownSettings }) => unknownSettings)).toEqual([]);
  });

  it('is resumed with the version of each trial, which an import keeps', async () => {
    const { file } = await openCell(sweeps, { sweepId, cell: 0 });
    const resumed = new CellFolder(folder, file, new HeldFiles(), '0.7.0');
    await cp(cell, resumed.path, { recursive: true });
    const { length } = await resumed.recover();
    const [{ trial }] = simulateTrials({ experiment: file.experiment });
    await resumed.append([{ trial: { ...trial, runId: file.runId, trial: length }, terms: [] }]);
    for (const name of ['trials.csv', 'terms.csv'])
      expect(ambiguousIn(await readFile(join(resumed.path, name), 'utf8'))).toEqual([]);
    const runId = await importOne(folder, fileOf(await exported(resumed.path, 'trials')), BY);
    const rows = rowsOf(await exported(join(folder, runId), 'compact'));
    expect(rows.map((row) => row['raft_lab_version'])).toEqual([...Array(length).fill('0.6.0'), '0.7.0']);
  });
});
