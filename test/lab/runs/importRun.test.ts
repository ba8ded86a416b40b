// @module-tag slow
import { readdir, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { Readable } from 'node:stream';
import { beforeEach, describe, expect, it } from 'vitest';
import { exportRun } from '../../../src/lab/runs/exportRun';
import { importFile, importRun } from '../../../src/lab/runs/importRun';
import { loadRun, loadTrials, runInfo } from '../../../src/lab/runs/library';
import { TERMS_HEADER } from '../../../src/lab/runs/termsCsv';
import { recordsHeader, TRIALS_HEADER } from '../../../src/lab/runs/trialsCsv';
import { runSimulation } from '../../../src/lab/simulation/runSimulation';
import { SimulatorPool } from '../../../src/lab/simulation/simulatorPool';
import { EXPERIMENT_KINDS, KIND_TRAITS } from '../../../src/shared/experiment/experimentKinds';
import type { NOT_MEASURED } from '../../../src/shared/results/trialColumns';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';
import { simulated } from '../simulation/experiments';
import { trialWith } from '../trial/trials';
import { folderForTest } from '../../folders';
import { formatTrials } from './recordsCsv';
import { importOne } from './importOne';

const BY = { version: '0.1.0' };

let runsFolder: string;
beforeEach(() => {
  runsFolder = folderForTest();
});

const csvOf = (trials: readonly TrialRecord[]): string => recordsHeader() + formatTrials(trials);
const bring = (csv: string): Promise<string> => importOne(runsFolder, { fileName: 'x.csv', text: csv }, BY);

/** A simulated run on disk, as a person exports it. */
async function exported(given: object, load = 0): Promise<{ readonly runId: string; readonly csv: string }> {
  const { runFolder } = await runSimulation({
    experiment: simulated({ trials: 12, ...given }, { clientLoadPerSecond: load, loss: 0.02 }),
    runsFolder,
    version: '0.1.0',
    signal: new AbortController().signal,
    onProgress: () => undefined,
    simulators: new SimulatorPool(null),
  });
  const runId = basename(runFolder!);
  const file = await exportRun(runsFolder, { runId, kind: 'trials' }, () => Promise.reject(new Error()));
  return { runId, csv: await text(Readable.from(file.open())) };
}

describe('a trials CSV that was exported', () => {
  it.each(
    EXPERIMENT_KINDS.flatMap((kind) => [
      { kind, load: 0 },
      { kind, load: 40 },
    ]).filter(({ kind, load }) => kind !== 'workload' || load > 0),
  )('is imported as the same run: $kind, $load commands per second', async ({ kind, load }) => {
    const { runId, csv } = await exported({ kind }, load);
    const again = await bring(csv);
    const { summary, spread, rates, trials } = await loadRun(runsFolder, runId);
    expect(await loadRun(runsFolder, again)).toMatchObject({
      summary: { ...summary, runFolder: join(runsFolder, again) },
      spread,
      rates,
      trials,
    });
    expect(await loadTrials(runsFolder, again)).toEqual(
      (await loadTrials(runsFolder, runId)).map((trial) => ({ ...trial, runId: again })),
    );
  });

  it.each(EXPERIMENT_KINDS)(
    'from real nodes is imported with everything that its rows record: %s',
    async (kind) => {
      const measured = {
        observedMs: 2000.125,
        spuriousElections: 7,
        spuriousLateHeartbeat: 1,
        spuriousLostDatagrams: 2,
        spuriousStall: 1,
        spuriousPaused: 1,
        spuriousAsymmetricLink: 1,
        termInflation: 3,
        leaderDeposed: true,
        clientDowntimeMs: 210.5,
        acknowledgedCommands: 400,
        commitP50Ms: 3.25,
        commitP99Ms: 9.125,
        commitMsCounts: '390x3.25 10x9.125',
      } satisfies Record<keyof typeof NOT_MEASURED, number | boolean | string>;
      const given = { kind, preVote: true, checkQuorum: true, latency: '15+1%:uniform:100:200', loss: 0.01 };
      const trials = [0, 1, 2].map((trial) => trialWith({ trial, ...given, ...measured }));
      const runId = await bring(csvOf(trials));
      expect(await loadTrials(runsFolder, runId)).toEqual(trials.map((trial) => ({ ...trial, runId })));
      expect((await runInfo(runsFolder, runId)).experiment).toMatchObject({ kind, engine: 'processes' });
    },
  );

  it.each(EXPERIMENT_KINDS)('is imported if faults and a short cap disturbed it: %s', async (kind) => {
    const timeline = [{ atMs: 50, action: { type: 'crash', node: 2 } }];
    const outageMs = KIND_TRAITS[kind].outage ? 100 : null;
    const { csv } = await exported(
      { kind, trials: 40, trialCapMs: 420, outageMs, conditions: { timeline } },
      10,
    );
    expect(await loadTrials(runsFolder, await bring(csv))).toHaveLength(40);
  });

  it('preserves the observation time and the number of acknowledged commands', async () => {
    const { csv } = await exported({ kind: 'workload', observeMs: 2000 }, 100);
    const { experiment } = await runInfo(runsFolder, await bring(csv));
    expect(experiment).toMatchObject({ kind: 'workload', observeMs: 2000 });
    expect(experiment.cluster.clientLoadPerSecond).toBeGreaterThan(90);
    expect(experiment.cluster.clientLoadPerSecond).toBeLessThan(110);
  });

  it('from a workload that predates client metrics can be imported', async () => {
    const runId = await bring(csvOf([trialWith({ kind: 'workload' })]));
    expect(await loadTrials(runsFolder, runId)).toHaveLength(1);
  });
});

describe('a trials CSV that was re-saved', () => {
  const trials = [0, 1].map((trial) => trialWith({ trial, latency: '0.5', downtimeMs: 200.125 + trial }));
  const ours = csvOf(trials);
  const rowsOf = (csv: string): string[][] =>
    csv
      .trimEnd()
      .split('\r\n')
      .map((line) => line.split(','));
  /** Each field but those of the header, as another program writes it. */
  const savedAs = (field: (text: string) => string, delimiter = ',', lineEnd = '\n'): string =>
    rowsOf(ours)
      .map((row, i) => row.map((text) => (i === 0 ? text : field(text))).join(delimiter) + lineEnd)
      .join('');
  const capitals = (text: string): string => (/^(true|false)$/.test(text) ? text.toUpperCase() : text);
  const german = (text: string): string =>
    text
      .replace(/^true$/, 'WAHR')
      .replace(/^false$/, 'FALSCH')
      .replace(/^(\d+)\.(\d+)$/, '$1,$2');
  const pandas = (text: string): string =>
    text
      .replace(/^(true|false)$/, (word) => word.charAt(0).toUpperCase() + word.slice(1))
      .replace(/^2$/, '2.0');
  const r = (text: string): string =>
    text === '' ? 'NA' : /^[\d.]+$/.test(text) ? text : `"${capitals(text)}"`;
  const withIndex = savedAs(pandas)
    .split('\n')
    .map((line, i) => (line === '' ? '' : `${i === 0 ? '' : i - 1},${line}`))
    .join('\n');
  const withRowNames = savedAs(r, ' ')
    .trimEnd()
    .split('\n')
    .map((line, i) => (i === 0 ? line : `"${i}" ${line}`))
    .join('\n');

  it.each([
    ['a spreadsheet', Buffer.from(`\uFEFF${savedAs(capitals, ',', '\r\n')}`)],
    ['two programs, each with its mark', Buffer.from(`\uFEFF\uFEFF${savedAs(capitals)}`)],
    ['a German spreadsheet', Buffer.from(savedAs(german, ';', '\r\n'), 'latin1')],
    ['a spreadsheet as Unicode text', Buffer.from(`\uFEFF${savedAs(german, '\t', '\r\n')}`, 'utf16le')],
    ['a spreadsheet with empty rows behind', Buffer.from(`${savedAs(capitals)},,,,\r\n,,,,\r\n`)],
    ['a spreadsheet with a title', Buffer.from(`Our trials\r\n\r\n${savedAs(capitals, ',', '\r\n')}`)],
    ['a spreadsheet that names what is between its cells', Buffer.from(`sep=;\r\n${savedAs(german, ';')}`)],
    ['a table with blank rows', Buffer.from(`${ours},,,\n,,,\n`)],
    ['an editor, with a line of blanks', Buffer.from(ours.replace('\n', '\n  \n'))],
    ['an editor, with blanks after commas', Buffer.from(ours.replaceAll(',', ', '))],
    ['an editor, with blanks around a word', Buffer.from(ours.replace('kill', ' kill '))],
    [
      'a database, with a header in capitals',
      Buffer.from(ours.replace(/.*/, (header) => header.toUpperCase())),
    ],
    ['R with names of rows', Buffer.from(withRowNames)],
    ['pandas', Buffer.from(savedAs(pandas))],
    ['pandas with its index', Buffer.from(withIndex)],
    ['R', Buffer.from(savedAs(r))],
    ['an editor that leaves out the last line break', Buffer.from(ours.trimEnd())],
  ])('is imported intact from %s', async (_program, bytes) => {
    const path = join(runsFolder, 'saved.csv');
    await writeFile(path, bytes);
    const [runId] = await importFile(runsFolder, path, BY);
    expect(await loadTrials(runsFolder, runId)).toEqual(trials.map((trial) => ({ ...trial, runId })));
  });
});

it.each<[string, (csv: string) => string]>([
  ['CR alone', (csv) => csv.replaceAll('\r\n', '\r')],
  ['blank lines', (csv) => `\n${csv.replaceAll('\r\n', '\n \t\n')}   `],
  ['a header in capitals', (csv) => csv.replace(recordsHeader(), recordsHeader().toUpperCase())],
])('a trials CSV with %s is imported with the same trials', async (_what, saved) => {
  // Longer than one piece of the file.
  const trials = Array.from({ length: 600 }, (_, trial) => trialWith({ trial }));
  const runId = await bring(saved(csvOf(trials)));
  expect(await loadTrials(runsFolder, runId)).toEqual(trials.map((trial) => ({ ...trial, runId })));
});

describe('nothing is left of an import', () => {
  const good = formatTrials([trialWith()]);

  it.each([
    ['another file', 'a,b\n1,2\n', /Line 1: there is no column run_id/],
    ['a sweep’s compact table', 'cell,nodes,state,trials,clean,raft_lab_version\n', /is a sweep’s cells CSV/],
    ['a terms CSV', TERMS_HEADER, /is a terms CSV.*--csv full/],
    ['manual elections', 'recovered_at,cause,downtime_ms,new_leader\n', /is a table of manual elections/],
    ['a watch', 'time,event,member,term,gap_ms,pause_ms\n', /events in a watched cluster/],
    ['a chart', 'downtime_ms,share,raft_lab_version\n', /is the data of a chart/],
    ['trials without a column', TRIALS_HEADER.replace('seed,', ''), /there is no column seed\./],
    [
      'a downtime that contradicts the recovery',
      csvOf([trialWith({ recoveredMs: 1215.83, downtimeMs: 215_828 })]),
      /^Line 2: downtime_ms is 215828, but .* is 215\.83\. .*thousands separator/,
    ],
    ['an election after the recovery', csvOf([trialWith({ electedMs: 1_180_125 })]), /elected_ms is 1180125/],
    ['a median above the p99', csvOf([trialWith({ commitP50Ms: 3251, commitP99Ms: 9.12 })]), /commit_p50_ms/],
    [
      'several runs, of which the last has invalid settings',
      csvOf([trialWith(), trialWith({ runId: 'other', nodes: 99 })]),
      /^Line 3: .*nodes/,
    ],
    [
      'more runs than a sweep can have',
      csvOf(Array.from({ length: 2501 }, (_, run) => trialWith({ runId: `run-${run}` }))),
      /more than 2,500 runs/,
    ],
    ['a row without its run', csvOf([trialWith(), trialWith({ runId: '' })]), /^Line 3, column run_id/],
    ['an empty file', '', /is empty/],
    ['a file without trials', recordsHeader(), /no trials/],
    [
      'a trial that is there twice',
      recordsHeader() + good + good,
      /Line 3, column trial: trial 0 already appears above/,
    ],
    ['a run with two seeds', csvOf([trialWith(), trialWith({ trial: 1, seed: 2 })]), /Line 3, column seed/],
    [
      'an unknown word',
      recordsHeader() + good.replace(',kill,', ',reboot,'),
      /^Line 2, column crash_mode: expected kill.* or \w+, but the cell has "reboot"\.$/,
    ],
    [
      'a word for a number, below lines that end in CR',
      csvOf([trialWith(), trialWith({ trial: 1, downtimeMs: 777 })])
        .replace(',777,', ',soon,')
        .replaceAll('\r\n', '\r'),
      /^Line 3, column downtime_ms: expected a number, but the cell has "soon"\.$/,
    ],
    ['a row that is cut off', recordsHeader() + good + good.slice(0, 40), /Line 3 has \d+ fields/],
  ])('of %s', async (_what, csv, words) => {
    await expect(bring(csv)).rejects.toThrow(words);
    expect(await readdir(runsFolder)).toEqual([]);
  });

  it('that is interrupted', async () => {
    const path = join(runsFolder, 'long.csv');
    await writeFile(path, csvOf(Array.from({ length: 2000 }, (_, trial) => trialWith({ trial }))));
    const stop = new AbortController();
    const importing = importFile(runsFolder, path, BY, stop.signal);
    setImmediate(() => {
      stop.abort();
    });
    await expect(importing).rejects.toThrow('aborted');
    expect(await readdir(runsFolder)).toEqual(['long.csv']);
  });
});

it('unnamed runs that began in the same second are imported under their titles', async () => {
  const { runId, csv } = await exported({});
  const [first, second] = ['', '-2'].map((end) =>
    csv.replaceAll(runId, `2027-01-01T00-00-00Z-leader-crash${end}`),
  );
  const both = first! + second!.slice(second!.indexOf('\n') + 1);
  const ids = await importRun(runsFolder, { fileName: 'both.csv', text: both }, BY);
  const titled = { name: expect.stringMatching(/^Leader crash, 5 nodes/) };
  expect(await Promise.all(ids.map((id) => runInfo(runsFolder, id)))).toMatchObject([titled, titled]);
});
