import type { RunSummary } from '../../shared/results/runStatistics';
import { removeDataFolder } from '../cluster/dataFolder';
import { makeNodeData } from '../runs/nodeData';
import { RunRecorder } from '../runs/recorder';
import type { Spawner } from '../spawn/spawner';
import { requireLeader } from '../trial/requireQuorum';
import { ClusterRun, type ClusterRunOptions } from './clusterRun';
import { onParallelClusters } from './parallelClusters';
import type { PlacementOptions, RunEvent } from './placement';

export interface FillRunOptions extends ClusterRunOptions, Pick<PlacementOptions, 'onCluster'> {
  readonly spawner: Spawner;
  /** Aborting this signal ends the run after a grace period for the running trials. */
  readonly signal: AbortSignal;
  readonly onEvent?: (event: RunEvent) => void;
}

export interface RunOnNewClustersOptions extends FillRunOptions {
  readonly runsFolder: string;
  readonly version: string;
  /** Name and version of the external system measured, such as "etcd 3.4.23". Omitted for built-in nodes. */
  readonly systemVersion?: string;
}

/**
 * Runs an experiment on newly started parallel clusters, and stores the results in a new run folder.
 *
 * @throws LabError if the experiment cannot start or complete; finished trials are kept
 */
export async function runOnNewClusters(options: RunOnNewClustersOptions): Promise<RunSummary> {
  const { experiment, runsFolder, version, systemVersion: system } = options;
  requireLeader(experiment);
  return await fillRun(await RunRecorder.create(runsFolder, experiment, { version, system }), options);
}

/** Runs an experiment on newly started parallel clusters, and stores the results through an existing recorder. */
export async function fillRun(recorder: RunRecorder, options: FillRunOptions): Promise<RunSummary> {
  const { experiment, signal } = options;
  const dataFolder = await makeNodeData(recorder.folder).catch(async (error: unknown) => {
    await recorder.discard();
    throw error;
  });
  const run = new ClusterRun(recorder, options);
  try {
    run.log.begin();
    await onParallelClusters(
      { ...options, dataFolder, experiments: [experiment], maxClusters: experiment.trials },
      async (worker) => {
        if (run.wantsTrials) await run.onNewCluster(worker, worker.number, () => worker.shouldEnd());
      },
    ).finally(() => removeDataFolder(dataFolder));
    return await run.end(signal.aborted ? 'stopped' : 'done');
  } catch (error) {
    await run.log.fail(error);
    throw error;
  }
}
