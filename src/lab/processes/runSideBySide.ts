import { stretchOf } from '../../shared/experiment/stretching';
import type { RunSummary } from '../../shared/results/runStatistics';
import { removeDataFolder } from '../cluster/dataFolder';
import { makeNodeData } from '../runs/nodeData';
import type { RunRecorder } from '../runs/recorder';
import { ClusterRun, type ClusterRunOptions } from './clusterRun';
import { onParallelClusters, type ClusterWorker } from './parallelClusters';
import type { PlacementOptions } from './placement';

export interface SideBySideRun extends ClusterRunOptions {
  readonly recorder: RunRecorder;
  /** Ends the run early if it returns true, and still does once the trials that were running have been added. */
  readonly isDecided: (startedTrials: number) => boolean;
}

export type SideBySideOptions = Pick<PlacementOptions, 'spawner' | 'signal' | 'onEvent' | 'onCluster'>;

/** Number of trials after which a cluster with a process per node gives way to another run. */
const TURN_TRIALS = 10;

/**
 * Runs experiments on one set of new clusters, so that a busy moment of the machine affects them alike. Fast runs share
 * the processor evenly, and other runs take turns. Returns the summaries in the order of the runs.
 *
 * @throws LabError if an experiment cannot start or complete; finished trials are kept
 */
export async function runSideBySide(
  runs: readonly SideBySideRun[],
  options: SideBySideOptions,
): Promise<RunSummary[]> {
  const experiments = runs.map(({ experiment }) => experiment);
  const isFast = experiments.some(({ fast }) => fast === true);
  const sides = runs.map((run) => ({
    run: new ClusterRun(run.recorder, run, run.isDecided),
    // A slower clock needs more clusters for as many trials.
    weight: 1 / stretchOf(run.experiment).factor,
    running: 0,
    started: 0,
  }));

  async function takeTurn(worker: ClusterWorker): Promise<boolean> {
    const [side] = sides
      .filter(({ run }) => run.wantsTrials)
      .sort((a, b) => a.running * a.weight - b.running * b.weight || a.started - b.started);
    if (side === undefined) return false;
    let trials = 0;
    const shouldEnd = isFast ? () => worker.shouldEnd() : () => sides.length > 1 && trials++ >= TURN_TRIALS;
    side.running += 1;
    await side.run.onNewCluster(worker, side.started++, shouldEnd).finally(() => (side.running -= 1));
    return true;
  }

  async function work(worker: ClusterWorker): Promise<void> {
    if (isFast) {
      await takeTurn(worker);
      return;
    }
    let turns = 1;
    // The placement reports only the clusters in shared processes.
    const start: ClusterWorker['start'] = async (experiment, seed) => {
      const cluster = await worker.start(experiment, seed, turns++);
      options.onCluster?.(cluster);
      return cluster;
    };
    while (!worker.signal.aborted && (await takeTurn({ ...worker, start })));
  }

  try {
    const dataFolder = await makeNodeData(runs[0]?.recorder.folder ?? '');
    for (const { run } of sides) run.log.begin();
    try {
      do {
        await onParallelClusters({ ...options, dataFolder, experiments, maxClusters: Infinity }, work);
        for (const { run } of sides) await run.log.recordWaiting();
      } while (!options.signal.aborted && sides.some(({ run }) => run.wantsTrials));
    } finally {
      await removeDataFolder(dataFolder);
    }
    return await Promise.all(sides.map(({ run }) => run.end(options.signal.aborted ? 'stopped' : 'done')));
  } catch (error) {
    await Promise.all(sides.map(({ run }) => run.log.fail(error)));
    throw error;
  }
}
