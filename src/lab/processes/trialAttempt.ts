import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import type { StampedFact } from '../../shared/cluster/facts';
import type { Experiment } from '../../shared/experiment/experiment';
import type { Cluster } from '../cluster/cluster';
import type { Acknowledgement } from '../cluster/clusterEvents';
import { ruledCluster } from '../faults/actions';
import { clientDowntimeMs } from '../trial/clientMetrics';
import { FaultHistory, faultStateOf, liveServers } from '../trial/faultHistory';
import { finishTrial, type FinishedTrial, type KindColumns } from '../trial/finishedTrial';
import type { Leadership } from '../trial/leadershipTracker';
import type { TrialContext } from '../trial/trialContext';
import { TrialObserver, type Disturbance } from '../trial/trialObserver';
import type { SetAlarm } from './alarmClock';
import { disturbanceOffsetMs, harmfulLateMs, type Schedule } from './crashSchedule';
import { FaultScheduler } from './faultScheduler';
import type { ReplacementProcesses } from './replacementProcesses';
import { runAt, untilFound } from './waiting';
import { hasClients } from '../../shared/cluster/load';

/** The leader learns this long ahead when to send its heartbeat, ms. */
const NOTICE_MS = 2;

/** At the time cap, a node that does not report within this time has stalled, ms. */
const REPORT_PATIENCE_MS = 1000;
/** After this many attempts, a trial with a stalled host counts as contaminated instead of starting over. */
const STALL_RETRIES = 3;

/** The attempt does not count, and the trial starts over. The message is part of a sentence. */
export class SpoiledTrial extends Error {}

export interface TrialAttemptOptions {
  readonly cluster: Cluster;
  /** The nodes that take part. */
  readonly nodes: readonly NodeId[];
  /** The nodes that are left out of the run. */
  readonly learners: readonly NodeId[];
  readonly leadership: Leadership;
  readonly context: Omit<TrialContext, 'faults' | 'skipped'>;
  readonly setAlarm: SetAlarm;
  readonly replacements: ReplacementProcesses;
  readonly signal: AbortSignal;
}

/**
 * One attempt at a trial on a stable cluster of real nodes: what all kinds share. A kind decides what happens when, and
 * what ends the attempt. The attempt records what nodes report, carries out the fault schedule, and notices what spoils
 * the trial.
 */
export class TrialAttempt {
  readonly cluster: Cluster;
  readonly nodes: readonly NodeId[];
  /** Who leads when the attempt begins. */
  readonly leadership: Leadership;
  readonly experiment: Experiment;
  readonly trial: number;
  readonly signal: AbortSignal;
  /** All facts since the attempt began; those of each node in order. */
  facts: StampedFact[] = [];
  observer = new TrialObserver();
  faultHistory: FaultHistory;
  /** Acknowledgements since the attempt began, and the last one before it. */
  readonly acknowledged: Acknowledgement[] = [];
  readonly #options: TrialAttemptOptions;
  readonly #faultScheduler: FaultScheduler;
  readonly #cleanups: (() => void)[];
  /** The node whose elections before the disturbance do not spoil the trial. */
  #mayElect: NodeId | null = null;
  /** Of the membership, as the fault history has it. */
  #revision: number;
  /** Earlier facts are ignored. */
  #fromMs = -Infinity;
  readonly #beganMs = monotonicMs();
  #hasSilentNode = false;

