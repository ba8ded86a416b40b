import { availableParallelism } from 'node:os';
import type { EarlyEnd, MeasurementProgress } from '../../shared/contract/measurement';
import type { Experiment } from '../../shared/experiment/experiment';
import type { RunSummary } from '../../shared/results/runStatistics';
import { requireLeader } from '../trial/requireQuorum';
import { RunLog } from '../runs/runLog';
import { RunRecorder } from '../runs/recorder';
import { simulateInParallel, type InParallelOptions } from './parallelThreads';

export interface RunSimulationOptions extends Pick<InParallelOptions, 'signal' | 'simulators'> {
  readonly experiment: Experiment;
  readonly runsFolder: string;
  readonly version: string;
  readonly onProgress: (progress: MeasurementProgress) => void;
  readonly until?: EarlyEnd | undefined;
}

/** Default thread limit. With more threads, writing the trials takes longer than simulating them. */
const MAX_THREADS = 16;

/**
 * Runs an experiment in virtual time and stores it in a new run folder, as `runOnNewClusters` does for real nodes.
 * Aborting ends the run and keeps the finished trials.
 *
 * @throws LabError if the experiment cannot be started or completed; finished trials are kept
 */
export async function runSimulation(options: RunSimulationOptions): Promise<RunSummary> {
  const { experiment, runsFolder, version, signal, simulators, onProgress, until } = options;
  requireLeader(experiment);
  const recorder = await RunRecorder.create(runsFolder, experiment, { version });
  const log = new RunLog(experiment, recorder, onProgress, until);
  const enough = new AbortController();
  try {
    log.begin();
    await simulateInParallel(
      { experiment, runId: log.runId },
      {
        threads: threadsFor(experiment.concurrency),
        signal: AbortSignal.any([signal, enough.signal]),
        take: async (finished) => {
          await log.add(finished, 'untilEnough');
          if ((experiment.precision !== null || until !== undefined) && log.isEnough) enough.abort();
        },
        ...(simulators && { simulators }),
      },
    );
    return await log.end(signal.aborted ? 'stopped' : 'done', null);
  } catch (error) {
    await log.fail(error);
    throw error;
  }
}

export function threadsFor(concurrency: Experiment['concurrency']): number {
  return concurrency === 'auto' ? Math.min(MAX_THREADS, availableParallelism()) : concurrency;
}
