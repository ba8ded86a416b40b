import type { TrialsOf } from '../contract/calls';
import type { Experiment } from '../experiment/experiment';
import type { RunSummary } from '../results/runStatistics';
import type { ClusterRun } from '../results/runs/listing';
import { hasUnknownSettings, type Origin, type RunHead, type RunInfo } from '../results/runs/run';
import { titleOfRun } from '../results/runs/title';
import { cellOf } from '../sweep/grid';
import type { SweepCell, SweepData, SweepInfo } from '../sweep/sweepData';

/** The trials of a run, or of a cell of a sweep. `Pool` combines several. */
export interface Result {
  readonly id: string;
  readonly of: TrialsOf;
  readonly name: string;
  /** Start time in UTC, ISO 8601. */
  readonly startedAt: string;
  /** Set for an imported run, whose `startedAt` may be the time of its import. */
  readonly imported?: RunInfo['imported'];
  readonly experiment: Experiment;
  readonly summary: RunSummary;
  /** Name of the machine that measured the trials, or null if it was this machine. */
  readonly elsewhere: string | null;
  readonly systemVersion: string | undefined;
  /** The version of Raft Lab that measured a stored result. */
  readonly labVersion?: string | undefined;
  readonly olderRuns?: ClusterRun['olderRuns'];
}

export function newestFirst(results: readonly Result[]): Result[] {
  return results.toSorted((a, b) => b.startedAt.localeCompare(a.startedAt));
}

function idOf(of: TrialsOf): string {
  return 'runId' in of ? of.runId : `${of.sweepId}/${of.cell}`;
}

type Where = Pick<Result, 'elsewhere' | 'systemVersion' | 'labVersion'>;

/**
 * Returns a result's machine and versions.
 *
 * @param here this machine, in the form of `Origin.machine`
 * @param machines the workers of a distributed sweep
 */
export function whereMeasured(
  here: string | undefined,
  origin: Origin | undefined,
  machines: SweepData['machines'] = [],
): Where {
  const own = origin?.machine === here ? null : (origin?.machine ?? 'an unknown machine');
  const workers = machines.flatMap(({ name, trials }) => (trials > 0 ? name : [])).sort();
  return {
    elsewhere: workers.join(' and ') || own,
    systemVersion: origin?.system,
    labVersion: origin?.labVersion,
  };
}

/** Whether the lab measured a run on real nodes, and knows all its settings. */
export function isMeasuredRun(run: RunHead): boolean {
  return run.experiment.engine === 'processes' && run.imported === null && !hasUnknownSettings(run);
}

export function hasTrials<Run extends RunInfo>(run: Run): run is Run & { readonly summary: RunSummary } {
  return run.summary !== null && run.summary.trials > 0 && run.damage?.trialsLeft !== 0;
}

/** Returns a result for each measured run that has trials. @param here as for `whereMeasured` */
export function runResults(runs: readonly ClusterRun[], here: string | undefined): Result[] {
  return runs
    .filter(isMeasuredRun)
    .filter(hasTrials)
    .map(({ runId, name, startedAt, experiment, summary, origin, olderRuns }) => ({
      id: runId,
      of: { runId },
      name,
      startedAt,
      experiment,
      summary,
      olderRuns,
      ...whereMeasured(here, origin),
    }));
}

/** Returns a result for each of a sweep's cells that has trials. */
export function cellResults(
  { sweepId, sweep, startedAt }: SweepInfo,
  cells: readonly (SweepCell | null)[],
  where: Where,
): Result[] {
  return cells.flatMap((known) => {
    if (known === null || known.summary.trials === 0) return [];
    const resolved = cellOf(sweep, known.cell);
    if ('illegal' in resolved) return [];
    const { experiment } = resolved;
    const of = { sweepId, cell: known.cell };
    const name = titleOfRun({ ...experiment, name: experiment.kind });
    return [{ id: idOf(of), of, name, startedAt, experiment, summary: known.summary, ...where }];
  });
}
