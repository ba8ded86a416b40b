import { runOnNewClusters } from '../../src/lab/processes/runOnNewClusters';
import { NodeWatch } from './nodeWatch';
import type { Ordeal, RealOrdealOptions } from './ordeal';

/** Runs an experiment as `raft-lab measure` does. Compactions are counted in fast mode only. */
export async function measuredOrdeal(
  { spawner, dataFolder, experiment }: RealOrdealOptions,
  timeLimitMs?: number,
): Promise<Ordeal> {
  const watch = new NodeWatch();
  const { safety } = await runOnNewClusters({
    experiment,
    spawner,
    runsFolder: dataFolder,
    version: '0.0.0',
    until: { timeLimitMs },
    signal: new AbortController().signal,
    onProgress: () => undefined,
    onEvent: ({ text }) => {
      watch.told(text);
    },
    onCluster: (cluster) => {
      watch.follow(cluster);
    },
  });
  if (safety === undefined) throw new Error('The run has no safety checks.');
  const problems = [
    ...watch.problems,
    ...safety.violations.map(({ text, trace }) => `${text}. Evidence:\n${trace}`),
  ];
  return { report: safety, problems, compactions: watch.compactions };
}
