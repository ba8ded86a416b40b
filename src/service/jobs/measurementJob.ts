import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { requireLeader } from '../../lab/trial/requireQuorum';
import { LabError } from '../../shared/basics/errors';
import { issueInWords } from '../../shared/basics/issues';
import { votersOf, type ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import { connectivityOf } from '../../shared/cluster/reachability';
import { NOT_IN_SLOW_MOTION } from '../../shared/cluster/slowMotion';
import type { LabApi } from '../../shared/contract/contract';
import {
  type EarlyEnd,
  type MeasurementProgress,
  type MeasurementRequest,
} from '../../shared/contract/measurement';
import { experimentSchema, type Experiment } from '../../shared/experiment/experiment';
import { defaultSeed } from '../../shared/experiment/seed';
import { ownConditionsOf, renumberingInWords } from '../../shared/experiment/ownConditions';
import type { RunSummary } from '../../shared/results/runStatistics';
import type { ClusterHost } from '../cluster/clusterHost';
import type { LiveCluster } from '../cluster/liveCluster';
import type { OnCluster } from '../cluster/measuredClusters';
import type { Windows } from '../windows/windows';
import type { JobQueue } from './jobQueue';
import { Measurement } from './measurement';
import { connectedToMajority } from '../../shared/experiment/participants';
import { labelAt } from '../../shared/settings/describe';
import { capitalised } from '../../shared/basics/format';
import { nodeLetter } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import { withChargedWrites } from '../../shared/experiment/chargedWrites';

/** Longest wait for a learner to catch up before a measurement starts without it, ms. */
const CATCH_UP_MS = 5000;
const POLL_MS = 20;

export interface MeasureTask<C> {
  readonly cluster: C;
  readonly experiment: Experiment;
  readonly until?: EarlyEnd;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: MeasurementProgress) => void;
  readonly onCluster: OnCluster;
}

export interface OpenedRun<C> {
  readonly runId: string;
  readonly measure: (task: MeasureTask<C>) => Promise<RunSummary>;
}

/** Measures the live cluster, or many copies of it in fast mode, and shows the latest measurement in windows. */
export class MeasurementJob<C extends LiveCluster> {
  /** The running or most recent measurement, or null before the first. */
  latest: Measurement | null = null;

  readonly calls: Pick<LabApi, 'measure' | 'stopMeasure'> = {
    measure: (request) => this.measure(request),
    stopMeasure: () => this.stopMeasure(),
  };

  /**
   * @param open creates the run folder for an experiment
   * @param requireNoScenario throws a LabError while a scenario controls the cluster
   */
  constructor(
    private readonly jobs: JobQueue,
    private readonly live: ClusterHost<C>,
    private readonly windows: Windows,
    private readonly open: (experiment: Experiment) => Promise<OpenedRun<C>>,
    private readonly requireNoScenario: (wish: string) => void,
  ) {}

  private async measure({
    timeLimitMs,
    target,
    ...request
  }: MeasurementRequest): Promise<{ readonly runId: string }> {
    this.jobs.requireIdle('measure');
    this.requireNoScenario('measure');
    const { runId } = await this.jobs.start('measurement', async (opening) => {
      const { cluster, experiment, run } = await this.openRun(request, opening);
      return {
        runId: run.runId,
        needs: 'cluster',
        run: async (signal) => {
          const measurement = this.show(run.runId, experiment);
          const onCluster = this.live.measured.add;
          if (experiment.fast === true) this.live.setFastMode(true);
          await measurement.run(signal, (onProgress) =>
            run.measure({
              cluster,
              experiment,
              until: { timeLimitMs, target },
              signal,
              onProgress,
              onCluster,
            }),
          );
          if (experiment.fast === true) this.live.setFastMode(false);
        },
      } as const;
    });
    return { runId };
  }

  private async stopMeasure(): Promise<void> {
    await this.jobs.stop('measurement');
  }

