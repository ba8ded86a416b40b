import { LabError } from '../../shared/basics/errors';
import { nodeLetter } from '../../shared/basics/ids';
import type { Experiment } from '../../shared/experiment/experiment';
import type { ExperimentKind } from '../../shared/experiment/experimentKinds';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { suspensionInWords } from '../basics/suspension';
import type { Cluster } from '../cluster/cluster';
import { requireBearableLoad, requireEnoughNodes } from '../trial/requireQuorum';
import type { FinishedTrial, TrialEnding } from '../trial/finishedTrial';
import { experimentSetup, type ExperimentSetup } from '../trial/trialContext';
import type { SetAlarm } from './alarmClock';
import { ClusterConditions } from './clusterConditions';
import { coldStart } from './kinds/coldStart';
import { leaderCrash } from './kinds/leaderCrash';
import { leaderPartition } from './kinds/leaderPartition';
import { leaderPause } from './kinds/leaderPause';
import { leaderRemoval } from './kinds/leaderRemoval';
import { observation } from './kinds/observation';
import { rejoinAfterPartition } from './kinds/rejoinAfterPartition';
import { ReplacementProcesses } from './replacementProcesses';
import { OverloadedTrial, SpoiledTrial } from './spoiledTrial';
import { Stabiliser, type Rest } from './stabiliser';
import { TrialAttempt } from './trialAttempt';

const KINDS: Readonly<Record<ExperimentKind, (attempt: TrialAttempt) => Promise<FinishedTrial>>> = {
  'leader-crash': leaderCrash,
  'cold-start': coldStart,
  'leader-partition': leaderPartition,
  'leader-pause': leaderPause,
  'leader-removal': leaderRemoval,
  'rejoin-after-partition': rejoinAfterPartition,
  steady: observation,
  workload: observation,
};

/** Number of discarded attempts at one trial after which the run fails, not counting system suspensions. */
const MAX_SPOILED = 25;

/** Applied entries after which a node compacts its log between trials, so that restarts do not slow down. */
const LONG_LOG_ENTRIES = 200;
/** Compaction threshold for nodes in a shared host process, where each compaction delays all the host's nodes. */
const LONG_HOSTED_LOG_ENTRIES = 400;

/** Invalidates a trial whose timings include a period in which the Raft Lab process was suspended. */
class SuspendedTrial extends SpoiledTrial {}

export interface TrialRunnerOptions {
  readonly cluster: Cluster;
  readonly experiment: Experiment;
  readonly runId: string;
  /** The run's start, monotonic ms. */
  readonly originMs: number;
  readonly setAlarm: SetAlarm;
  readonly rest?: Rest;
  /** Called with each attempt that is discarded because the hosts fell behind. */
  readonly onOverload?: (attempt: TrialRecord, experiment: Experiment) => void;
}

/** Runs an experiment's trials on one cluster, one after another. `restore` undoes their faults afterwards. */
export class TrialRunner {
  readonly #options: TrialRunnerOptions;
  readonly #setup: ExperimentSetup;
  readonly #conditions: ClusterConditions;
  readonly #stabiliser: Stabiliser;
  readonly #replacements: ReplacementProcesses;

  /** @throws LabError `bad-argument` for too few nodes or too much client load, `busy` during a membership change */
  constructor(options: TrialRunnerOptions) {
    const { cluster, experiment } = options;
    this.#options = options;
    this.#conditions = new ClusterConditions(cluster, experiment);
    const { participants } = this.#conditions;
    const [changing] = cluster.membership.pending.keys();
    if (changing !== undefined) {
      throw new LabError(
        'busy',
        `${nodeLetter(changing)} is still being added or removed: restore a majority, then measure again.`,
      );
    }
    requireEnoughNodes(experiment.kind, cluster.membership.voters.length, participants.length);
    requireBearableLoad(experiment);
    this.#setup = experimentSetup(experiment, cluster.clock.clusterMs(cluster.hosting?.absorbedMs ?? 0));
    this.#stabiliser = new Stabiliser(cluster, participants, experiment.conditions.leader, options.rest);
    this.#replacements = new ReplacementProcesses(cluster);
  }

