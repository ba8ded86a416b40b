import type { Cluster } from '../lab/cluster/cluster';
import { RangeContest, type Contestant } from '../lab/compare/rangeContest';
import type { CancelFlag } from '../lab/predict/cancellation';
import type { PendingPredictions } from '../lab/predict/pendingPredictions';
import { calculate } from '../lab/predict/predict';
import type { RunEvent } from '../lab/processes/placement';
import { runSideBySide } from '../lab/processes/runSideBySide';
import type { Attendant } from '../lab/runs/heldFiles';
import { summaryBuilderOf } from '../lab/runs/pool';
import type { RunRecorder } from '../lab/runs/recorder';
import type { TraceRecorder } from '../lab/runs/traces';
import type { Spawner } from '../lab/spawn/spawner';
import type { ComparedRange, ComparisonRule, OpenedComparison } from '../service/jobs/comparison';
import { monotonicMs } from '../shared/basics/time';
import type { TrialsOf } from '../shared/contract/calls';
import type { MeasurementProgress } from '../shared/contract/measurement';
import type { Experiment } from '../shared/experiment/experiment';
import { continuedLimitMs, timeLimitMs } from '../shared/results/timeLimits';

interface NewRun {
  readonly recorder: RunRecorder;
  readonly traces: TraceRecorder;
  /** Starts the nodes of the experiment's system. */
  readonly spawner: Spawner;
}

export interface ComparisonParts {
  readonly createRun: (experiment: Experiment) => Promise<NewRun>;
  readonly foldersOf: (parts: readonly TrialsOf[]) => Promise<readonly string[]>;
  readonly predictions: PendingPredictions;
}

/** Shows a run's event in the live cluster's event log, and as a pop-up message. */
export const alertOn =
  (cluster: Cluster) =>
  (event: RunEvent): void => {
    cluster.events.report({ ...event, node: null, marker: null, alert: true });
  };

/** Warns of a run's held files as `alertOn` does, until `signal` stops the run. */
export const attendantOn = (cluster: Cluster, signal: AbortSignal): Attendant => ({
  signal,
  warn: (text) => {
    alertOn(cluster)({ kind: 'warning', text });
  },
});

/** Reads the earlier trials of the designs, and creates a run for each that is not measured yet. */
export async function openComparison(
  ranges: readonly ComparedRange[],
  { goals, mayContinue }: ComparisonRule,
  { createRun, foldersOf, predictions }: ComparisonParts,
): Promise<OpenedComparison<Cluster>> {
  const contestants = await Promise.all(
    ranges.map(async (range) => {
      const trials = await summaryBuilderOf(await foldersOf(range.earlier));
      return { ...range, trials, earlierTrials: trials.counted.trials };
    }),
  );
  const runs: (NewRun & { readonly range: (typeof contestants)[number] })[] = [];
  const discardRuns = async (error: unknown): Promise<never> => {
    await Promise.allSettled(runs.map(({ recorder }) => recorder.discard()));
    throw error;
  };
  for (const range of contestants)
    if (!range.isMeasured) runs.push({ ...(await createRun(range.experiment).catch(discardRuns)), range });
  const withRisks = (flag: CancelFlag): Promise<Contestant[]> =>
    Promise.all(
      contestants.map(async (range) => ({
        ...range,
        risks: await calculate('risksFor', [range.described, range.experiment.kind, goals], flag),
      })),
    );
  return {
    runs: runs.map(({ recorder: { runId }, range: { experiment } }) => ({ runId, experiment })),
    compare: async ({ cluster, signal, onProgress, onCluster }) => {
      for (const { recorder } of runs) recorder.held.attend(attendantOn(cluster, signal));
      // After a stop, there is no contest, and the runs end without a trial.
      const predicted = await predictions.runAlone(withRisks, signal).catch(discardRuns);
      const [first] = runs;
      const experiments = ranges.map(({ experiment }) => experiment);
      const usualMs = timeLimitMs(first?.range.experiment.fast, experiments);
      const startedMs = monotonicMs();
      const contest =
        predicted && new RangeContest(predicted, goals, () => monotonicMs() - startedMs >= usualMs);
      const sides = runs.map(({ recorder, traces, range }) => ({
        recorder,
        traces,
        experiment: range.experiment,
        until: { timeLimitMs: mayContinue === true ? continuedLimitMs(usualMs) : usualMs },
        isDecided: (started: number) => {
          const judged = predicted?.[contestants.indexOf(range)];
          return judged === undefined || contest?.hasEnough(judged, range.earlierTrials + started) !== false;
        },
        onProgress: (progress: MeasurementProgress) => {
          contest?.add(range, progress.newTrials);
          onProgress(progress);
        },
      }));
      const options = { signal, onCluster, onEvent: alertOn(cluster) };
      const summaries =
        first === undefined
          ? []
          : await cluster.frozenDuring(() => runSideBySide(sides, { ...options, spawner: first.spawner }));
      return { summaries, better: contest?.winner?.settings };
    },
  };
}