  constructor(options: TrialAttemptOptions) {
    const { cluster, nodes, leadership, context, setAlarm, signal } = options;
    this.#options = options;
    this.cluster = cluster;
    this.nodes = nodes;
    this.leadership = leadership;
    this.experiment = context.setup.experiment;
    this.trial = context.trial;
    this.signal = signal;
    for (const fact of initialFacts(leadership, nodes)) this.observer.observe(fact);
    this.faultHistory = new FaultHistory(faultStateOf(ruledCluster(cluster)));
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

  /** Call when the attempt is over, however it ended. */
  close(): void {
    this.#faultScheduler.stop();
    for (const cleanUp of this.#cleanups) cleanUp();
  }

  /**
   * Schedules the disturbance, and asks the leader for a heartbeat before it. Its offset in the heartbeat interval is
   * drawn beforehand.
   *
   * @param waitMs how long to wait for the disturbance at least
   * @param noticeMs how long before the disturbance this must return
   */
  schedule({ waitMs = 0, noticeMs = 0 } = {}): Schedule {
    const { experiment, trial, leadership, cluster } = this;
    const offsetMs = disturbanceOffsetMs(experiment, trial);
    const heartbeatMs = monotonicMs() + NOTICE_MS + noticeMs + Math.max(0, waitMs - offsetMs);
    if (experiment.conditions.synchronisedHeartbeat) {
      cluster.members.send(leadership.leader, { type: 'heartbeat', atMs: heartbeatMs });
    }
    return { heartbeatMs, scheduledMs: heartbeatMs + offsetMs };
  }

  /** As `schedule`, for a crash: it also forks the process with which the node will be restarted. */
  async scheduleCrash(node: NodeId): Promise<Schedule> {
    const { replacements } = this.#options;
    await replacements.forkEarly(node, this.experiment.cluster.electionTimeoutMinMs);
    const schedule = this.schedule();
    this.#cleanups.push(replacements.forkAfterHeartbeat(node, schedule.heartbeatMs));
    return schedule;
  }

  /** Runs an action at a time (monotonic ms). @throws the signal's reason when it aborts before */
  async at<T>(atMs: number, action: () => T): Promise<T> {
    // After the disturbance, an action ends an outage, and its lateness counts as that of a fault.
    const began = this.observer.disturbance && this.#faultScheduler.expect(atMs);
    const timed = (): T => {
      began?.();
      return action();
    };
    return await runAt(this.#options.setAlarm, atMs, timed, this.signal);
  }

  /**
   * Calls `find` after each report of a node until it finds something. Null when it has found nothing by `untilMs`.
   * @throws SpoiledTrial when a node dies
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

  /** @throws SpoiledTrial when one of these nodes has died */
  requireAlive(nodes: Iterable<NodeId>): void {
    for (const node of nodes) {
      if (this.cluster.members.hasDied(node)) {
        throw new SpoiledTrial(`${nodeLetter(node)} died`);
      }
    }
  }

  /** This node's elections before the disturbance do not spoil the trial. */
  allowElectionsOf(node: NodeId): void {
    this.#mayElect = node;
  }

  /** Forgets what happened before `fromMs`, when nobody leads. */
  beginAt(fromMs: number): void {
    this.#fromMs = fromMs;
    this.facts = [];
    this.acknowledged.length = 0;
    this.observer = new TrialObserver();
    this.faultHistory = new FaultHistory(faultStateOf(ruledCluster(this.cluster)));
  }

  /** @param what the disturbance in words: "crash". @throws SpoiledTrial when the leader no longer leads its term */
  requireLeader(what: string): void {
    const { leader, term } = this.leadership;
    const node = this.cluster.members.require(leader);
    if (!node.leads || node.status.currentTerm !== term || this.#electionBegan(Infinity))
      throw tooEarly(what);
  }

  /** Call when the disturbance has happened. The fault schedule counts from here. */
  disturbed(disturbance: Omit<Disturbance, 'live'>): void {
    this.faultsChanged(disturbance.happenedMs);
    this.observer.disturbed({ ...disturbance, live: liveServers(this.faultHistory.latest) });
    this.#faultScheduler.start(disturbance);
  }

  /** As `disturbed`, for a leader that was killed or paused, or is being removed. */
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

  /** Call when processes, links or the membership have changed. @param fromMs since when */
  faultsChanged(fromMs = monotonicMs()): void {
    const before = this.faultHistory.latest;
    const now = { fromMs, ...faultStateOf(ruledCluster(this.cluster)) };
    this.#revision = this.cluster.membership.revision;
    for (const node of before.up) if (!now.up.has(node)) this.observer.crashed(node, fromMs);
    this.faultHistory.add(now);
    this.observer.setLive(liveServers(now));
  }

  /** Has a client been served since then? True where there are no clients. */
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

  /** As `waitFor`. At the trial's time cap every running node must report, so that a stall cannot pass for an outage. */
  async untilCap(find: () => object | null, capMs: number): Promise<void> {
    const { members, system } = this.cluster;
    this.observer.capMs = capMs;
    if ((await this.waitFor(find, capMs)) !== null || system !== undefined) return;
    const askedMs = monotonicMs();
    const asked = this.nodes.filter((node) => members.runs(node));
    for (const node of asked) members.send(node, { type: 'report' });
    const silent = (): NodeId[] =>
      asked.filter((node) => members.runs(node) && members.require(node).reportedMs < askedMs);
    await this.waitFor(() => silent().length === 0 || null, askedMs + REPORT_PATIENCE_MS);
    for (const node of silent()) {
      this.#hasSilentNode = true;
      this.observer.waited({ node, kind: 'stall', fromMs: capMs, forMs: monotonicMs() - capMs });
    }
  }

  /** @throws SpoiledTrial when an election had begun before the disturbance, but was reported only after it */
  requireNoElectionBefore(what: string): void {
    const happenedMs = this.observer.disturbance?.happenedMs ?? -Infinity;
    if (this.#electionBegan(happenedMs)) throw tooEarly(what);
  }

  get context(): TrialContext {
    const { skipped, lateMs: faultLateMs } = this.#faultScheduler;
    return { faults: this.faultHistory, skipped, faultLateMs, ...this.#options.context };
  }

  /** The records of a trial that has recovered, or has reached its time cap. @throws SpoiledTrial after a host's stall */
  finish(columns: KindColumns = {}): FinishedTrial {
    // One stall hits a trial of every cluster, which would decide the p99 of all trials.
    const hasStalled = this.#hasSilentNode || this.cluster.stalledUntilMs > this.#beganMs;
    if (this.cluster.hosting && hasStalled && (this.#options.context.startedOver ?? 0) < STALL_RETRIES)
      throw new SpoiledTrial('a host stalled');
    return finishTrial(this.context, this.observer, monotonicMs(), {
      clientDowntimeMs: this.#clientDowntimeMs(),
      ...columns,
    });
  }

  #clientDowntimeMs(): number | null {
    const { disturbance, recovery } = this.observer;
    if (disturbance === null || !hasClients(this.experiment.cluster)) return null;
    return clientDowntimeMs(this.acknowledged, disturbance.scheduledMs, recovery?.sinceMs ?? null);
  }

  /** Does a fact show that an election began before then? Nodes that are cut off stand all the time, unheard. */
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

/** The facts of a stable cluster: all nodes follow the leader. The real ones came before the attempt began. */
export function initialFacts({ leader, term }: Leadership, nodes: readonly NodeId[]): StampedFact[] {
  const atMs = -Infinity;
  return [
    { atMs, node: leader, fact: { type: 'roleChanged', role: 'leader', term, reason: 'electionWon' } },
    ...nodes
      .filter((node) => node !== leader)
      .map((node): StampedFact => ({ atMs, node, fact: { type: 'leaderRecognised', leader, term } })),
  ];
}
