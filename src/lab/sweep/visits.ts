import type { Retune } from '../../shared/cluster/settings';
import type { StallTally } from '../../shared/delays/measuredStalls';
import type { Experiment } from '../../shared/experiment/experiment';
import { derivedSeed } from '../basics/seeds';
import type { Cluster } from '../cluster/cluster';
import { clusterSeed } from '../processes/crashSchedule';
import { onParallelClusters, type ClusterWorker } from '../processes/parallelClusters';
import type { ParallelClustersOptions } from '../processes/parallelClusters';
import { isCausedBySettings, TrialRunner } from '../processes/trialRunner';
import type { Tracing } from '../processes/trialTracing';
import type { FinishedTrial } from '../trial/finishedTrial';
import { loadOf } from '../../shared/cluster/load';

/**
 * Trials of a cell's turn: a retune and the rest after it are worth a few, and no cell gets far ahead of the others.
 */
export const VISIT_TRIALS = 5;

/** Trials of one cell that are measured one after another: from the first up to, not including, the last. */
export interface Visit {
  readonly cell: number;
  readonly experiment: Experiment;
  readonly runId: string;
  readonly from: number;
  readonly to: number;
}

/** Whose visits they are: a sweep on this machine, or a part of one that came from another. */
export interface VisitPlan {
  /** Of all that clusters do for it. */
  readonly seed: number;
  /** 0 on the records' axis, monotonic ms. */
  readonly originMs: number;
  /** Null when there is nothing left to do. */
  next(): Visit | null;
  /** Need the rest of a cell's trials not be measured any more? */
  isOver(cell: number): boolean;
  /** @throws whatever ends all visits */
  record(cell: number, finished: FinishedTrial): Promise<void>;
  /** Its settings allow no trial. */
  fail(cell: number, problem: string): Promise<void> | void;
  /** Collects the stalls that the nodes measure. */
  readonly stalls?: StallTally;
  /** Called when a visit is over, whether or not there were trials. */
  readonly onEnd?: (visit: Visit) => Promise<void>;
  /** Listens to the cluster for timelines of the trials; null: the visit is not traced. */
  readonly trace?: (cluster: Cluster, cell: number) => Promise<Tracing | null>;
}

/**
 * Measures visit after visit on clusters of real processes made for it. From one to the next a cluster is retuned;
 * another one is started only where the number of nodes or their durability differs. A cell in which no trial can be
 * brought about is given up; the others go on.
 *
 * @throws LabError when clusters cannot be started, and whatever `record` throws
 */
export async function measureVisits(plan: VisitPlan, options: ParallelClustersOptions): Promise<void> {
  await onParallelClusters(options, (member) => new Share(plan, member).work());
}

/** Experiments for which this is the same can be done on one cluster. */
export function processesOf({ cluster: { nodes, durability } }: Experiment): string {
  return `${nodes} ${durability}`;
}

/** What one cluster after another does, each for as long as it can be retuned. */
class Share {
  readonly #plan: VisitPlan;
  readonly #member: ClusterWorker;
  #cluster: Cluster | null = null;
  #generation = 0;

  constructor(plan: VisitPlan, member: ClusterWorker) {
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
    const { signal, setAlarm } = this.#member;
    const cluster = await this.#clusterFor(experiment);
    const tracing = (await plan.trace?.(cluster, cell)) ?? null;
    try {
      const { originMs } = plan;
      const runner = new TrialRunner({ cluster, experiment, runId, originMs, setAlarm });
      for (let trial = from; trial < to && !plan.isOver(cell); trial += 1) {
        const finished = await runner.run(trial, signal);
        tracing?.add(finished.trial);
        this.#member.observe(finished.trial, experiment);
        const stalls = cluster.takeStalls();
        // A host is late because of its other nodes, which says nothing about a node with a process of its own.
        if (stalls !== undefined && cluster.hosting === undefined) plan.stalls?.add(stalls);
        await plan.record(cell, finished);
      }
      await runner.restore();
      await tracing?.end();
    } catch (error) {
      await tracing?.end().catch(() => undefined);
      if (signal.aborted || !isCausedBySettings(error)) throw error;
      await plan.fail(cell, error.message);
      // Who knows what state it is in.
      await this.#end();
    }
  }

  async #clusterFor(experiment: Experiment): Promise<Cluster> {
    const { cluster: settings } = experiment;
    const running = this.#cluster;
    if (running !== null) {
      const { nodes, durability } = running.settings;
      if (nodes === settings.nodes && durability === settings.durability) {
        await running.retune(retuneTo(experiment));
        return running;
      }
    }
    await this.#end();
    this.#generation += 1;
    const seed = derivedSeed(clusterSeed(this.#plan.seed, this.#member.number), this.#generation);
    this.#cluster = await this.#member.start(settings, seed, this.#generation);
    return this.#cluster;
  }

  async #end(): Promise<void> {
    const ending = this.#cluster;
    this.#cluster = null;
    await ending?.stop();
  }
}

function retuneTo({ cluster }: Experiment): Retune {
  const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, preVote, checkQuorum } = cluster;
  const { latency, places = null, loss } = cluster;
  return {
    electionTimeoutMinMs,
    electionTimeoutMaxMs,
    heartbeatMs,
    preVote,
    checkQuorum,
    latency,
    places,
    loss,
    ...loadOf(cluster),
  };
}
