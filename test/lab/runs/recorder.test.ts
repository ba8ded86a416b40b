import { appendFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SafetyOfRun } from '../../../src/lab/processes/runSafety';
import { writeSummary } from '../../../src/lab/runs/summaryFile';
import { listRuns, loadRun, loadTrials } from '../../../src/lab/runs/library';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { slugOf } from '../../../src/lab/runs/folder';
import type { RunDigest } from '../../../src/lab/trial/summary';
import { SummaryBuilder } from '../../../src/lab/trial/summary';
import { LabError } from '../../../src/shared/basics/errors';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import type { TermRecord, TrialRecord } from '../../../src/shared/results/trialRecord';
import { trialWith } from '../trial/trials';
import { folderForTest } from '../../folders';

const experiment = experimentSchema.parse({ name: 'Crash, ünder = load!', seed: 42 });
const BY = { version: '0.1.0' };

let runsFolder: string;
let recorders: RunRecorder[] = [];
beforeEach(() => {
  runsFolder = folderForTest();
});
afterEach(async () => {
  await Promise.all(recorders.map((recorder) => recorder.close()));
  recorders = [];
});

async function record(): Promise<RunRecorder> {
  const recorder = await RunRecorder.create(runsFolder, experiment, BY);
  recorders.push(recorder);
  return recorder;
}

function termOf(runId: string, trial: number): TermRecord {
  const votes = [{ voter: 2, candidate: 2 }];
  return {
    runId,
    trial,
    term: 2,
    candidates: [2],
    votes,
    leader: 2,
    outcome: 'won',
    startedMs: 1,
    endedMs: 2,
  };
}

function digestOf(trials: readonly TrialRecord[]): RunDigest {
  const builder = new SummaryBuilder();
  for (const trial of trials) builder.add(trial);
  return builder.digest(null);
}

async function recordTrials(n: number): Promise<RunRecorder> {
  const recorder = await record();
  const { runId } = recorder;
  for (let trial = 0; trial < n; trial++) {
    await recorder.append(trialWith({ runId, trial }), [termOf(runId, trial)]);
  }
  return recorder;
}

describe('a run on disk', () => {
  it('keeps its safety violations when it is opened again', async () => {
    const recorder = await recordTrials(2);
    await recorder.close();
    const { summary } = await loadRun(runsFolder, recorder.runId);
    const violations = [{ property: 'oneVote', text: 'B voted for A and for C in term 4', trace: '' }];
    const safety = { ...new SafetyOfRun().result, violations };
    await writeSummary(recorder.folder, { ...summary, safety });
    expect((await loadRun(runsFolder, recorder.runId)).summary.safety).toEqual(safety);
  });

  it('is a folder named after its UTC start time and its name', async () => {
    const { runId, folder } = await record();
    expect(runId).toMatch(/^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ-crash-under-load$/);
    expect(folder).toBe(join(runsFolder, runId));
  });

  it('records the experiment, seed, versions and machine in experiment.json', async () => {
    const { folder } = await record();
    expect(JSON.parse(await readFile(join(folder, 'experiment.json'), 'utf8'))).toMatchObject({
      seed: 42,
      experiment,
      versions: { raftLab: '0.1.0', node: process.versions.node },
      host: { platform: process.platform },
    });
  });

  it('gives each of several runs that start together its own folder', async () => {
    const ids = await Promise.all([record(), record(), record()]);
    expect(new Set(ids.map(({ runId }) => runId)).size).toBe(3);
  });

  it('has a row as soon as a trial is appended', async () => {
    const { runId } = await recordTrials(3);
    // No finish, no close: as if the lab had been killed now.
    expect((await loadTrials(runsFolder, runId)).map(({ trial }) => trial)).toEqual([0, 1, 2]);
    expect((await loadRun(runsFolder, runId)).summary).toMatchObject({ trials: 3 });
  });

  it('keeps the order of trials that are appended without waiting', async () => {
    const recorder = await record();
    const { runId } = recorder;
    await Promise.all(
      Array.from({ length: 50 }, (_, trial) =>
        recorder.append(trialWith({ runId, trial }), [termOf(runId, trial)]),
      ),
    );
    const trials = await loadTrials(runsFolder, runId);
    expect(trials.map(({ trial }) => trial)).toEqual(Array.from({ length: 50 }, (_, i) => i));
  });

  it('loses at most the current trial, since a partly written line is skipped', async () => {
    const { runId, folder } = await recordTrials(2);
    await appendFile(join(folder, 'trials.csv'), `${runId},2,42,5,4,15`);
    expect(await loadTrials(runsFolder, runId)).toHaveLength(2);
  });

  it('is listed with partial results while running, and with its summary once finished', async () => {
    const recorder = await recordTrials(2);
    expect((await listRuns(runsFolder))[0]).toMatchObject({
      runId: recorder.runId,
      summary: { trials: 2 },
      damage: null,
    });
    const trials = await loadTrials(runsFolder, recorder.runId);
    await recorder.finish(digestOf(trials));
    expect((await listRuns(runsFolder))[0]).toMatchObject({
      name: 'Crash, ünder = load!',
      experiment,
      summary: { trials: 2, runFolder: recorder.folder },
    });
  });
});

describe('listRuns', () => {
  it('returns no runs if the folder does not exist', async () => {
    expect(await listRuns(join(runsFolder, 'nowhere'))).toEqual([]);
  });

  it('skips entries that are not runs', async () => {
    await writeFile(join(runsFolder, 'notes.txt'), 'hello');
    await mkdir(join(runsFolder, 'pictures'));
    const { runId } = await record();
    expect((await listRuns(runsFolder)).map((run) => run.runId)).toEqual([runId]);
  });
});

describe('run storage errors', () => {
  it.each(['no-such-thing', '..', '../secrets', 'a/b', 'a\\b', '/etc', '.hidden', ''])(
    'report that there is no run %j',
    async (runId) => {
      await writeFile(join(runsFolder, 'experiment.json'), '{}');
      for (const load of [loadRun, loadTrials]) {
        await expect(load(join(runsFolder, 'inner'), runId)).rejects.toMatchObject({
          name: 'LabError',
          code: 'no-such-run',
        });
      }
    },
  );

  it('name experiment.json when a run’s settings are lost', async () => {
    const { runId, folder } = await record();
    await writeFile(join(folder, 'experiment.json'), '{"half":');
    await expect(loadRun(runsFolder, runId)).rejects.toThrow(/experiment\.json is lost/);
  });

  it('say what to do when a folder is not writable', async () => {
    await writeFile(join(runsFolder, 'file'), '');
    const attempt = RunRecorder.create(join(runsFolder, 'file', 'runs'), experiment, BY);
    await expect(attempt).rejects.toBeInstanceOf(LabError);
    await expect(attempt).rejects.toThrow(/Cannot write to .* Choose a writable folder/);
  });
});

describe('slugOf', () => {
  it.each([
    ['Leader crash', 'leader-crash'],
    ['../../etc/passwd', 'etc-passwd'],
    ['=HYPERLINK("x")', 'hyperlink-x'],
    ['測試', 'run'],
    ['x'.repeat(80), 'x'.repeat(48)],
  ])('%j becomes %j', (name, slug) => {
    expect(slugOf(name)).toBe(slug);
  });
});
