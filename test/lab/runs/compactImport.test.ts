// @module-tag slow
import { basename } from 'node:path';
import { text } from 'node:stream/consumers';
import { beforeEach, describe, expect, it } from 'vitest';
import { quotedRows } from '../../../src/lab/runs/csvLines';
import { exportRun, exportTogether } from '../../../src/lab/runs/exportRun';
import { importRun } from '../../../src/lab/runs/importRun';
import { loadRun, runInfo } from '../../../src/lab/runs/library';
import { openRun } from '../../../src/lab/runs/openRun';
import { poolTrials } from '../../../src/lab/runs/pool';
import { runSimulation } from '../../../src/lab/simulation/runSimulation';
import { SimulatorPool } from '../../../src/lab/simulation/simulatorPool';
import { runLine } from '../../../src/main/cli/printed/library';
import { csvRows } from '../../../src/shared/basics/csv';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { doubtOn } from '../../../src/shared/predict/doubtfulTrials';
import { EXPERIMENT_KINDS } from '../../../src/shared/experiment/experimentKinds';
import { summaryAsText } from '../../../src/terminal/io/runSummary';
import { folderForTest } from '../../folders';
import { simulated } from '../simulation/experiments';
import { trialWith } from '../trial/trials';
import { importOne } from './importOne';
import { storeRun } from './storeRun';

const BY = { version: '1' };
/** The number of columns in the compact CSV of 0.10.0. */
const RELEASED_COLUMNS = 32;

let folder: string;
beforeEach(() => {
  folder = folderForTest();
});

async function stored(given: object = {}, cluster: object = {}): Promise<string> {
  const { runFolder } = await runSimulation({
    experiment: simulated({ trials: 40, ...given }, { electionTimeoutMaxMs: 170, ...cluster }),
    runsFolder: folder,
    version: '1',
    signal: new AbortController().signal,
    onProgress: () => undefined,
    simulators: new SimulatorPool(null),
  });
  return basename(runFolder!);
}

const opened = (...runIds: string[]) => Promise.all(runIds.map((runId) => openRun(folder, runId)));
const csvOf = async (kind: 'compact' | 'trials', ...runIds: string[]) =>
  text((await exportTogether(await opened(...runIds), kind)).open());
const bring = (csv: string) => importOne(folder, { fileName: 'x.csv', text: csv }, BY);
const asReleased = (csv: string) => csvRows(quotedRows(csv).map((row) => row.slice(0, RELEASED_COLUMNS)));

async function resultsOf(runId: string) {
  const { summary, spread, rates } = await loadRun(folder, runId);
  const { splitVoteRate, downtimeMs, downtimeIntervals, termsUsed, capped, clean, clients } = summary;
  return {
    splitVoteRate,
    downtimeMs,
    downtimeIntervals,
    termsUsed,
    capped,
    clean,
    spread,
    rates,
    clients: clients?.downtimeMs,
  };
}

