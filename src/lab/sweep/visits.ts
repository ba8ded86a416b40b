import { machineShape } from '../../shared/cluster/machineSettings';
import { TUNABLE, type Retune } from '../../shared/cluster/settings';
import type { StallTally } from '../../shared/delays/measuredStalls';
import type { Experiment } from '../../shared/experiment/experiment';
import { settingsOf } from '../../shared/experiment/liveSettings';
import { violationInWords } from '../../shared/safety/safetyReport';
import { derivedSeed } from '../basics/seeds';
import type { Cluster } from '../cluster/cluster';
import { clusterSeed } from '../processes/crashSchedule';
import { onParallelClusters, type ClusterWorker } from '../processes/parallelClusters';
import type { ParallelClustersOptions } from '../processes/parallelClusters';
import { SafetyOfRun } from '../processes/runSafety';
import { isCausedBySettings, TrialRunner } from '../processes/trialRunner';
import type { Tracing } from '../processes/trialTracing';
import type { TrialEnding } from '../trial/finishedTrial';
import { stretchOf } from '../../shared/experiment/stretching';

/**
 * Trials per turn of a cell on real nodes: enough to offset the cost of retuning the cluster and letting it settle, and
 * few enough that no cell gets far ahead.
 */
export const VISIT_TRIALS = 5;

/** A batch of one cell's trials, measured consecutively on one cluster: from `from` up to but excluding `to`. */
export interface Visit {
  readonly cell: number;
  readonly experiment: Experiment;
  readonly runId: string;
  readonly from: number;
  readonly to: number;
}

/** Runs one trial under the given number, until it finishes or `cutOff` aborts. */
export type RunTrial = (trial: number, cutOff: AbortSignal) => Promise<TrialEnding>;

/** Supplies batches of trials to measure and receives their results, for a local sweep or part of a remote one. */
export interface VisitPlan {
  readonly seed: number;
  /** Monotonic time that corresponds to 0 in the trial records, ms. */
  readonly originMs: number;
  /** Returns the next batch of trials, or null if none is left. */
  next(): Visit | null;
  isOver(cell: number): boolean;
  /**
   * Runs one of a visit's trials through `run`, and records it. A rejection ends the visit.
   *
   * @param stop the signal after which no further trial starts
   */
  runTrial(
    planned: { readonly cell: number; readonly trial: number },
    run: RunTrial,
    stop: AbortSignal,
  ): Promise<void>;
  /** Marks a cell as failed because no trial can be run with its settings. */
  fail(cell: number, problem: string): Promise<void> | void;
  /** Collects the stalls that the nodes measure. */
  readonly stalls?: StallTally;
  /** Called after each visit (a batch of one cell's trials), even if it produced no trials. */
  readonly onEnd?: (visit: Visit) => Promise<void>;
  /** Starts tracing the cluster for the trials' timelines. Resolves to null if these trials are not traced. */
  readonly trace?: (cluster: Cluster, cell: number) => Promise<Tracing | null>;
}

/**
 * Measures the plan's visits on newly started clusters of real processes. A cluster is retuned between visits, and
 * replaced if the number of nodes, the durability or the stretch differs. A cell whose settings allow no trial is marked
 * as failed, and the other cells continue.
 *
 * @throws LabError if clusters cannot be started; also rethrows errors from `runTrial`
 */
export async function measureVisits(plan: VisitPlan, options: ParallelClustersOptions): Promise<void> {
  const warn = (text: string): void => options.onEvent?.({ kind: 'warning', text });
  await onParallelClusters(options, (member) => new Share(plan, member, warn).work());
}

/** Returns a key that is equal for experiments that can run on the same cluster. */
export function processesOf(experiment: Experiment): string {
  const { nodes, durability } = settingsOf(experiment);
  return `${nodes} ${durability} ${stretchOf(experiment).factor}`;
}

/** One worker's share of a sweep. It runs batches of trials, reusing its cluster for as long as retuning suffices. */
class Share {
  readonly #plan: VisitPlan;
  readonly #member: ClusterWorker;
  /** Called after a visit that violated a safety property. A sweep's files have no place for safety checks. */
  readonly #warn: (text: string) => void;
  #cluster: Cluster | null = null;
  /** The running cluster's key from `processesOf`. */
  #processes = '';
  #generation = 0;

  constructor(plan: VisitPlan, member: ClusterWorker, warn: (text: string) => void) {
    this.#warn = warn;
    this.#plan = plan;
    this.#member = member;
  }

  async work(): Promise<void> {
    try {
      for (let visit = this.#plan.next(); visit !== null; visit = this.#plan.next()) {
        await this.#make(visit);
        await this.#plan.onEnd?.(visit);
        if (this.#member.shouldEnd()) return;
      }
    } finally {
      await this.#end();
    }
  }

  async #make({ cell, experiment, runId, from, to }: Visit): Promise<void> {
    const plan = this.#plan;
    const { signal, setAlarm, rest, observe: onOverload } = this.#member;
    signal.throwIfAborted();
    const cluster = await this.#clusterFor(experiment);
    const safety = new SafetyOfRun();
    safety.add(cluster);
    const tracing = (await plan.trace?.(cluster, cell)) ?? null;
    try {
      const { originMs } = plan;
      const runner = new TrialRunner({ cluster, experiment, runId, originMs, setAlarm, rest, onOverload });
      const run: RunTrial = async (trial, cutOff) => {
        const ending = await runner.run(trial, cutOff);
        if (ending.records === null) return ending;
        tracing?.add(ending.records.trial);
        this.#member.observe(ending.records.trial, experiment);
        const stalls = cluster.takeStalls();
        // Ignore the stalls of nodes that share a process, because the other nodes in that process cause them.
        if (stalls !== undefined && cluster.hosting === undefined) plan.stalls?.add(stalls);
        return ending;
      };
      for (let trial = from; trial < to && !plan.isOver(cell); trial += 1) {
        signal.throwIfAborted();
        await plan.runTrial({ cell, trial }, run, signal);
      }
      if (!signal.aborted) await runner.restore();
      await tracing?.end();
    } catch (error) {
      await tracing?.end().catch(() => undefined);
      if (signal.aborted || !isCausedBySettings(error)) throw error;
      await plan.fail(cell, error.message);
      // Discard the cluster, whose state is unknown after the failure.
      await this.#end();
    } finally {
      const violation = violationInWords(safety.result);
      if (violation !== null) this.#warn(`${violation} It occurred in cell ${cell}.`);
    }
  }

  async #clusterFor(experiment: Experiment): Promise<Cluster> {
    const running = this.#cluster;
    if (running !== null && this.#processes === processesOf(experiment)) {
      await running.retune(retuneTo(experiment));
      return running;
    }
    await this.#end();
    this.#generation += 1;
    const seed = derivedSeed(clusterSeed(this.#plan.seed, this.#member.number), this.#generation);
    this.#cluster = await this.#member.start(experiment, seed, this.#generation);
    this.#processes = processesOf(experiment);
    return this.#cluster;
  }

  async #end(): Promise<void> {
    const ending = this.#cluster;
    this.#cluster = null;
    await ending?.stop();
  }
}

/** An optional setting that the cell lacks is null, which removes that of the previous cell. */
function retuneTo(experiment: Experiment): Retune {
  const settings = settingsOf(experiment);
  const keys = TUNABLE.filter((key) => !(key in machineShape));
  return Object.fromEntries(keys.map((key) => [key, settings[key] ?? null]));
}
