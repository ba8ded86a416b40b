import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { requireLeader } from '../../lab/trial/requireQuorum';
import { LabError } from '../../shared/basics/errors';
import { issueInWords } from '../../shared/basics/issues';
import { votersOf, type ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import { connectivityOf } from '../../shared/cluster/reachability';
import { NOT_IN_SLOW_MOTION } from '../../shared/cluster/slowMotion';
import type { ClusterSettings, Retune } from '../../shared/cluster/settings';
import { retuneBetween } from '../../shared/cluster/retune';
import type { RangeComparison } from '../../shared/contract/calls';
import type { LabApi } from '../../shared/contract/contract';
import {
  type EarlyEnd,
  type MeasurementFrame,
  type MeasurementProgress,
  type MeasurementRequest,
} from '../../shared/contract/measurement';
import { withFlush } from '../../shared/experiment/chargedWrites';
import { experimentSchema, type Experiment } from '../../shared/experiment/experiment';
import { asExperimentFields } from '../../shared/experiment/liveSettings';
import { defaultSeed } from '../../shared/experiment/seed';
import { withStretch } from '../../shared/experiment/stretching';
import { withDefaultCap } from '../../shared/experiment/trialCap';
import { ownConditionsOf, renumberingInWords } from '../../shared/experiment/ownConditions';
import type { RunSummary } from '../../shared/results/runStatistics';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { DEFAULT_MAX_TRIALS } from '../../shared/experiment/precision';
import { areRivals } from '../../shared/pools/design';
import { NO_FAULTS } from '../../shared/pools/setup';
import { describeCluster } from '../../shared/predict/description';
import type { ClusterHost } from '../cluster/clusterHost';
import type { LiveCluster } from '../cluster/liveCluster';
import type { OnCluster } from '../cluster/measuredClusters';
import type { Windows } from '../windows/windows';
import { runTogether, type ComparedRange, type ComparisonRule, type OpenedComparison } from './comparison';
import type { JobQueue } from './jobQueue';
import { Measurement } from './measurement';
import { connectedToMajority } from '../../shared/experiment/participants';
import { labelAt } from '../../shared/settings/describe';
import { capitalised } from '../../shared/basics/format';
import { nodeLetter } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';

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

export interface MeasurementBackend<C> {
  /** Creates the run folder for an experiment. */
  openRun(experiment: Experiment): Promise<OpenedRun<C>>;
  openComparison(ranges: readonly ComparedRange[], rule: ComparisonRule): Promise<OpenedComparison<C>>;
}

interface Controls {
  /** @throws LabError while a scenario controls the cluster */
  readonly requireNoScenario: (wish: string) => void;
  /** Retunes the live cluster although a job is running. */
  readonly retune: (change: Retune) => Promise<void>;
}

/** Measures the live cluster or copies of it, and shows the latest measurement in windows. */
export class MeasurementJob<C extends LiveCluster> {
  /** The runs of the running or most recent measurement: one per design that a comparison measures. */
  private latest: readonly Measurement[] = [];
  private compared: readonly ClusterSettings[] | null = null;

  readonly calls: Pick<LabApi, 'measure' | 'compareRanges' | 'stopMeasure'> = {
    measure: (request) => this.measure(request),
    compareRanges: (request) => this.compareRanges(request),
    stopMeasure: () => this.stopMeasure(),
  };

  constructor(
    private readonly jobs: JobQueue,
    private readonly live: ClusterHost<C>,
    private readonly windows: Windows,
    private readonly backend: MeasurementBackend<C>,
    private readonly controls: Controls,
  ) {}

  /** The progress of the running or most recent measurement, or null before the first. */
  get progress(): Omit<MeasurementFrame, 'newTrials'> | null {
    const [first, ...others] = this.latest;
    if (first === undefined) return null;
    if (this.compared === null) return first.progress;
    return {
      ...first.progress,
      comparison: { designs: this.compared, others: others.map(({ progress }) => progress) },
    };
  }

  get trials(): readonly TrialRecord[] {
    return this.latest.flatMap(({ trials }) => trials);
  }

  private async measure({
    timeLimitMs,
    target,
    ...request
  }: MeasurementRequest): Promise<{ readonly runId: string }> {
    this.jobs.requireIdle('measure');
    this.controls.requireNoScenario('measure');
    const { runId } = await this.jobs.start('measurement', async (opening) => {
      const { cluster, snapshot } = await this.readyCluster(opening, request.fast === true);
      const experiment = experimentOn(snapshot, request);
      const run = await this.backend.openRun(experiment);
      return {
        runId: run.runId,
        needs: 'cluster',
        run: async (signal) => {
          const measurement = this.newMeasurement(run.runId, experiment);
          this.show([measurement], null);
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

  private async compareRanges({ ranges, goals, mayContinue, ...method }: RangeComparison): Promise<void> {
    this.jobs.requireIdle('compare ranges');
    this.controls.requireNoScenario('compare ranges');
    await this.jobs.start('measurement', async (opening) => {
      const { cluster, snapshot } = await this.readyCluster(opening, true);
      const request = { ...method, trials: DEFAULT_MAX_TRIALS, withoutFaults: true };
      const withExperiments = ranges.map((range) => {
        const { settings } = range;
        const described = describeCluster({ ...settings, system: snapshot.system });
        return { ...range, described, experiment: experimentOn({ ...snapshot, settings }, request) };
      });
      const { runs, compare } = await this.backend.openComparison(withExperiments, { goals, mayContinue });
      return {
        needs: 'cluster',
        run: async (signal) => {
          const measurements = runs.map(({ runId, experiment }) => this.newMeasurement(runId, experiment));
          this.show(
            measurements,
            ranges.map(({ settings }) => settings),
          );
          await runTogether(measurements, signal, async (onProgress) => {
            this.live.setFastMode(true);
            const task = { cluster, signal, onProgress, onCluster: this.live.measured.add };
            const { summaries, better } = await compare(task).finally(() => {
              this.live.setFastMode(false);
            });
            if (better !== undefined && !signal.aborted) await this.adopt(better, snapshot.settings);
            return summaries;
          });
        },
      } as const;
    });
  }

  /** Gives the live cluster a comparison's best design, unless that needs other hardware. */
  private async adopt(best: ClusterSettings, live: ClusterSettings): Promise<void> {
    const change = areRivals(best, live) ? retuneBetween(live, best) : null;
    if (change !== null) await this.controls.retune(change);
  }

  private async stopMeasure(): Promise<void> {
    await this.jobs.stop('measurement');
  }

  /**
   * Waits for pending cluster changes (such as a restart) and for learners.
   *
   * @param isOnCopies whether the trials run on new clusters instead of the live one
   * @throws LabError `not-running` if there is no cluster, or if `signal` aborts while waiting
   */
  private async readyCluster(
    signal: AbortSignal,
    isOnCopies: boolean,
  ): Promise<{ readonly cluster: C; readonly snapshot: ClusterSnapshot }> {
    this.live.settleFailures();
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
    for (const note of membershipNotes(snapshot, isOnCopies)) this.windows.note(note, 'measure');
    return { cluster, snapshot };
  }

  private async untilLearnersVote(cluster: C, signal: AbortSignal): Promise<void> {
    this.windows.note('The measurement will start when the new node has caught up', 'measure');
    const untilMs = monotonicMs() + CATCH_UP_MS;
    while (isCatchingUp(cluster.snapshot()) && monotonicMs() < untilMs) {
      await sleep(POLL_MS);
      requireNotStopped(signal);
    }
  }

  private newMeasurement(runId: string, experiment: Experiment): Measurement {
    return new Measurement(runId, experiment, (newTrials) => {
      this.windows.each((feed) => {
        feed.addTrials(newTrials);
      });
    });
  }

  /** Shows measurements in all windows in place of the previous ones. */
  private show(measurements: readonly Measurement[], compared: readonly ClusterSettings[] | null): void {
    this.windows.each((feed) => {
      feed.forgetTrials();
    });
    this.latest = measurements;
    this.compared = compared;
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
function membershipNotes(cluster: ClusterSnapshot, isOnCopies: boolean): string[] {
  const renumbering = renumberingInWords(votersOf(cluster));
  return [
    ...cluster.nodes
      .filter(({ isLearner }) => isLearner)
      .map(
        ({ id }) =>
          `${nodeLetter(id)} is not a voter: it is excluded from the measurement${isOnCopies ? '' : ' and isolated until it ends'}`,
      ),
    ...(renumbering === null ? [] : [`In this run ${renumbering}`]),
  ];
}

/**
 * Builds the requested experiment from the live cluster's settings and its per-node and per-link conditions.
 *
 * @throws LabError `bad-argument` if the request is inconsistent, or no node could become leader
 */
function experimentOn(
  cluster: ClusterSnapshot,
  { flush, withoutFaults, ...request }: MeasurementRequest,
): Experiment {
  const parsed = experimentSchema.safeParse({
    ...request,
    system: cluster.system,
    ...asExperimentFields(cluster.settings, withoutFaults === true ? NO_FAULTS : ownConditionsOf(cluster)),
    concurrency: request.fast === true ? 'auto' : 1,
    seed: request.seed ?? defaultSeed('processes'),
  });
  if (parsed.success) {
    const experiment = withDefaultCap(
      withFlush(parsed.data, flush === true, cluster.settings.persist ?? null),
    );
    requireLeader(experiment);
    return withStretch(experiment);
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