  /**
   * Waits for pending cluster changes (such as a restart) and for learners, then builds the experiment and creates its
   * run.
   *
   * @throws LabError `not-running` if there is no cluster, or if `signal` aborts while waiting
   */
  private async openRun(
    request: MeasurementRequest,
    signal: AbortSignal,
  ): Promise<Pick<MeasureTask<C>, 'cluster' | 'experiment'> & { readonly run: OpenedRun<C> }> {
    if (this.live.changing) {
      this.windows.note(
        'The measurement will start when the cluster has finished its last change',
        'measure',
      );
      await Promise.race([this.live.changed(), once(signal, 'abort')]);
      requireNotStopped(signal);
    }
    const cluster = this.live.require();
    if (isCatchingUp(cluster.snapshot())) await this.untilLearnersVote(cluster, signal);
    const snapshot = cluster.snapshot();
    if (snapshot.slowdown > 1) throw new LabError('busy', NOT_IN_SLOW_MOTION);
    const experiment = experimentOn(snapshot, request);
    for (const note of membershipNotes(snapshot, experiment)) this.windows.note(note, 'measure');
    return { cluster, experiment, run: await this.open(experiment) };
  }

  private async untilLearnersVote(cluster: C, signal: AbortSignal): Promise<void> {
    this.windows.note('The measurement will start when the new node has caught up', 'measure');
    const untilMs = monotonicMs() + CATCH_UP_MS;
    while (isCatchingUp(cluster.snapshot()) && monotonicMs() < untilMs) {
      await sleep(POLL_MS);
      requireNotStopped(signal);
    }
  }

  /** Creates a measurement and shows it in all windows in place of the previous one. */
  private show(runId: string, experiment: Experiment): Measurement {
    this.windows.each((feed) => {
      feed.forgetTrials();
    });
    this.latest = new Measurement(runId, experiment, (newTrials) => {
      this.windows.each((feed) => {
        feed.addTrials(newTrials);
      });
    });
    return this.latest;
  }
}

function requireNotStopped(signal: AbortSignal): void {
  if (signal.aborted) throw new LabError('not-running', 'The measurement was stopped before it began.');
}

/** Whether the cluster has a learner that a possible leader can reach. */
function isCatchingUp(cluster: ClusterSnapshot): boolean {
  const connected = connectivityOf(cluster);
  const electable = connectedToMajority(votersOf(cluster), connected);
  return cluster.nodes.some(
    ({ id, isLearner }) => isLearner && electable.some((voter) => connected(voter, id)),
  );
}

/** Returns notes on how the run's nodes differ from the live cluster's: excluded learners and renumbered voters. */
function membershipNotes(cluster: ClusterSnapshot, { fast }: Experiment): string[] {
  const renumbering = renumberingInWords(votersOf(cluster));
  return [
    ...cluster.nodes
      .filter(({ isLearner }) => isLearner)
      .map(
        ({ id }) =>
          `${nodeLetter(id)} is not a voter: it is excluded from the measurement${fast === true ? '' : ' and isolated until it ends'}`,
      ),
    ...(renumbering === null ? [] : [`In this run ${renumbering}`]),
  ];
}

/**
 * Builds the requested experiment from the live cluster's settings and its per-node and per-link conditions.
 *
 * @throws LabError `bad-argument` if the request is inconsistent, or no node could become leader
 */
function experimentOn(cluster: ClusterSnapshot, { flush, ...request }: MeasurementRequest): Experiment {
  const parsed = experimentSchema.safeParse({
    ...request,
    system: cluster.system,
    cluster: cluster.settings,
    conditions: ownConditionsOf(cluster),
    concurrency: request.fast === true ? 'auto' : 1,
    seed: request.seed ?? defaultSeed('processes'),
  });
  if (parsed.success) {
    requireLeader(parsed.data);
    return flush === true ? parsed.data : withChargedWrites(parsed.data, request.environment !== undefined);
  }
  const reasons = parsed.error.issues.map((issue) => {
    const label = labelAt(issue.path.slice(0, 2).join('.'));
    return issueInWords({ ...issue, path: label === null ? [] : [label] });
  });
  throw new LabError(
    'bad-argument',
    `This cannot be measured. ${[...new Set(reasons)].map(capitalised).join('. ')}.`,
  );
}
