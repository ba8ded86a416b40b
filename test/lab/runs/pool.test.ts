import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { computePrediction } from '../../../src/lab/predict/computePrediction';
import { runReportPage } from '../../../src/lab/report/runPage';
import { readRunReport } from '../../../src/lab/report/runReport';
import { exportRun, exportTogether } from '../../../src/lab/runs/exportRun';
import { loadRun, runInfo } from '../../../src/lab/runs/library';
import { openRun } from '../../../src/lab/runs/openRun';
import { poolTrials } from '../../../src/lab/runs/pool';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { RunLog } from '../../../src/lab/runs/runLog';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { runLine } from '../../../src/main/cli/printed/library';
import { summaryAsJson, summaryAsText } from '../../../src/terminal/io/runSummary';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { unfinishedInWords } from '../../../src/shared/results/runStatistics';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { folderForTest } from '../../folders';

async function stored(seed, trials, until?, isStopped = false) {
  const folder = folderForTest();
  const cluster = { ...FIRST_SETTINGS, electionTimeoutMaxMs: 200, clientLoadPerSecond: 0 };
  const experiment = experimentSchema.parse({
    engine: 'simulation',
    cluster,
    seed,
    trials: isStopped ? 1000 : trials,
  });
  const recorder = await RunRecorder.create(folder, experiment, { version: 'test' });
  const log = new RunLog(experiment, recorder, () => undefined, until);
  await log.add(
    [...simulateTrials({ experiment: { ...experiment, trials }, runId: recorder.runId })],
    'untilEnough',
  );
  if (isStopped) await log.runTrial(() => Promise.resolve({ isCutOff: true, records: null }));
  const summary = await log.end(isStopped ? 'stopped' : 'done', null);
  return { ...(await openRun(folder, recorder.runId)), runsFolder: folder, summary };
}

const rowsOf = async (file) => parse<Record<string, string>>(await text(file.open()), { columns: true });
const noReport = () => Promise.reject(new Error('A CSV needs no report.'));

it.each([
  ['trials', 97],
  ['compact', 36],
] as const)(
  'the %s CSV of several runs has the trials that their pooled rate counts',
  async (kind, columns) => {
    const runs = [await stored(1, 50), await stored(2, 20)];
    const { splitVoteRate } = (await poolTrials(runs)).summary;
    const file = await exportTogether(runs, kind);
    const rows = await rowsOf(file);
    expect([await file.rows, rows.length, splitVoteRate.n]).toEqual([70, 70, 70]);
    expect(Object.keys(rows[0]!)).toHaveLength(columns);
    expect(splitVoteRate.successes).toBeGreaterThan(10);
    expect(rows.reduce((sum, row) => sum + Number(row['split_vote']), 0)).toBe(splitVoteRate.successes);
  },
);

it.each([30, 31])(
  'a file without its last %i columns gains split_vote when it is exported',
  async (missing) => {
    const { folder, runsFolder, runId } = await stored(1, 30);
    const path = join(folder, 'trials.csv');
    const whole = await readFile(path, 'utf8');
    await writeFile(path, whole.replaceAll(new RegExp(`(,[^,\r\n]*){${missing}}\r\n`, 'g'), '\r\n'));
    expect(await readFile(path, 'utf8')).not.toContain('split_vote');
    expect(await text((await exportRun(runsFolder, { runId, kind: 'trials' }, noReport)).open())).toBe(whole);
  },
);

it('a run ends once its target is decided, counting earlier trials', async () => {
  const trialsWith = async (earlier) =>
    (await stored(1, 300, { target: { rate: 0.01, ...earlier } })).summary.trials;
  expect(await trialsWith({ splits: 0, trials: 0 })).toBe(100);
  expect(await trialsWith({ splits: 20, trials: 60 })).toBe(40);
});

it('the number of unfinished trials survives loading, and adds up in a pool', async () => {
  const runs = [await stored(1, 3, undefined, true), await stored(2, 4, undefined, true), await stored(3, 5)];
  expect((await loadRun(runs[0]!.runsFolder, runs[0]!.runId)).summary.unfinished).toBe(1);
  expect((await poolTrials(runs)).summary).toMatchObject({ trials: 12, unfinished: 2 });
  expect((await poolTrials(runs.slice(2))).summary).not.toHaveProperty('unfinished');
});

it('the end of a run is remarked on only if a trial that it cut off may count', () => {
  expect(unfinishedInWords({ unfinished: 23, capped: 0 })).toBeNull();
  expect(unfinishedInWords({ capped: 2 })).toBeNull();
  expect(unfinishedInWords({ unfinished: 23, capped: 2 })).toMatch(
    /^The run ended during 23 trials\. Any that/,
  );
});

it.each([
  ['no rate for a handful of trials before a stop', 19, true, false],
  ['the rate of a longer stopped run', 20, true, true],
  ['the rate of a small run that was completed', 10, false, true],
])('the terminal, the list of runs and the report state %s', async (_, trials, isStopped, hasRate) => {
  const { summary, file, runsFolder, runId } = await stored(1, trials, undefined, isStopped);
  const report = await readRunReport(runsFolder, runId, computePrediction, () => ({}));
  for (const shown of [summaryAsText(summary, file.experiment), runReportPage(report)]) {
    expect(shown.includes(`stopped after ${trials} trials; a rate needs 20`)).toBe(!hasRate);
    expect(new RegExp(`% · \\d+ of ${trials}\\b`).test(shown)).toBe(hasRate);
    expect(shown).not.toContain('The run ended during');
  }
  expect(runLine(await runInfo(runsFolder, runId)).includes('split votes n/a')).toBe(!hasRate);
  expect(summaryAsJson(summary)['unfinished']).toBe(isStopped ? 1 : undefined);
});
