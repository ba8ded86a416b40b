// @module-tag slow
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { loadTrials } from '../../../src/lab/runs/library';
import { runSimulation } from '../../../src/lab/simulation/runSimulation';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { countsOf, isEnough, stopRuleOf } from '../../../src/shared/results/stopRule';
import { summarise } from '../../../src/lab/trial/summary';
import type { MeasurementProgress } from '../../../src/shared/contract/measurement';
import { experimentSchema, type Experiment } from '../../../src/shared/experiment/experiment';
import type { RunSummary } from '../../../src/shared/results/runStatistics';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { folderForTest } from '../../folders';

let runsFolder: string;
beforeEach(() => {
  runsFolder = folderForTest();
});

function experimentOf(given: object = {}): Experiment {
  return experimentSchema.parse({
    engine: 'simulation',
    trials: 1300,
    seed: 3,
    cluster: { ...DEFAULT_SETTINGS, latency: { kind: 'fixed', ms: 15 } },
    ...given,
  });
}

function run(
  experiment: Experiment,
  options: {
    readonly signal?: AbortSignal;
    readonly onProgress?: (progress: MeasurementProgress) => void;
  } = {},
): Promise<RunSummary> {
  return runSimulation({
    experiment,
    runsFolder,
    version: '1.2.3',
    signal: new AbortController().signal,
    onProgress: () => undefined,
    ...options,
  });
}

const file = (summary: RunSummary, name: string): Promise<string> =>
  readFile(join(summary.runFolder!, name), 'utf8');

describe('a simulated run', () => {
  it('writes the same files as a real run', async () => {
    const experiment = experimentOf({ environment: { persist: { kind: 'fixed', ms: 2 } } });
    const summary = await run(experiment);
    const runId = summary.runFolder!.slice(runsFolder.length + 1);
    const trials = Array.from(simulateTrials({ experiment, runId }), ({ trial }) => trial);

    expect(summary).toEqual(summarise(trials, summary.runFolder));
    expect(JSON.parse(await file(summary, 'summary.json'))).toMatchObject(summary);
    expect(JSON.parse(await file(summary, 'experiment.json'))).toMatchObject({ experiment });
    const loaded = await loadTrials(runsFolder, runId);
    expect(loaded.map(({ trial }) => trial)).toEqual(trials.map(({ trial }) => trial));
    expect(loaded[7]).toMatchObject({ runId, engine: 'simulation', termsUsed: trials[7]!.termsUsed });
    const [header, ...terms] = (await file(summary, 'terms.csv'))
      .split('\r\n')
      .map((line) => line.split(','));
    const splits = terms.filter((term) => term[header!.indexOf('outcome')] === 'split');
    expect(splits).toHaveLength(summary.failedTerms.split);
  });

  it('is identical on any number of threads, except for its name', async () => {
    const texts = [1, 3].map(async (concurrency) => {
      const summary = await run(experimentOf({ concurrency }));
      const runId = summary.runFolder!.slice(runsFolder.length + 1);
      const [trials, terms] = await Promise.all([file(summary, 'trials.csv'), file(summary, 'terms.csv')]);
      return (trials + terms).replaceAll(runId, 'run');
    });
    expect(await texts[0]).toBe(await texts[1]);
  });

  it.each([
    { halfWidth: 0.02, minTrials: 100 },
    { downtime: 'p50', halfWidthMs: 4, minTrials: 100 },
    { downtime: 'p99', halfWidthMs: 60, minTrials: 100 },
  ] as const)(
    'ends with the first trial that makes it precise enough, on any number of threads: %j',
    async (precision) => {
      const runs = [1, 3].map(async (concurrency) => {
        const progress: MeasurementProgress[] = [];
        const experiment = experimentOf({ trials: undefined, precision, concurrency });
        const summary = await run(experiment, { onProgress: (one) => progress.push(one) });
        return { trials: await file(summary, 'trials.csv'), summary, last: progress.at(-1)! };
      });
      const [one, three] = await Promise.all(runs);
      const rows = (text: string) => text.split('\r\n').map((row) => row.slice(row.indexOf(',')));
      expect(rows(three!.trials)).toEqual(rows(one!.trials));
      const { summary, last } = one!;
      expect(summary.trials).toBeLessThan(20_000);
      expect(last).toMatchObject({ state: 'done', done: summary.trials, total: summary.trials });
      const stop = stopRuleOf(experimentOf({ trials: undefined, precision }));
      const before = (await loadTrials(runsFolder, summary.runFolder!.slice(runsFolder.length + 1))).slice(
        0,
        -1,
      );
      expect(isEnough(stop, countsOf(summary))).toBe(true);
      expect(isEnough(stop, countsOf(summarise(before, null)))).toBe(false);
    },
  );

  it('reports each trial exactly once in its progress', async () => {
    const told: MeasurementProgress[] = [];
    await run(experimentOf(), { onProgress: (progress) => told.push(progress) });
    expect(told[0]).toMatchObject({ state: 'running', done: 0, total: 1300, remainingMs: null });
    expect(told.at(-1)).toMatchObject({ state: 'done', done: 1300, remainingMs: null });
    const heard = told.flatMap(({ newTrials }) => newTrials.map(({ trial }) => trial));
    expect(heard).toEqual(Array.from({ length: 1300 }, (_, trial) => trial));
    expect(told.length).toBeLessThan(40);
    expect(told.at(-2)!.remainingMs).toBe(0);
  });

  it('keeps its finished trials when stopped', async () => {
    const stop = new AbortController();
    let last: MeasurementProgress | null = null;
    const summary = await run(experimentOf({ trials: 100_000 }), {
      signal: stop.signal,
      onProgress: (progress) => {
        last = progress;
        if (progress.done > 0) stop.abort();
      },
    });
    expect(summary.trials).toBe(500);
    expect(last).toMatchObject({ state: 'stopped', done: 500 });
    expect((await file(summary, 'trials.csv')).trimEnd().split('\n')).toHaveLength(501);
  });

  it('leaves no files when stopped before its first trial', async () => {
    const summary = await run(experimentOf(), { signal: AbortSignal.abort() });
    expect(summary).toMatchObject({ trials: 0, runFolder: null });
    expect(await readdir(runsFolder)).toEqual([]);
  });

  it('needs a majority without its leader, like a real run', async () => {
    const experiment = experimentOf({ cluster: { ...DEFAULT_SETTINGS, nodes: 2 } });
    await expect(run(experiment)).rejects.toThrow(/needs at least 3 nodes/);
  });

  it('that loses too many heartbeats fails with advice to lower the loss', async () => {
    const experiment = experimentOf({ cluster: { ...DEFAULT_SETTINGS, loss: 0.99 } });
    await expect(run(experiment)).rejects.toThrow(/a lower loss, or longer election timeouts/);
  });

  it('that fails gives the reason in its error and its progress', async () => {
    const told: MeasurementProgress[] = [];
    const experiment = experimentOf({ cluster: { ...DEFAULT_SETTINGS, heartbeatMs: 5000 } });
    await expect(run(experiment, { onProgress: (progress) => told.push(progress) })).rejects.toThrow(
      /No leader lasts/,
    );
    expect(told.at(-1)).toMatchObject({
      state: 'failed',
      problem: expect.stringContaining('No leader') as string,
    });
  });
});
