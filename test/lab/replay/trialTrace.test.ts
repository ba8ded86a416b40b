import { readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { HeldFiles } from '../../../src/lab/runs/heldFiles';
import { loadTrials } from '../../../src/lab/runs/library';
import { TraceRecorder } from '../../../src/lab/runs/traces';
import { asWritten, recordsHeader } from '../../../src/lab/runs/trialsCsv';
import { runSimulation } from '../../../src/lab/simulation/runSimulation';
import { SimulatorPool } from '../../../src/lab/simulation/simulatorPool';
import { simulateSweep } from '../../../src/lab/sweep/simulateSweep';
import { SweepLog } from '../../../src/lab/sweep/sweepLog';
import { splitVoteTrials, traceTrial } from '../../../src/lab/replay/trialTrace';
import type { Experiment } from '../../../src/shared/experiment/experiment';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import type { TrialTrace } from '../../../src/shared/results/trace';
import { fixturePath } from '../../testData';
import { simulated } from '../simulation/experiments';
import { formatTrials } from '../runs/recordsCsv';
import { importOne } from '../runs/importOne';
import { folderForTest } from '../../folders';

const VERSION = '1.2.3';

let runsFolder: string;
beforeEach(() => {
  runsFolder = folderForTest();
});

/** @returns the run's id */
async function run(experiment: Experiment): Promise<string> {
  const { runFolder } = await runSimulation({
    experiment,
    runsFolder,
    version: VERSION,
    signal: new AbortController().signal,
    onProgress: () => undefined,
    simulators: new SimulatorPool(null),
  });
  return basename(runFolder!);
}

const traced = (runId: string, trial: number): Promise<TrialTrace> =>
  traceTrial({ runs: runsFolder, sweeps: join(runsFolder, 'sweeps') }, { runId, trial });

/** The same run from its CSV alone. */
async function imported(runId: string, edit = (csv: string) => csv): Promise<string> {
  const text = edit(await readFile(join(runsFolder, runId, 'trials.csv'), 'utf8'));
  return importOne(runsFolder, { fileName: 'x.csv', text }, { version: VERSION });
}

it('replaying a trial of a stored simulated run reproduces its record', async () => {
  const runId = await run(simulated({ kind: 'leader-partition', trials: 5 }, { clientLoadPerSecond: 50 }));
  const { record } = await traced(runId, 3);
  expect(asWritten(record)).toEqual((await loadTrials(runsFolder, runId))[3]);
  await expect(traced(runId, 5)).rejects.toThrow(/0 to 4/);
});

it('replaying a trial of a simulated sweep’s cell reproduces its record', async () => {
  const sweep = sweepSchema.parse({
    base: simulated({ kind: 'leader-pause' }),
    axes: [{ parameter: 'latency', values: '1,20' }],
    stop: { trials: 4 },
  });
  const log = await SweepLog.create(runsFolder, sweep, VERSION);
  await simulateSweep(log, { signal: new AbortController().signal });
  const folders = { runs: join(runsFolder, 'runs'), sweeps: runsFolder };
  const { record } = await traceTrial(folders, { sweepId: log.sweepId, cell: 1, trial: 2 });
  const written = await loadTrials(join(log.folder, 'cells'), 'cell-0001');
  expect(asWritten(record)).toEqual(written[2]);
  await expect(traceTrial(folders, { sweepId: log.sweepId, cell: 7, trial: 0 })).rejects.toThrow(/no run/);
  await expect(traceTrial(folders, { sweepId: '../x', cell: 0, trial: 0 })).rejects.toThrow(/no sweep/);
});

describe('a replay that differs from the recorded trial', () => {
  it('is rejected for an imported run whose CSV lacks some settings', async () => {
    const environment = { persist: { kind: 'uniform', minMs: 2, maxMs: 9 }, extraEntries: [2, 1] };
    const original = await run(simulated({ environment, trials: 5 }));
    expect((await traced(await imported(original), 3)).facts).toEqual((await traced(original, 3)).facts);
    const runId = await imported(original, (csv) =>
      csv.replace(/"\{.*\}"/, '').replace(',persist,', ',other,'),
    );
    await expect(traced(runId, 3)).rejects.toThrow(
      'Trial 3 cannot be replayed: its run was imported from a CSV, which does not have all settings. Its results are still valid.',
    );
  });

  it('is rejected for a run recorded by an older version of the simulator', async () => {
    const runId = await run(simulated({ trials: 5 }));
    // As if elections had taken longer then.
    const before = (await loadTrials(runsFolder, runId)).map((trial) => ({
      ...trial,
      electedMs: trial.electedMs! + 1,
    }));
    await writeFile(join(runsFolder, runId, 'trials.csv'), recordsHeader() + formatTrials(before));
    await expect(traced(runId, 3)).rejects.toThrow(
      'it was simulated by Raft Lab 1.2.3, and this version simulates differently',
    );
  });
});

it('a trial of an imported run can be replayed if its CSV has all relevant settings', async () => {
  const runId = await imported(await run(simulated({ trials: 5 }, { preVote: true })));
  const { record } = await traced(runId, 3);
  expect(asWritten(record)).toEqual((await loadTrials(runsFolder, runId))[3]);
});

it('a trial that a stopped run never reached has no timeline', async () => {
  const runId = await run(simulated({ trials: 5 }));
  const some = (await loadTrials(runsFolder, runId)).slice(0, 2);
  await writeFile(join(runsFolder, runId, 'trials.csv'), recordsHeader() + formatTrials(some));
  await expect(traced(runId, 3)).rejects.toThrow('There is no trial 3 in this run: the run ended earlier.');
  await expect(traced(runId, 5)).rejects.toThrow('this run has trials 0 to 4');
});

describe('the split votes that have a timeline', () => {
  const found = (runId: string) => splitVoteTrials({ runs: runsFolder, sweeps: runsFolder }, { runId });

  async function runWithSplits() {
    const runId = await run(
      simulated({ trials: 40 }, { electionTimeoutMaxMs: 170, latency: { kind: 'fixed', ms: 10 } }),
    );
    const trials = await loadTrials(runsFolder, runId);
    const numbers = (isSplit: boolean) =>
      trials.filter(({ splitTerms }) => splitTerms > 0 === isSplit).map(({ trial }) => trial);
    return { runId, split: numbers(true), others: numbers(false) };
  }

  it('are all those of a simulated run', async () => {
    const { runId, split } = await runWithSplits();
    expect(split.length).toBeGreaterThan(1);
    expect(await found(runId)).toEqual(split);
  });

  it('are the traced ones of a run on real nodes', async () => {
    const { runId, split, others } = await runWithSplits();
    const traces = [await traced(runId, split[1]!), await traced(runId, others[0]!)];
    const file = join(runsFolder, runId, 'experiment.json');
    await writeFile(file, (await readFile(file, 'utf8')).replace('"simulation"', '"processes"'));
    expect(await found(runId)).toEqual([]);
    const recorder = await TraceRecorder.open(join(runsFolder, runId), new HeldFiles());
    for (const trace of traces) await recorder.append(trace);
    expect(await found(runId)).toEqual([split[1]]);
  });
});

it('a run with sites that drew its leaders from a sample still replays', async () => {
  const runs = fixturePath('runs/sampled-leaders');
  const runId = '2026-12-31T07-08-57Z-leader-crash';
  for (const { trial, oldLeader, newLeader } of await loadTrials(runs, runId)) {
    const { record } = await traceTrial({ runs, sweeps: runs }, { runId, trial });
    expect(record).toMatchObject({ oldLeader, newLeader });
  }
});
