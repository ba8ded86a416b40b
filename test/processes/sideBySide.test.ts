import { expect, it } from 'vitest';
import type { Cluster } from '../../src/lab/cluster/cluster';
import { runSideBySide } from '../../src/lab/processes/runSideBySide';
import { loadTrials } from '../../src/lab/runs/library';
import { RunRecorder } from '../../src/lab/runs/recorder';
import { DEFAULT_SETTINGS } from '../../src/shared/cluster/settings';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import { folderForTest } from '../folders';
import { spawner } from './support';

const MAXIMA = [450, 600];

/**
 * Runs two ranges until each has enough trials. Returns the maximum timeout of each trial, in order of arrival.
 *
 * @param more the further trials that each range needs once all clusters have stopped
 */
async function runUntil(least: number, method, more = 0) {
  const path = folderForTest();
  const arrived: number[] = [];
  const runs = await Promise.all(
    MAXIMA.map(async (electionTimeoutMaxMs, seed) => {
      const cluster = {
        ...DEFAULT_SETTINGS,
        nodes: 3,
        durability: 'os',
        latency: { kind: 'fixed', ms: 15 },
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
  const clusters: Cluster[] = [];
  let wanted = least;
  const hasEnough = () => MAXIMA.every((maxMs) => countOf(maxMs) >= wanted);
  const isDecided = () => {
    if (more > 0 && wanted === least && hasEnough() && clusters.every(({ isStopped }) => isStopped))
      wanted = Math.max(...MAXIMA.map(countOf)) + more;
    return hasEnough();
  };
  const summaries = await runSideBySide(
    runs.map((run) => ({ ...run, isDecided })),
    {
      spawner,
      signal: new AbortController().signal,
      onCluster: (cluster) => clusters.push(cluster),
    },
  );
  expect(wanted).toBeGreaterThanOrEqual(least + more);
  expect(hasEnough()).toBe(true);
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

it('both runs continue if the decision is undone after their last trials', async () => {
  expect((await runUntil(2, { fast: true }, 3)).length).toBeGreaterThanOrEqual(2 * (2 + 3));
});

it('two runs with a process per node take turns of ten trials', async () => {
  const arrived = await runUntil(11, { concurrency: 1 });
  expect(arrived.filter((_, at) => at % 10 === 0)).toEqual([450, 600, 450, 600]);
});
