import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import type { StampedFact } from '../../shared/cluster/facts';
import { isSilencedByDisk } from '../../shared/cluster/reachability';
import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import type { Cluster } from '../cluster/cluster';
import type { Acknowledgement } from '../cluster/clusterEvents';
import { ruledCluster } from '../faults/actions';
import { clientDowntimeMs } from '../trial/clientMetrics';
import { FaultHistory, faultStateOf, liveServers, type FaultState } from '../trial/faultHistory';
import { finishTrial, type FinishedTrial, type KindColumns } from '../trial/finishedTrial';
import type { Leadership } from '../trial/leadershipTracker';
import type { TrialContext } from '../trial/trialContext';
import { TrialObserver, type Disturbance } from '../trial/trialObserver';
import type { SetAlarm } from './alarmClock';
import { disturbanceOffsetMs, harmfulLateMs, type Schedule } from './crashSchedule';
import { FaultScheduler } from './faultScheduler';
import type { ReplacementProcesses } from './replacementProcesses';
import {
  hasFallenBehind,
  isFirstTimeoutStalled,
  OverloadedTrial,
  SpoiledTrial,
  STALL_RETRIES,
} from './spoiledTrial';
import { runAt, untilFound } from './waiting';
import { hasClients } from '../../shared/cluster/load';
import { shortestRange } from '../../shared/cluster/nodeTimeouts';
import { settingsOf } from '../../shared/experiment/liveSettings';

/** Advance notice given to the leader for a scheduled heartbeat, cluster ms. */
const NOTICE_MS = 2;

/** Time to wait for a node's report at the trial's time cap before treating the node as stalled, cluster ms. */
const REPORT_PATIENCE_MS = 1000;

export interface TrialAttemptOptions {
  readonly cluster: Cluster;
  readonly nodes: readonly NodeId[];
  /** Non-voting nodes, which are excluded from the run. */
  readonly learners: readonly NodeId[];
  readonly leadership: Leadership;
  readonly context: Omit<TrialContext, 'faults' | 'skipped'>;
  /** Takes cluster ms. */
  readonly setAlarm: SetAlarm;
  readonly replacements: ReplacementProcesses;
  readonly signal: AbortSignal;
}

/**
 * One attempt at a trial on a stable cluster of real nodes, with the logic common to all trial kinds. It records node
 * reports, runs the fault schedule and detects events that invalidate the trial. Each kind supplies the disturbance and
 * the end condition.
 */
export class TrialAttempt {
  readonly cluster: Cluster;
  readonly nodes: readonly NodeId[];
  readonly leadership: Leadership;
  readonly experiment: Experiment;
  readonly trial: number;
  readonly signal: AbortSignal;
  /** Raft events reported by the nodes since the attempt began, in order per node. */
  facts: StampedFact[] = [];
  observer = new TrialObserver();
  faultHistory: FaultHistory;
  /** Client acknowledgements since the attempt began, preceded by the last one before the attempt. */
  readonly acknowledged: Acknowledgement[] = [];
  readonly #options: TrialAttemptOptions;
  readonly #faultScheduler: FaultScheduler;
  readonly #cleanups: (() => void)[];
  /** The node that may campaign before the disturbance without invalidating the trial, or null. */
  #mayElect: NodeId | null = null;
  /** The cluster membership revision last recorded in the fault history. */
  #revision: number;
  /** Node events before this time are ignored, cluster ms. */
  #fromMs = -Infinity;
  readonly #beganMs: number;
  #hasSilentNode = false;

