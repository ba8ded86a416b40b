// @module-tag slow
import { cp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { parse } from 'csv-parse/sync';
import { beforeEach, expect, it } from 'vitest';
import { compareRuns } from '../../../src/lab/compare/compareRuns';
import { exportTogether } from '../../../src/lab/runs/exportRun';
import { importRun } from '../../../src/lab/runs/importRun';
import { loadTrials } from '../../../src/lab/runs/library';
import { openRun } from '../../../src/lab/runs/openRun';
import { poolTrials } from '../../../src/lab/runs/pool';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { SummaryBuilder } from '../../../src/lab/trial/summary';
import { FileTransfer } from '../../../src/service/windows/fileTransfer';
import { differenceBlocks } from '../../../src/shared/blocks/comparisonBlocks';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { folderForTest } from '../../folders';
import { trialWith } from '../trial/trials';

let root: string;

beforeEach(() => {
  root = folderForTest();
});

/** Stores a run with these downtimes in a folder called `name`. Its files have the id `measured`. */
async function store(name: string, downtimesMs: number[], { sweepId, ...settings } = {}) {
  const experiment = experimentSchema.parse({ seed: 1, ...settings });
  const recorder = await RunRecorder.create(folderForTest(), experiment, { version: '1.2.3' });
  const builder = new SummaryBuilder();
  for (const [trial, downtimeMs] of downtimesMs.entries()) {
    const record = trialWith({ runId: 'measured', trial, downtimeMs });
    builder.add(record);
    await recorder.append(record, []);
  }
  await recorder.finish(builder.digest(null));
  await cp(recorder.folder, join(root, name), { recursive: true });
  const path = join(root, name, 'experiment.json');
  const file = JSON.parse(await readFile(path, 'utf8'));
  await writeFile(path, JSON.stringify({ ...file, runId: 'measured', sweepId }));
}

const open = (...names: string[]) => Promise.all(names.map((name) => openRun(root, name)));
const csvOf = async (...names: string[]) =>
  text((await exportTogether(await open(...names), 'trials')).open());
const imported = (csv: string) => importRun(root, { fileName: 'a.csv', text: csv }, { version: '1.2.3' });
const importedDowntimes = async (csv: string) =>
  Promise.all(
    (await imported(csv)).map(async (id) => (await loadTrials(root, id)).map(({ downtimeMs }) => downtimeMs)),
  );

/** Checks that both CSV files and the pooled figures have exactly these trials, and returns the export's warnings. */
async function expectTogether(names: string[], downtimesMs: number[]) {
  const runs = await open(...names);
  for (const kind of ['trials', 'compact'] as const) {
    const file = await exportTogether(runs, kind);
    const rows = parse<Record<string, string>>(await text(file.open()), { columns: true });
    expect(rows.map((row) => Number(row['downtime_ms']))).toEqual(downtimesMs);
    expect(await file.rows).toBe(downtimesMs.length);
  }
  expect((await poolTrials(runs)).summary.trials).toBe(downtimesMs.length);
  const summary = await exportTogether(runs, 'summary');
  expect(JSON.parse(await text(summary.open())).trials).toBe(downtimesMs.length);
  return summary.warnings;
}

it.each([
  ['an exact copy', [201, 202], 'Run b repeats 2 trials of a.', [201, 202]],
  ['a shorter copy', [201], 'Run b repeats 1 trial of a.', [201, 202]],
  ['a resumed copy', [201, 202, 203], 'Run a repeats 2 trials of b.', [201, 202, 203]],
])('a run and %s count each trial once, and say so', async (_, copy, sentence, together) => {
  await store('a', [201, 202]);
  await store('b', copy);
  expect(await expectTogether(['a', 'b'], together)).toEqual([`${sentence} Each trial is exported once.`]);
});

it('a copy that has lost its experiment.json is still a copy', async () => {
  await store('a', [201, 202]);
  await store('b', [201, 202]);
  await rm(join(root, 'b', 'experiment.json'));
  await expectTogether(['a', 'b'], [201, 202]);
});

it('a cell that does not record its sweep is recognised in a copy of that sweep', async () => {
  const sweeps = 'test/fixtures/released/format-1/sweeps';
  const [sweep] = await readdir(sweeps);
  const cells = ['a', 'b'].map(async (name) => {
    await cp(join(sweeps, sweep!), join(root, name), { recursive: true });
    return openRun(join(root, name, 'cells'), 'cell-0001');
  });
  const [cell, copy] = await Promise.all(cells);
  expect((await poolTrials([cell!, copy!])).summary.trials).toBe((await poolTrials([cell!])).summary.trials);
});

it('the import of a run repeats its trials', async () => {
  await store('a', [201, 202]);
  await expectTogether(['a', ...(await imported(await csvOf('a')))], [201, 202]);
});

it('copies that were resumed separately keep their own trials, also through an import', async () => {
  await store('a', [201, 202, 203]);
  await store('b', [201, 302]);
  expect(await expectTogether(['a', 'b'], [201, 202, 203, 302])).toEqual([
    'Run b repeats 1 trial of a. Each trial is exported once.',
    'Runs a and b have different trials under the same run_id.',
  ]);
  expect(await importedDowntimes(await csvOf('a', 'b'))).toEqual([[201, 202, 203], [302]]);
});

it.each([
  ['trials', [301, 302], {}],
  ['settings', [201, 202], { trialCapMs: 9000 }],
  ['sweeps', [201, 202], { sweepId: 'another' }],
])('runs with the same id and other %s are not merged', async (_, downtimesMs, settings) => {
  await store('a', [201, 202]);
  await store('b', downtimesMs, settings);
  await expectTogether(['a', 'b'], [201, 202, ...downtimesMs]);
});

it('a file that has a run twice, as 0.8.0 exported it, gives two runs whose trials count once', async () => {
  await store('a', [201, 202]);
  const csv = await csvOf('a');
  const runIds = await imported(csv + csv.replace(/^.*\r\n/, ''));
  expect(runIds).toHaveLength(2);
  await expectTogether([...runIds], [201, 202]);
});

it('a window learns that its export has left out a copy', async () => {
  await store('a', [201]);
  await store('b', [201]);
  const transfer = new FileTransfer(await exportTogether(await open('a', 'b'), 'trials'), []);
  const outcome = await transfer.saveTo(() => Promise.resolve((content) => text(content)));
  expect(outcome).toMatchObject({ rows: 1, warnings: [expect.stringContaining('b repeats 1 trial')] });
});

it('a comparison warns of a copy, and pools its trials once', async () => {
  await store('a', [201, 202]);
  await store('b', [201, 202]);
  await store('c', [301], { seed: 2 });
  const request = { baseline: 'a', trials: 'all' } as const;
  const blocks = differenceBlocks(await compareRuns(root, { ...request, runIds: ['a', 'b'] }));
  expect(JSON.stringify(blocks)).toContain('Run b repeats 2 trials of a. They are not independent samples.');
  const { runs } = await compareRuns(root, { ...request, runIds: ['a', 'c'], pooled: [['a', 'b']] });
  expect(runs.map(({ trials }) => trials)).toEqual([2, 1]);
});