  /**
   * Stabilises the cluster and runs one trial. The trial is retried, with a notice, if it is invalidated, for example
   * by an election before the disturbance, a node's death or a suspension of Raft Lab.
   * @param signal aborting it cuts the trial off
   * @throws LabError if the cluster does not stabilise or the trial is retried too often
   */
  async run(trial: number, signal: AbortSignal): Promise<TrialEnding> {
    const { cluster } = this.#options;
    await this.#conditions.apply();
    let reason = '';
    for (let attempt = 0, spoiled = 0; spoiled < MAX_SPOILED; attempt += 1) {
      try {
        return await this.#whileAwake(signal, (awake) => this.#attempt(trial, attempt, awake));
      } catch (error) {
        if (signal.aborted) return { isCutOff: true, records: null };
        if (!(error instanceof SpoiledTrial)) throw error;
        if (!(error instanceof SuspendedTrial)) spoiled += 1;
        if (error instanceof OverloadedTrial)
          this.#options.onOverload?.(error.record, this.#options.experiment);
        reason = error.message;
        cluster.events.report({
          kind: 'measure',
          node: null,
          text: `Retrying trial ${trial}: ${reason}`,
          marker: null,
          ...(error instanceof SuspendedTrial && { alert: true }),
        });
      }
    }
    throw new LabError(
      'not-leader',
      `Trial ${trial} was retried ${MAX_SPOILED} times, the last time because ${reason}: choose a longer election timeout or a shorter heartbeat.`,
    );
  }

  /** Undoes the faults and setting overrides of the trials. The cluster may not be stable yet on return. */
  async restore(): Promise<void> {
    await this.#conditions.resetDisks();
    await this.#undoRemovals(new AbortController().signal);
    await this.#conditions.restoreLinks();
    await this.#stabiliser.restore();
    await this.#conditions.restore();
    await this.#stabiliser.untilAllVote();
  }

  /**
   * Re-adds the voters that the fault schedule removed. All voters are first reconnected and restarted, even those that
   * the conditions take down or cut off, since a majority may require them.
   */
  async #undoRemovals(signal: AbortSignal): Promise<void> {
    const { cluster, experiment } = this.#options;
    const { voters, pending } = cluster.membership;
    const isAsBefore = pending.size === 0 && voters.length === this.#conditions.voters.length;
    if (isAsBefore || experiment.conditions.timeline.length === 0) return;
    await this.#conditions.connectVoters();
    await new Stabiliser(cluster, this.#conditions.voters).stabilise(signal);
  }

  #shortenLogs(): void {
    const { servers, diskLogs, members, hosting } = this.#options.cluster;
    for (const id of servers) {
      const { appliedIndex, compactedIndex } = diskLogs.of(id);
      if (appliedIndex - compactedIndex >= (hosting ? LONG_HOSTED_LOG_ENTRIES : LONG_LOG_ENTRIES))
        members.send(id, { type: 'compact' });
    }
  }

  /** Runs `work`. @throws SuspendedTrial instead of its result or error if the process was suspended meanwhile */
  async #whileAwake<T>(signal: AbortSignal, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { events, suspension } = this.#options.cluster;
    const awake = new AbortController();
    const stop = (): void => {
      awake.abort(signal.reason);
    };
    suspension.check();
    const unsubscribe = events.onEvent(({ suspendedMs }) => {
      if (suspendedMs !== undefined) awake.abort(new SuspendedTrial(suspensionInWords(suspendedMs)));
    });
    signal.addEventListener('abort', stop);
    if (signal.aborted) stop();
    const [end] = await Promise.allSettled([work(awake.signal)]);
    suspension.check();
    unsubscribe();
    signal.removeEventListener('abort', stop);
    if (awake.signal.reason instanceof SuspendedTrial) throw awake.signal.reason;
    if (end.status === 'rejected') throw end.reason;
    return end.value;
  }

  async #attempt(trial: number, startedOver: number, signal: AbortSignal): Promise<TrialEnding> {
    const { cluster, experiment, runId, setAlarm } = this.#options;
    const originMs = cluster.clock.clusterMs(this.#options.originMs);
    await this.#conditions.resetDisks();
    await this.#undoRemovals(signal);
    await this.#conditions.resetLinks();
    this.#shortenLogs();
    await this.#stabiliser.revive(signal);
    await this.#conditions.takeDown();
    const attempt = new TrialAttempt({
      cluster,
      nodes: this.#conditions.participants,
      learners: this.#conditions.learners,
      leadership: await this.#stabiliser.stabilise(signal),
      context: { runId, trial, startedOver, setup: this.#setup, originMs },
      setAlarm: (atMs, action) => setAlarm(cluster.clock.realMs(atMs), action),
      replacements: this.#replacements,
      signal,
    });
    try {
      return { isCutOff: false, records: await KINDS[experiment.kind](attempt) };
    } catch (error) {
      if (!signal.aborted || error instanceof SpoiledTrial) throw error;
      return { isCutOff: true, records: attempt.censored() };
    } finally {
      attempt.close();
    }
  }
}

/** Returns true if a run failed because its settings allow no stable leader, so other settings may still work. */
export function isCausedBySettings(error: unknown): error is LabError {
  return error instanceof LabError && (error.code === 'not-leader' || error.code === 'node-failed');
}