  constructor(options: TrialAttemptOptions) {
    const { cluster, nodes, leadership, context, setAlarm, signal } = options;
    this.#options = options;
    this.cluster = cluster;
    this.#beganMs = cluster.clock.nowMs();
    this.nodes = nodes;
    this.leadership = leadership;
    this.experiment = context.setup.experiment;
    this.trial = context.trial;
    this.signal = signal;
    for (const fact of initialFacts(leadership, nodes)) this.observer.observe(fact);
    this.faultHistory = new FaultHistory(this.#faultState());
    this.#revision = cluster.membership.revision;
    this.#faultScheduler = new FaultScheduler(cluster, this.experiment.conditions, setAlarm, (fromMs) => {
      this.faultsChanged(fromMs);
    });
    const { lastAcknowledged } = cluster.events;
    if (lastAcknowledged !== null) this.acknowledged.push(lastAcknowledged);
    this.#cleanups = [
      cluster.events.onFact((stamped) => {
        if (stamped.atMs < this.#fromMs || options.learners.includes(stamped.node)) return;
        this.facts.push(stamped);
        this.observer.observe(stamped);
      }),
      cluster.events.onWait((wait) => {
        this.observer.waited(wait);
      }),
      cluster.events.onChange(() => {
        if (cluster.membership.revision !== this.#revision) this.faultsChanged();
      }),
      cluster.events.onAcknowledged((acknowledged) => this.acknowledged.push(acknowledged)),
    ];
  }

