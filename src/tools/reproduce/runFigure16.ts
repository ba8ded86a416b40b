import { availableParallelism } from 'node:os';
import { rangeInWords } from '../../shared/basics/format';
import type { MeasurementProgress } from '../../shared/contract/measurement';
import type { Figure16Line } from '../../shared/reference/figure16';
import { ecdf } from '../../shared/basics/histogram';
import type { Experiment } from '../../shared/experiment/experiment';
import type { Engine } from '../../shared/experiment/fields';
import type { Figure16Comparison, Figure16Progress, ReproducedLine } from '../../shared/reference/reference';
import { monotonicMs } from '../../shared/basics/time';
import { isCausedBySettings } from '../../lab/processes/trialRunner';
import type { RunEvent } from '../../lab/processes/placement';
import { runOnNewClusters } from '../../lab/processes/runOnNewClusters';
import { simulateInParallel } from '../../lab/simulation/parallelThreads';
import { runSimulation, threadsFor } from '../../lab/simulation/runSimulation';
import type { Spawner } from '../../lab/spawn/spawner';
import { SortedSamples } from '../../lab/statistics/sortedSamples';
import { figure16Experiment } from '../../shared/reference/experiments';
import { compareWithFigure16, type LineDowntimes } from './figure16';
import { clustersFor, expectedMs, remainingMs } from './figure16Pace';

export interface ReproduceOptions {
  /** Number of trials per line of Figure 16, or per setting of the thesis experiment. */
  readonly trials: number;
  readonly seed: number;
  /** Aborting this signal ends the reproduction and keeps the completed results. */
  readonly signal: AbortSignal;
}

export interface ReproduceFigure16Options extends ReproduceOptions {
  readonly lines: readonly Figure16Line[];
  readonly engine: Engine;
  /** Number of real clusters, or simulation threads, to run in parallel. `auto` chooses it per line. */
  readonly concurrency?: Experiment['concurrency'];
  readonly spawner: Spawner;
  /** Parent folder in which each line's run is stored. */
  readonly folder: string;
  readonly version: string;
  readonly onProgress: (progress: Figure16Progress) => void;
  readonly onLine?: (line: ReproducedLine) => void;
  /** Called with the reason when a line of the figure is abandoned; the other lines are still measured. */
  readonly onProblem?: (problem: string) => void;
  /** Called for incidents on real nodes, such as a restarted trial or a node that died. */
  readonly onEvent?: (event: RunEvent) => void;
}

/**
 * Measures the lines of Figure 16 in order and compares them with the published ones. After an abort, returns the
 * completed lines and, for real nodes, the partial current line. A line whose timeouts are too short for a stable
 * leader on this machine has fewer trials.
 *
 * @throws LabError if the experiment cannot be run or its results cannot be saved
 */
export async function reproduceFigure16(options: ReproduceFigure16Options): Promise<Figure16Comparison[]> {
  const { lines, engine, signal } = options;
  const jobs = lines.map((line) => jobOf(line, options));
  const expected = jobs.map(({ line, experiment, clusters }) =>
    expectedMs(line, experiment.trials, clusters),
  );
  const startedMs = monotonicMs();
  const comparisons: Figure16Comparison[] = [];
  for (const [finished, { line, experiment }] of jobs.entries()) {
    const samples = new LineSamples(engine);
    const onProgress = (progress: MeasurementProgress): void => {
      samples.add(progress);
      const { done, total } = progress;
      const elapsedMs = monotonicMs() - startedMs;
      options.onProgress({
        line,
        finished,
        lines: lines.length,
        done,
        total,
        contaminated: samples.contaminated,
        remainingMs: remainingMs(expected, { finished, share: done / total, elapsedMs }),
      });
    };
    try {
      await run(experiment, options, onProgress);
    } catch (error) {
      if (!isCausedBySettings(error)) throw error;
      options.onProblem?.(`${rangeInWords(line)} was abandoned. ${error.message}`);
    }
    if (signal.aborted && engine === 'simulation') break;
    if (samples.downtimes.all.size > 1) {
      const reproduced = samples.reproduced(line);
      comparisons.push(reproduced.comparison);
      options.onLine?.(reproduced);
    }
    if (signal.aborted) break;
  }
  return comparisons;
}

interface Job {
  readonly line: Figure16Line;
  readonly experiment: Experiment;
  /** Number of real clusters, or simulation threads, that run in parallel. */
  readonly clusters: number;
}

function jobOf(line: Figure16Line, options: ReproduceFigure16Options): Job {
  const { engine, concurrency = 'auto' } = options;
  if (engine === 'simulation') {
    return { line, experiment: figure16Experiment(line, options), clusters: threadsFor(concurrency) };
  }
  const clusters = concurrency === 'auto' ? clustersFor(line, availableParallelism()) : concurrency;
  return { line, experiment: figure16Experiment(line, { ...options, concurrency: clusters }), clusters };
}

async function run(
  experiment: Experiment,
  { engine, folder, version, signal, spawner, onEvent }: ReproduceFigure16Options,
  onProgress: (progress: MeasurementProgress) => void,
): Promise<void> {
  const job = { experiment, runsFolder: folder, version, signal, onProgress };
  if (engine === 'simulation') await runSimulation(job);
  else await runOnNewClusters({ ...job, spawner, ...(onEvent && { onEvent }) });
}

/** Maximum number of points in the downtime CDF that is sent to a chart. */
const STEPS = 400;

class LineSamples {
  readonly downtimes: LineDowntimes;
  contaminated = 0;
  #trials = 0;

  constructor(engine: Engine) {
    this.downtimes = {
      all: new SortedSamples(),
      clean: engine === 'simulation' ? null : new SortedSamples(),
    };
  }

  add({ newTrials }: Pick<MeasurementProgress, 'newTrials'>): void {
    const { all, clean } = this.downtimes;
    this.#trials += newTrials.length;
    for (const trial of newTrials) {
      if (!trial.clean) this.contaminated += 1;
      if (trial.downtimeMs === null) continue;
      all.add(trial.downtimeMs);
      if (trial.clean) clean?.add(trial.downtimeMs);
    }
  }

  reproduced(line: Figure16Line): ReproducedLine {
    return {
      comparison: compareWithFigure16(line, this.downtimes),
      steps: ecdf([...this.downtimes.all.toArray()], STEPS, this.#trials),
    };
  }
}

/** Simulates a single line of Figure 16 without storing the run. */
export async function reproduceFigure16Line(
  line: Figure16Line,
  { trials, seed, signal }: ReproduceOptions,
): Promise<ReproducedLine> {
  const experiment = figure16Experiment(line, { engine: 'simulation', trials, seed });
  const samples = new LineSamples('simulation');
  await simulateInParallel(
    { experiment },
    {
      threads: threadsFor('auto'),
      signal,
      take: (finished) => {
        samples.add({ newTrials: finished.map(({ trial }) => trial) });
      },
    },
  );
  return samples.reproduced(line);
}
