import type { EarlyEnd, MeasurementProgress } from '../../shared/contract/measurement';
import type { Experiment } from '../../shared/experiment/experiment';
import type { RunSummary } from '../../shared/results/runStatistics';
import { removeDataFolder } from '../cluster/dataFolder';
import { makeNodeData } from '../runs/nodeData';
import { RunRecorder } from '../runs/recorder';
import type { TraceRecorder } from '../runs/traces';
import type { Spawner } from '../spawn/spawner';
import { onParallelClusters, type ClusterWorker } from './parallelClusters';
import { requireLeader } from '../trial/requireQuorum';
import { RunLog } from '../runs/runLog';
import { RunDelays } from './runDelays';
import { clusterSeed } from './crashSchedule';
import { SafetyOfRun } from './runSafety';
import { TrialRunner } from './trialRunner';
import type { PlacementOptions, RunEvent } from './placement';
import { TracedClusters } from './trialTracing';
import { TrialNumbers } from './trialNumbers';

export interface FillRunOptions extends Pick<PlacementOptions, 'onCluster'> {
  readonly experiment: Experiment;
  readonly spawner: Spawner;
  /** Aborting this signal ends the run and keeps the finished trials. */
  readonly signal: AbortSignal;
  readonly onProgress: (progress: MeasurementProgress) => void;
  readonly onEvent?: (event: RunEvent) => void;
  /** Recorder for trial traces; a fast run traces only some clusters. If omitted, no traces are recorded. */
  readonly traces?: TraceRecorder;
  readonly until?: EarlyEnd | undefined;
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
  const { experiment, onProgress, signal, traces, until } = options;
  const dataFolder = await makeNodeData(recorder.folder).catch(async (error: unknown) => {
    await recorder.discard();
    throw error;
  });
  const log = new RunLog(experiment, recorder, onProgress, until);
  const traced = traces && new TracedClusters(traces, log.originMs);
  const delays = new RunDelays();
  const safety = new SafetyOfRun();
  const numbers = new TrialNumbers(experiment.trials, () => log.isEnough);
  const runTrials = async (worker: ClusterWorker): Promise<void> => {
    if (!numbers.areWanted) return;
    const cluster = await worker.start(experiment.cluster, clusterSeed(experiment.seed, worker.number));
    const clusterDelays = delays.of(cluster);
    const endChecks = safety.add(cluster);
    const tracing = traced?.follow(cluster);
    try {
      const { runId, originMs } = log;
      const { setAlarm } = worker;
      const runner = new TrialRunner({ cluster, experiment, runId, originMs, setAlarm });
      const runTrial = async (trial: number): Promise<void> => {
        const finished = await runner.run(trial, worker.signal);
        clusterDelays.trialEnded(finished.trial.clean && finished.trial.startedOver === 0);
        tracing?.add(finished.trial);
        worker.observe(finished.trial, experiment);
        await log.add([finished]);
      };
      while (!worker.shouldEnd() && (await numbers.withNext(runTrial)));
    } finally {
      clusterDelays.close();
      await cluster.stop();
      endChecks();
      await tracing?.end();
    }
  };
  try {
    log.begin();
    await onParallelClusters(
      { ...options, dataFolder, experiments: [experiment], maxClusters: experiment.trials },
      runTrials,
    ).finally(() => removeDataFolder(dataFolder));
    return await log.end(signal.aborted ? 'stopped' : 'done', null, {
      machine: delays.result,
      safety: safety.result,
    });
  } catch (error) {
    await log.fail(error);
    throw error;
  }
}
