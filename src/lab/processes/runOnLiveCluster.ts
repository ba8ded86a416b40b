import type { EarlyEnd, MeasurementProgress } from '../../shared/contract/measurement';
import type { Experiment } from '../../shared/experiment/experiment';
import type { RunSummary } from '../../shared/results/runStatistics';
import type { Cluster } from '../cluster/cluster';
import { AlarmClock, type SetAlarm } from './alarmClock';
import type { TraceRecorder } from '../runs/traces';
import { RunLog, type Recorder } from '../runs/runLog';
import { warningBeforeTrials } from './narrowRanges';
import { RunDelays } from './runDelays';
import { SafetyOfRun } from './runSafety';
import { TrialTracing } from './trialTracing';
import { TrialRunner } from './trialRunner';
import { RunNumbering } from './runNumbering';

export interface RunOnLiveClusterOptions {
  readonly recorder: Recorder;
  /** Aborting this signal ends the run after a grace period for the running trial. */
  readonly signal: AbortSignal;
  readonly onProgress: (progress: MeasurementProgress) => void;
  /** Recorder for each trial's trace, closed when the run ends. If omitted, no traces are recorded. */
  readonly traces?: TraceRecorder;
  readonly until?: EarlyEnd | undefined;
  /** Timer used to schedule disturbances. Defaults to a new `AlarmClock`. */
  readonly setAlarm?: SetAlarm;
}

/**
 * Runs an experiment on the live cluster, then restores the cluster's previous state. The cluster's settings must match
 * the experiment's and must not change during the run.
 *
 * @throws LabError if the cluster does not stabilise; finished trials are kept
 */
export async function runOnLiveCluster(
  cluster: Cluster,
  experiment: Experiment,
  { recorder, signal, onProgress, traces, until, setAlarm = new AlarmClock().set }: RunOnLiveClusterOptions,
): Promise<RunSummary> {
  const log = new RunLog(experiment, recorder, onProgress, until);
  const numbering = new RunNumbering(cluster.membership.voters);
  const tracing = traces === undefined ? null : new TrialTracing(cluster, traces, log.originMs, numbering);
  const delays = new RunDelays();
  const safety = new SafetyOfRun();
  safety.add(cluster);
  const measured = () => ({ machine: delays.result, safety: safety.result });
  const clusterDelays = delays.of(cluster);
  const allowIdle = cluster.idleness.prevent();
  cluster.guard.relax();
  const runTrial = (runner: TrialRunner, trial: number): Promise<void> =>
    log.runTrial(async (cutOff) => {
      const ending = await runner.run(trial, cutOff);
      if (ending.records === null) return ending;
      numbering.requireKnown(cluster.membership.voters, experiment);
      clusterDelays.trialEnded(ending.records.trial.clean);
      tracing?.add(ending.records.trial);
      return { ...ending, records: numbering.trial(ending.records) };
    });
  let runner: TrialRunner | null = null;
  try {
    runner = new TrialRunner({
      cluster,
      experiment: numbering.liveExperiment(experiment),
      runId: log.runId,
      originMs: log.originMs,
      setAlarm,
    });
    const narrow = await warningBeforeTrials([experiment], cluster.disks.folder);
    if (narrow !== null)
      cluster.events.report({ kind: 'warning', node: null, text: narrow, marker: null, alert: true });
    log.begin();
    log.stopOn(signal);
    for (let trial = 0; trial < experiment.trials && log.wantsTrials; trial += 1)
      await runTrial(runner, trial);
    await tracing?.end();
    await runner.restore();
    return await log.end(signal.aborted ? 'stopped' : 'done', null, measured());
  } catch (error) {
    // Ignore cleanup errors in favour of the original error. A node that fails to restart is shown as crashed.
    await runner?.restore().catch(() => undefined);
    await tracing?.end().catch(() => undefined);
    if (signal.aborted) return await log.end('stopped', null, measured());
    await log.fail(error);
    throw error;
  } finally {
    clusterDelays.close();
    allowIdle();
  }
}