  /** Cancels pending faults and removes listeners. Always call it when the attempt ends. */
  close(): void {
    this.#faultScheduler.stop();
    for (const cleanUp of this.#cleanups) cleanUp();
  }

  /**
   * Chooses the disturbance time, at the trial's predetermined offset after a heartbeat. With `synchronisedHeartbeat`,
   * also asks the leader to send that heartbeat.
   *
   * @param waitMs minimum delay until the disturbance
   * @param noticeMs extra lead time that the caller needs before the disturbance
   */
  schedule({ waitMs = 0, noticeMs = 0 } = {}): Schedule {
    const { experiment, trial, leadership, cluster } = this;
    const offsetMs = disturbanceOffsetMs(experiment, trial);
    const heartbeatMs = this.cluster.clock.nowMs() + NOTICE_MS + noticeMs + Math.max(0, waitMs - offsetMs);
    if (experiment.conditions.synchronisedHeartbeat) {
      cluster.members.send(leadership.leader, { type: 'heartbeat', atMs: heartbeatMs });
    }
    return { heartbeatMs, scheduledMs: heartbeatMs + offsetMs };
  }

  /** Schedules a crash of `node`, and pre-forks the process that will restart it. */
  async scheduleCrash(node: NodeId): Promise<Schedule> {
    const { replacements } = this.#options;
    await replacements.forkEarly(node, shortestRange(settingsOf(this.experiment)).minMs);
    const schedule = this.schedule();
    this.#cleanups.push(replacements.forkAfterHeartbeat(node, schedule.heartbeatMs));
    return schedule;
  }

  /** Runs `action` at `atMs` (cluster ms). @throws the signal's reason if it aborts first */
  async at<T>(atMs: number, action: () => T): Promise<T> {
    // An action after the disturbance ends an outage, so track its lateness like that of a scheduled fault.
    const began = this.observer.disturbance && this.#faultScheduler.expect(atMs);
    const timed = (): T => {
      began?.();
      return action();
    };
    return await runAt(this.#options.setAlarm, atMs, timed, this.signal);
  }

  /**
   * Calls `find` after each node report and returns its first non-null result, or null at `untilMs`.
   * @throws SpoiledTrial if a node dies
   */
  async waitFor<T>(find: () => T | null, untilMs: number): Promise<T | null> {
    const found = await untilFound(
      this.cluster,
      () => {
        this.requireAlive(this.faultHistory.latest.up);
        return find();
      },
      untilMs,
      this.signal,
    );
    this.requireAlive(this.faultHistory.latest.up);
    return found;
  }

  async waitUntil(untilMs: number): Promise<void> {
    await this.waitFor(() => null, untilMs);
  }

  /** @throws SpoiledTrial if any of the given nodes has died unexpectedly */
  requireAlive(nodes: Iterable<NodeId>): void {
    for (const node of nodes) {
      if (this.cluster.members.hasDied(node)) {
        throw new SpoiledTrial(`${nodeLetter(node)} died`);
      }
    }
  }

  /** Allows `node` to campaign before the disturbance without invalidating the trial. */
  allowElectionsOf(node: NodeId): void {
    this.#mayElect = node;
  }

  /** Discards all observations before `fromMs`, for a trial that starts without a leader. */
  beginAt(fromMs: number): void {
    this.#fromMs = fromMs;
    this.facts = [];
    this.acknowledged.length = 0;
    this.observer = new TrialObserver();
    this.faultHistory = new FaultHistory(this.#faultState());
  }

  /** @throws SpoiledTrial if the leader changed or an election began before the disturbance named `what` */
  requireLeader(what: string): void {
    const { leader, term } = this.leadership;
    const node = this.cluster.members.require(leader);
    if (!node.leads || node.status.currentTerm !== term || this.#electionBegan(Infinity))
      throw tooEarly(what);
  }

  /** Records that the disturbance has happened, and starts the fault schedule. */
  disturbed(disturbance: Omit<Disturbance, 'live'>): void {
    this.faultsChanged(disturbance.happenedMs);
    this.observer.disturbed({ ...disturbance, live: liveServers(this.faultHistory.latest) });
    this.#faultScheduler.start(disturbance);
  }

  /** Records a disturbance that killed, paused or began removing the leader, and starts the fault schedule. */
  leaderFellSilent(schedule: Schedule, happenedMs: number): void {
    const { leader, term } = this.leadership;
    this.disturbed({
      scheduledMs: schedule.scheduledMs,
      happenedMs,
      harmfulLateMs: harmfulLateMs(this.experiment, schedule, happenedMs),
      oldLeader: leader,
      oldTerm: term,
    });
  }

  /** Records a change of processes, links or membership in the fault history. @param fromMs when it takes effect */
  faultsChanged(fromMs = this.cluster.clock.nowMs()): void {
    const before = this.faultHistory.latest;
    const now = { fromMs, ...this.#faultState() };
    this.#revision = this.cluster.membership.revision;
    for (const node of before.up) if (!now.up.has(node)) this.observer.crashed(node, fromMs);
    this.faultHistory.add(now);
    this.observer.setLive(liveServers(now));
  }

  #faultState(): Omit<FaultState, 'fromMs'> {
    const { cluster } = this;
    return faultStateOf(ruledCluster(cluster), (node) =>
      isSilencedByDisk(cluster, cluster.disks.ownDelay(node)),
    );
  }

  /** Returns true if a client command was acknowledged after `sinceMs`, or if the experiment has no clients. */
  hasServedClients(sinceMs: number): boolean {
    if (!hasClients(this.experiment.cluster)) return true;
    return (this.acknowledged.findLast(({ forChecks }) => !forChecks)?.atMs ?? -Infinity) > sinceMs;
  }

  /** Waits until the cluster has recovered and serves its clients. */
  async untilRecovered(capMs: number): Promise<void> {
    await this.untilCap(() => {
      const { recovery } = this.observer;
      return recovery !== null && this.hasServedClients(recovery.sinceMs) ? recovery : null;
    }, capMs);
  }

  /**
   * Waits until `find` returns non-null or the trial's time cap is reached. At the cap, asks the running built-in nodes
   * to report, so that a stalled process is not mistaken for an outage.
   */
  async untilCap(find: () => object | null, capMs: number): Promise<void> {
    const { members, system } = this.cluster;
    this.observer.capMs = capMs;
    if ((await this.waitFor(find, capMs)) !== null || system !== undefined) return;
    const askedMs = this.cluster.clock.nowMs();
    const asked = this.nodes.filter((node) => members.runs(node));
    for (const node of asked) members.send(node, { type: 'report' });
    const silent = (): NodeId[] =>
      asked.filter((node) => members.runs(node) && members.require(node).reportedMs < askedMs);
    await this.waitFor(() => silent().length === 0 || null, askedMs + REPORT_PATIENCE_MS);
    for (const node of silent()) {
      this.#hasSilentNode = true;
      this.observer.waited({ node, kind: 'stall', fromMs: capMs, forMs: this.cluster.clock.nowMs() - capMs });
    }
  }

  /** @throws SpoiledTrial when an election had begun before the disturbance, but was reported only after it */
  requireNoElectionBefore(what: string): void {
    const happenedMs = this.observer.disturbance?.happenedMs ?? -Infinity;
    if (this.#electionBegan(happenedMs)) throw tooEarly(what);
  }

  get context(): TrialContext {
    const { log, lateMs: faultLateMs } = this.#faultScheduler;
    return { faults: this.faultHistory, skipped: log.skipped, faultLateMs, ...this.#options.context };
  }

  /** Builds the records of a trial that recovered or reached its time cap. @throws SpoiledTrial to ask for a retry */
  finish(columns: KindColumns = {}): FinishedTrial {
    const records = finishTrial(this.context, this.observer, this.cluster.clock.nowMs(), {
      clientDowntimeMs: this.#clientDowntimeMs(),
      ...columns,
    });
    const stall = this.#stallIn(records);
    if (stall !== null && (this.#options.context.startedOver ?? 0) < STALL_RETRIES) throw stall;
    return records;
  }

  /** Returns the error that discards this attempt for a stall of shared hosts, or null if there was none. */
  #stallIn({ trial }: FinishedTrial): SpoiledTrial | null {
    const { hosting, stalledUntilMs, clock } = this.cluster;
    const { setup } = this.#options.context;
    if (hosting === undefined) return null;
    if (
      this.#hasSilentNode ||
      stalledUntilMs > this.#beganMs ||
      isFirstTimeoutStalled(this.observer.firstTimeoutLateMs, setup, clock)
    )
      return new SpoiledTrial('a host stalled');
    return hasFallenBehind(trial, setup, clock) ? new OverloadedTrial(trial) : null;
  }

  /**
   * Builds the records of an election that is cut off, as if it were capped now. Null if no term has failed, or if a
   * stall may be the cause.
   */
  censored(): FinishedTrial | null {
    const { disturbance, recovery } = this.observer;
    if (disturbance === null || recovery !== null || !KIND_TRAITS[this.experiment.kind].elects) return null;
    if (this.#electionBegan(disturbance.happenedMs)) return null;
    const records = finishTrial(this.context, this.observer, this.cluster.clock.nowMs());
    const hasFailed = records.terms.some(({ outcome }) => outcome !== 'won');
    return hasFailed && this.#stallIn(records) === null ? records : null;
  }

  #clientDowntimeMs(): number | null {
    const { disturbance, recovery } = this.observer;
    if (disturbance === null || !hasClients(this.experiment.cluster)) return null;
    return clientDowntimeMs(this.acknowledged, disturbance.scheduledMs, recovery?.sinceMs ?? null);
  }

  /** Returns true if a participating node began an election before `beforeMs`, unless it was allowed to campaign. */
  #electionBegan(beforeMs: number): boolean {
    return this.facts.some(({ fact, node, atMs }) => {
      if (atMs >= beforeMs || node === this.#mayElect || !this.nodes.includes(node)) return false;
      if (fact.type === 'timerFired') return fact.timer === 'election';
      return fact.type === 'roleChanged' || fact.type === 'termAdvanced';
    });
  }
}

function tooEarly(what: string): SpoiledTrial {
  return new SpoiledTrial(`an election began before the ${what}`);
}

/** Synthesises the events by which all nodes came to follow the leader, since the real ones predate the trial. */
export function initialFacts({ leader, term }: Leadership, nodes: readonly NodeId[]): StampedFact[] {
  const atMs = -Infinity;
  return [
    { atMs, node: leader, fact: { type: 'roleChanged', role: 'leader', term, reason: 'electionWon' } },
    ...nodes
      .filter((node) => node !== leader)
      .map((node): StampedFact => ({ atMs, node, fact: { type: 'leaderRecognised', leader, term } })),
  ];
}