describe('an imported compact CSV', () => {
  it.each(EXPERIMENT_KINDS)('has the rate and the downtimes of its source: %s', async (kind) => {
    const source = await stored({ kind, trials: 12 }, { clientLoadPerSecond: 20 });
    expect(await resultsOf(await bring(await csvOf('compact', source)))).toEqual(await resultsOf(source));
  });

  it('keeps the machine’s added delay, on which a doubt can rest', async () => {
    const trials = Array.from({ length: 30 }, (_, trial) => trialWith({ trial, addedDelayMs: 25 }));
    const { runId } = await storeRun(folder, experimentSchema.parse({}), trials);
    const imported = await loadRun(folder, await bring(await csvOf('compact', runId)));
    expect(doubtOn(imported)).toMatch(/too narrow for this machine/);
  });

  it('keeps capped trials, with and without a split vote', async () => {
    const source = await stored({ trialCapMs: 400, trials: 200 }, { loss: 0.3 });
    const results = await resultsOf(source);
    expect(results.splitVoteRate.unknown).toBeGreaterThan(0);
    expect(results.capped).toBeGreaterThan(results.splitVoteRate.unknown!);
    expect(await resultsOf(await bring(await csvOf('compact', source)))).toEqual(results);
  });

  it.each(['compact', 'trials'] as const)(
    'has unknown terms and leaders, also from its %s export',
    async (kind) => {
      const nodeTimeouts = [{ node: 1, range: { minMs: 140, maxMs: 160 } }];
      const source = await stored({ kind: 'leader-pause', conditions: { nodeTimeouts } });
      const again = await bring(await csvOf(kind, await bring(await csvOf('compact', source))));
      expect(await resultsOf(again)).toEqual(await resultsOf(source));
      const { summary, experiment } = await loadRun(folder, again);
      expect(summary).toMatchObject({
        firstTermSplitRate: { value: null },
        failedTerms: { split: null, lost: null },
      });
      const lines = summaryAsText(summary, experiment);
      for (const name of ['First-term split rate', 'Who wins', 'Failed terms', 'Leaders replaced'])
        expect(lines).toMatch(new RegExp(`${name}\\W+(?:\\d+m\\W*)*n/a`));
    },
  );

  it('is told from whole runs in one full CSV', async () => {
    const [first, last] = [await stored(), await stored({ seed: 3 })];
    const compact = await bring(await csvOf('compact', await stored({ seed: 2 })));
    const runIds = await importRun(
      folder,
      { fileName: 'x.csv', text: await csvOf('trials', first, compact, last) },
      BY,
    );
    const summaryOf = async (runId: string) => ({
      ...(await loadRun(folder, runId)).summary,
      runFolder: null,
    });
    expect(await Promise.all(runIds.map(summaryOf))).toEqual(
      await Promise.all([first, compact, last].map(summaryOf)),
    );
  });

  it('of several runs gives each its name, settings and results', async () => {
    const sources = [
      await stored({ name: 'a "b" = c' }),
      await stored({ name: 'd', trialCapMs: 9000 }, { preVote: true }),
    ];
    const runIds = await importRun(
      folder,
      { fileName: 'x.csv', text: await csvOf('compact', ...sources) },
      BY,
    );
    const whole = async (runId: string) => [
      (await runInfo(folder, runId)).experiment,
      await resultsOf(runId),
    ];
    expect(await Promise.all(runIds.map(whole))).toEqual(await Promise.all(sources.map(whole)));
  });

  it.each([(csv: string) => csv, asReleased])('does not count beside its source: %#', async (edit) => {
    const source = await stored();
    const { summary } = await poolTrials(
      await opened(source, await bring(edit(await csvOf('compact', source)))),
    );
    expect(summary.trials).toBe(40);
  });

  it.each(['compact', 'trials'] as const)(
    'of 0.10.0 has no default for what it lacks, nor has its %s export',
    async (kind) => {
      const source = await stored(
        { seed: 5, trialCapMs: 9000, conditions: { down: [2], leader: 1 } },
        { preVote: true },
      );
      const once = await bring(asReleased(await csvOf('compact', source)));
      for (const runId of [once, await bring(await csvOf(kind, once))]) {
        const info = await runInfo(folder, runId);
        expect(await resultsOf(runId)).toEqual(await resultsOf(source));
        expect(info.unknownSettings).toEqual(
          expect.arrayContaining([
            'seed',
            'trialCapMs',
            'conditions.down',
            'conditions.leader',
            'conditions.links',
          ]),
        );
        expect(runLine(info)).toMatch(/PreVote on.*seed unknown/);
      }
    },
  );

  it.each([
    ['a missing setting', (csv: string) => csv.replace(',stall,', ',pause,'), /no column stall\./],
    ['an empty split vote', (csv: string) => csv.replace(/,1,[01],/, ',1,,'), /^Line 3, column split_vote/],
    [
      'an empty downtime',
      (csv: string) => csv.replace(/(,1,[01],)[\d.]+/, '$1'),
      /^Line 3, column downtime_ms/,
    ],
    [
      'damaged settings',
      (csv: string) => csv.replace('trials=40', 'trials=4o'),
      /^Line 2, column other_settings: trials=4o/,
    ],
    ['an unknown setting', (csv: string) => csv.replace('trials=40', 'trails=40'), /^Line 2: .*trails/],
  ])('is refused with %s', async (_what, edit, words) => {
    await expect(bring(edit(await csvOf('compact', await stored())))).rejects.toThrow(words);
  });
});

describe.each(['compact', 'trials'] as const)('the start of a run from a %s CSV', (kind) => {
  const START = '2020-02-03T04:05:06.000Z';
  async function startOf(runId: string): Promise<unknown> {
    const file = await exportRun(folder, { runId, kind: 'json' }, () => Promise.reject(new Error()));
    return JSON.parse(await text(file.open())).startedAt;
  }

  it.each([
    ['2020-02-03T04-05-06Z-narrow', '', START],
    ['cell-0001', '2020-02-03T04-05-06Z-widths', START],
    ['mine', '', null],
    ['2020-13-45T04-05-06Z-narrow', '', null],
  ])('follows from the ids %s %s, also in a second import', async (runId, sweepId, start) => {
    const [header = [], ...rows] = quotedRows(await csvOf(kind, await stored({ trials: 2 })));
    const edited = rows.map((row) => row.with(0, runId).with(header.indexOf('sweep_id'), sweepId));
    const once = await bring(csvRows([header, ...edited]));
    const twice = await bring(await csvOf(kind, once));
    expect([await startOf(once), await startOf(twice)]).toEqual([start, start]);
    if (start !== null) expect((await runInfo(folder, once)).startedAt).toBe(start);
  });
});
