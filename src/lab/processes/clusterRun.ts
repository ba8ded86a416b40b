import type { EarlyEnd, MeasurementProgress } from '../../shared/contract/measurement';
import type { Experiment } from '../../shared/experiment/experiment';
import { MAX_TRIALS } from '../../shared/experiment/fields';
import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import type { RunSummary } from '../../shared/results/runStatistics';
import { RunLog, type Recorder } from '../runs/runLog';
import type { TraceRecorder } from '../runs/traces';
import { clusterSeed } from './crashSchedule';
import type { ClusterWorker } from './parallelClusters';
import { RunDelays } from './runDelays';
import { SafetyOfRun } from './runSafety';
import { TrialNumbers } from './trialNumbers';
import { TrialRunner } from './trialRunner';
import { TracedClusters } from './trialTracing';

export interface ClusterRunOptions {
  readonly experiment: Experiment;
  readonly onProgress: (progress: MeasurementProgress) => void;
  /** Recorder for trial traces; a fast run traces only some clusters. If omitted, no traces are recorded. */
  readonly traces?: TraceRecorder;
  readonly until?: EarlyEnd | undefined;
}

/**
 * Whether a new cluster discards its first trial. A preferred node leads every new cluster, and from then on every
 * second trial. Its crash is also the slower one, and so the last of about two clusters in three. Without this rule, a
 * short run on many clusters would crash that node far more often than a long run does.
 */
function warmsUp({ kind, conditions }: Experiment, number: number): boolean {
  const takesTurns = conditions.nodeTimeouts.length > 0 && conditions.leader === undefined;
  return takesTurns && KIND_TRAITS[kind].struck && KIND_TRAITS[kind].elects && number % 3 !== 0;
}

/** One run whose trials are spread over newly started clusters. */
export class ClusterRun {
  readonly log: RunLog;
  readonly #experiment: Experiment;
  readonly #traced: TracedClusters | undefined;
  readonly #numbers: TrialNumbers;
  readonly #delays = new RunDelays();
  readonly #safety = new SafetyOfRun();

  /** @param isDecided ends the run early for a reason outside of the run, such as a comparison with another run */
  constructor(
    recorder: Recorder,
    { experiment, onProgress, traces, until }: ClusterRunOptions,
    isDecided: (started: number) => boolean = () => false,
  ) {
    this.#experiment = experiment;
    this.log = new RunLog(experiment, recorder, onProgress, until);
    this.#traced = traces && new TracedClusters(traces, this.log.originMs);
    this.#numbers = new TrialNumbers(
      experiment.trials,
      (started) => !this.log.wantsTrials || isDecided(started),
    );
  }

  get wantsTrials(): boolean {
    return this.#numbers.areWanted;
  }

  /**
   * Starts a cluster, runs trials on it until `shouldEnd` returns true, the run has enough or the worker is stopped, and
   * stops the cluster.
   *
   * @param number the cluster's number within the run, from which its seed derives
   */
  async onNewCluster(worker: ClusterWorker, number: number, shouldEnd: () => boolean): Promise<void> {
    const { log } = this;
    const experiment = this.#experiment;
    log.stopOn(worker.signal);
    if (!log.wantsTrials) return;
    const cluster = await worker.start(experiment, clusterSeed(experiment.seed, number), number + 1);
    const clusterDelays = this.#delays.of(cluster);
    const endChecks = this.#safety.add(cluster);
    const tracing = this.#traced?.follow(cluster);
    try {
      const { runId, originMs } = log;
      const { setAlarm, rest, observe: onOverload } = worker;
      const runner = new TrialRunner({ cluster, experiment, runId, originMs, setAlarm, rest, onOverload });
      const runTrial = (trial: number): Promise<void> =>
        log.runTrial(async (cutOff) => {
          const ending = await runner.run(trial, cutOff);
          if (ending.records === null) return ending;
          const record = ending.records.trial;
          clusterDelays.trialEnded(record.clean && record.startedOver === 0);
          tracing?.add(record);
          worker.observe(record, experiment);
          return ending;
        });
      if (warmsUp(experiment, number) && this.wantsTrials) await runner.run(MAX_TRIALS + number, log.cutOff);
      while (!shouldEnd() && (await this.#numbers.withNext(runTrial)));
    } finally {
      clusterDelays.close();
      await cluster.stop();
      endChecks();
      await tracing?.end();
    }
  }

  /** Ends the run. Call it after all clusters have stopped. */
  end(state: 'done' | 'stopped'): Promise<RunSummary> {
    return this.log.end(state, null, { machine: this.#delays.result, safety: this.#safety.result });
  }
}
