import { mkdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { compareRuns } from '../../../src/lab/compare/compareRuns';
import { listRuns, loadRun } from '../../../src/lab/runs/library';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { deleteRun } from '../../../src/lab/runs/trash';
import { SummaryBuilder } from '../../../src/lab/trial/summary';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import type { RunInfo } from '../../../src/shared/results/runs/run';
import { trialWith } from '../trial/trials';
import { folderForTest } from '../../folders';
import { storeRun } from './storeRun';

const TRIALS = 30;

let runsFolder: string;
let runId: string;
let whole: RunInfo;

beforeEach(async () => {
  runsFolder = folderForTest();
  const experiment = experimentSchema.parse({ name: 'narrow', seed: 7, trials: TRIALS, trialCapMs: 9000 });
  const trials = Array.from({ length: TRIALS }, (_, trial) =>
    trialWith({ trial, seed: 7, downtimeMs: 100 + trial }),
  );
  ({ runId } = await storeRun(runsFolder, experiment, trials, '0.1.0'));
  whole = await listed();
});

const file = (name: string): string => join(runsFolder, runId, name);

async function listed(): Promise<RunInfo> {
  const [run, ...others] = await listRuns(runsFolder);
  expect(others).toEqual([]);
  return run!;
}

/** Leaves so many rows of trials.csv, and a part of the next. */
async function cutTrials(rows: number): Promise<void> {
  const lines = (await readFile(file('trials.csv'), 'utf8')).split('\r\n');
  await truncate(file('trials.csv'), lines.slice(0, rows + 1).join('\r\n').length + 10);
}

type Damaged = readonly [how: string, damage: (name: string) => Promise<void>];
const WAYS: readonly Damaged[] = [
  ['empty', (name) => writeFile(file(name), '')],
  ['cut off', (name) => truncate(file(name), 100)],
  ['missing', (name) => rm(file(name))],
];

describe('a run whose summary.json is', () => {
  it.each(WAYS)('%s is fully recovered from its trials', async (_how, damage) => {
    await damage('summary.json');
    expect(await listed()).toEqual(whole);
  });
});

describe('a run whose experiment.json is', () => {
  it.each(WAYS)('%s recovers its settings from trials.csv', async (_how, damage) => {
    await damage('experiment.json');
    const { experiment, summary, name, startedAt, damage: told } = await listed();
    expect(experiment).toMatchObject({ seed: 7, cluster: whole.experiment.cluster });
    expect({ name, summary }).toEqual({ name: 'narrow', summary: whole.summary });
    expect(startedAt.slice(0, 19)).toBe(whole.startedAt.slice(0, 19));
    expect(told).toMatchObject({ trialsLeft: TRIALS, settings: 'rebuilt' });
    expect((await loadRun(runsFolder, runId)).summary.trials).toBe(TRIALS);
  });
});

describe('a run whose trials.csv is', () => {
  it('truncated keeps the remaining trials and reports their number', async () => {
    await cutTrials(22);
    const { summary, damage } = await listed();
    expect(summary).toMatchObject({ trials: 22, downtimeMs: { max: 121 } });
    expect(damage).toMatchObject({ trialsLeft: 22, settings: 'whole' });
    expect(damage?.words).toBe('trials.csv is truncated: 22 of 30 trials are left.');
  });

  it('truncated is detected even if summary.json predates the recorded file size', async () => {
    const { trialsBytes, ...earlier } = JSON.parse(await readFile(file('summary.json'), 'utf8')) as Record<
      string,
      unknown
    >;
    expect(trialsBytes).toBeGreaterThan(0);
    await writeFile(file('summary.json'), JSON.stringify(earlier));
    expect(await listed()).toEqual(whole);
    await cutTrials(29);
    expect((await listed()).damage?.words).toMatch(/29 of 30 trials are left/);
  });

  it('missing keeps its stored summary, but cannot be opened or compared', async () => {
    await rm(file('trials.csv'));
    const { summary, damage } = await listed();
    expect(summary).toEqual(whole.summary);
    expect(damage?.words).toMatch(/^trials\.csv of run .* is missing: 0 of 30 trials are left\.$/);
    const refused = /^trials\.csv of run .* is missing/;
    await expect(loadRun(runsFolder, runId)).rejects.toThrow(refused);
    const both = { runIds: [runId, runId], baseline: runId };
    await expect(compareRuns(runsFolder, { ...both, trials: 'all' })).rejects.toThrow(refused);
  });
});

it('a run whose trials.csv is a folder does not break the run list', async () => {
  await rm(file('trials.csv'));
  await mkdir(file('trials.csv'));
  expect((await listed()).damage?.words).toMatch(/^trials\.csv cannot be read: .*0 of 30 trials are left/);
});

it('a run whose trials.csv was overwritten by a spreadsheet can be opened', async () => {
  const text = await readFile(file('trials.csv'), 'utf8');
  const saved = text.replaceAll(',', ';').replaceAll('true', 'WAHR').replaceAll('false', 'FALSCH');
  await writeFile(file('trials.csv'), `\uFEFF${saved}`);
  const { summary, damage } = await listed();
  expect(damage).toBeNull();
  expect(summary).toEqual(whole.summary);
  expect((await loadRun(runsFolder, runId)).summary.downtimeMs).toEqual(whole.summary!.downtimeMs);
});

it('a completely unreadable run is listed and can be deleted', async () => {
  for (const name of ['experiment.json', 'trials.csv', 'summary.json']) await writeFile(file(name), '');
  const { summary, damage } = await listed();
  expect(summary).toBeNull();
  expect(damage).toMatchObject({ trialsLeft: 0, settings: 'lost' });
  expect(damage?.words).not.toMatch(/of \d+ trials/);
  await deleteRun(runsFolder, runId);
  expect(await listRuns(runsFolder)).toEqual([]);
});

it('a run name with terminal escape sequences is sanitised', async () => {
  const text = await readFile(file('experiment.json'), 'utf8');
  await writeFile(file('experiment.json'), text.replaceAll('"narrow"', String.raw`"\u001b[31mred\u001b[2J"`));
  expect((await listed()).name).toBe('[31mred [2J');
});

it('a leader pause whose summary predates the replacement rate gets it from its trials', async () => {
  const experiment = experimentSchema.parse({ kind: 'leader-pause', trials: 1 });
  const recorder = await RunRecorder.create(runsFolder, experiment, { version: '0.2.0' });
  const record = trialWith({ runId: recorder.runId, kind: 'leader-pause' });
  const builder = new SummaryBuilder();
  builder.add(record);
  await recorder.append(record, []);
  const digest = builder.digest(recorder.folder);
  await recorder.finish({ ...digest, summary: { ...digest.summary, oldLeader: undefined } });
  const run = (await listRuns(runsFolder)).find((info) => info.runId === recorder.runId);
  expect(run).toMatchObject({ damage: null, summary: { oldLeader: { replaced: { successes: 1, n: 1 } } } });
});
