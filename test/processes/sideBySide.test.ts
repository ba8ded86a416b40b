import { expect, it, onTestFinished } from 'vitest';
import { runSideBySide } from '../../src/lab/processes/runSideBySide';
import { loadTrials } from '../../src/lab/runs/library';
import { RunRecorder } from '../../src/lab/runs/recorder';
import { DEFAULT_SETTINGS } from '../../src/shared/cluster/settings';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import { scratchFolder, spawner } from './support';

const MAXIMA = [450, 600];

/** Runs two ranges until each has `least` trials. Returns the maximum timeout of each trial, in order of arrival. */
async function runUntil(least: number, method, isUndone = (_arrived) => false) {
  const { path, remove } = await scratchFolder();
  onTestFinished(remove);
  const arrived: number[] = [];
  const runs = await Promise.all(
    MAXIMA.map(async (electionTimeoutMaxMs, seed) => {
      const cluster = {
        ...DEFAULT_SETTINGS,
        nodes: 3,
        durability: 'os',
        electionTimeoutMinMs: 300,
        electionTimeoutMaxMs,
      };
      const experiment = experimentSchema.parse({ cluster, seed, trials: 5000, ...method });
      const recorder = await RunRecorder.create(path, experiment, { version: 'test' });
      const onProgress = ({ newTrials }) =>
        arrived.push(...newTrials.map((trial) => trial.electionTimeoutMaxMs));
      return { experiment, recorder, onProgress };
    }),
  );
  const countOf = (maxMs) => arrived.filter((one) => one === maxMs).length;
  const isDecided = () => MAXIMA.every((maxMs) => countOf(maxMs) >= least) && !isUndone(arrived);
  const summaries = await runSideBySide(runs, { spawner, signal: new AbortController().signal, isDecided });
  for (const [at, { recorder }] of runs.entries()) {
    const stored = (await loadTrials(path, recorder.runId)).map((trial) => trial.electionTimeoutMaxMs);
    expect(stored).toEqual(Array(countOf(MAXIMA[at])).fill(MAXIMA[at]));
    expect(summaries[at]).toMatchObject({ trials: stored.length, safety: { violations: [] } });
  }
  return arrived;
}

it('two fast runs share the clusters, so their trials arrive mixed', async () => {
  const arrived = await runUntil(40, { fast: true });
  const changes = arrived.filter((maxMs, at) => at > 0 && maxMs !== arrived[at - 1]).length;
  expect(changes).toBeGreaterThanOrEqual(3);
  expect(arrived.length).toBeLessThan(5000);
});

it('both runs continue if a trial that was still running undoes the decision', async () => {
  let decidedAt = 0;
  let arrived: number[] = [];
  // On a busy machine, no trial may be running at the decision, which then rightly stands.
  for (let attempt = 0; attempt < 3 && arrived.length === decidedAt; attempt++) {
    decidedAt = 0;
    arrived = await runUntil(20, { fast: true }, ({ length }) => {
      decidedAt ||= length;
      return length > decidedAt && length < decidedAt + 200;
    });
  }
  expect(arrived.length).toBeGreaterThanOrEqual(decidedAt + 200);
  expect(new Set(arrived.slice(decidedAt + 100))).toEqual(new Set(MAXIMA));
});

it('two runs with a process per node take turns of ten trials', async () => {
  const arrived = await runUntil(11, { concurrency: 1 });
  expect(arrived.filter((_, at) => at % 10 === 0)).toEqual([450, 600, 450, 600]);
});
