import type { Cluster } from '../lab/cluster/cluster';
import { RangeContest } from '../lab/compare/rangeContest';
import { risks } from '../lab/predict/predict';
import type { RunEvent } from '../lab/processes/placement';
import { runSideBySide } from '../lab/processes/runSideBySide';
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
  /** Resolves when the machine is free for the trials. */
  readonly untilQuiet: (signal: AbortSignal) => Promise<unknown>;
}

/** Shows a run's event in the live cluster's event log, and as a pop-up message. */
export const alertOn =
  (cluster: Cluster) =>
  (event: RunEvent): void => {
    cluster.events.report({ ...event, node: null, marker: null, alert: true });
  };

/** Reads the earlier trials of two ranges, and creates a run for each range that is not measured yet. */
export async function openComparison(
  ranges: readonly ComparedRange[],
  { target, mayContinue }: ComparisonRule,
  { createRun, foldersOf, untilQuiet }: ComparisonParts,
): Promise<OpenedComparison<Cluster>> {
  const contestants = await Promise.all(
    ranges.map(async (range) => {
      const trials = await summaryBuilderOf(await foldersOf(range.earlier));
      return { ...range, risks: await risks(range.described, range.experiment.kind), trials };
    }),
  );
  const runs: (NewRun & { readonly range: (typeof contestants)[number] })[] = [];
  try {
    for (const range of contestants)
      if (!range.isMeasured) runs.push({ ...(await createRun(range.experiment)), range });
  } catch (error) {
    await Promise.allSettled(runs.map(({ recorder }) => recorder.discard()));
    throw error;
  }
  return {
    runs: runs.map(({ recorder: { runId }, range: { experiment } }) => ({ runId, experiment })),
    compare: async ({ cluster, signal, onProgress, onCluster }) => {
      await untilQuiet(signal);
      const [first] = runs;
      const experiments = ranges.map(({ experiment }) => experiment);
      const usualMs = timeLimitMs(first?.range.experiment.fast, experiments);
      const startedMs = monotonicMs();
      const contest = new RangeContest(contestants, target, () => monotonicMs() - startedMs >= usualMs);
      const sides = runs.map(({ recorder, traces, range }) => ({
        recorder,
        traces,
        experiment: range.experiment,
        until: { timeLimitMs: mayContinue === true ? continuedLimitMs(usualMs) : usualMs },
        onProgress: (progress: MeasurementProgress) => {
          contest.add(range, progress.newTrials);
          onProgress(progress);
        },
      }));
      const options = { signal, onCluster, onEvent: alertOn(cluster), isDecided: () => contest.isOver };
      const summaries =
        first === undefined
          ? []
          : await cluster.frozenDuring(() => runSideBySide(sides, { ...options, spawner: first.spawner }));
      return { summaries, better: contest.winner?.experiment };
    },
  };
}
