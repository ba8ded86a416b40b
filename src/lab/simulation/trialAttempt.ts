import type { NodeId } from '../../shared/basics/ids';
import { FAILURES, type FailureName, type FailureRoles } from '../../shared/cluster/failures';
import { clientColumns, clientDowntimeMs } from '../trial/clientMetrics';
import { FailureJudge } from '../trial/failureOutcome';
import { connected, exchangesMessages } from '../trial/faultHistory';
import { finishObservation, finishTrial, type FinishedTrial, type KindColumns } from '../trial/finishedTrial';
import type { Leadership } from '../trial/leadershipTracker';
import { SpuriousCauses } from '../trial/spuriousCause';
import { SteadyObserver, type Period } from '../trial/steadyObserver';
import type { TrialContext } from '../trial/trialContext';
import { VirtualClients } from './clients';
import { SimulatedFaults } from './faults';
import { HeartbeatLog } from './heartbeatLog';
import type { TrialSimulator } from './trialSimulator';

/** Time limit for a cluster to become stable, in multiples of the longest election timeout. */
const PATIENCE_TIMEOUTS = 50;

/**
 * One attempt at a trial in virtual time, with a Raft core per server. Provides the steps shared by all kinds of trial;
 * each kind decides what happens when, and what ends the attempt.
 */
export class TrialAttempt {
  readonly simulator: TrialSimulator;
  readonly faults: SimulatedFaults;
  readonly #clients: VirtualClients | null;
  readonly #steadyObserver: SteadyObserver | null;

  /** @param observesSteadily whether spurious elections and time without a leader are counted */
  constructor(simulator: TrialSimulator, observesSteadily = false) {
    simulator.clear();
    this.simulator = simulator;
    const { cluster, observer, servers, experiment } = simulator;
    const { cluster: settings } = experiment;
    const { heartbeatMs } = settings;
    const heartbeats = observesSteadily ? new HeartbeatLog(simulator) : null;
    this.faults = new SimulatedFaults(simulator, {
      crashed: (node) => {
        observer.crashed(node, cluster.nowMs);
        this.#steadyObserver?.crashed(node, cluster.nowMs);
      },
      paused: (node) => heartbeats?.paused(node),
      done: () => {
        observer.setLive(this.faults.liveServers());
        this.#steadyObserver?.faultsChanged(cluster.nowMs);
        this.#clients?.proposeSoon();
      },
    });
    if (heartbeats === null) this.#steadyObserver = null;
    else {
      const voters = (): readonly NodeId[] => this.faults.history.latest.voters;
      const causes = new SpuriousCauses(voters, heartbeatMs, heartbeats);
      this.#steadyObserver = new SteadyObserver(servers, {
        voters,
        lives: (node) => cluster.core(node) !== null,
        connected: (a, b) => connected(this.faults.history.latest, a, b),
        exchangesMessages: (a, b) => exchangesMessages(this.faults.history.latest, a, b),
        causeOfMissedHeartbeat: causes.ofMissedHeartbeat,
        causeOfQuorumLoss: causes.ofQuorumLoss,
      });
    }
    this.#clients = settings.clientLoadPerSecond === 0 ? null : new VirtualClients(simulator, settings);
    simulator.attemptObserver = {
      fact: (stamped) => {
        this.#steadyObserver?.observe(stamped);
        this.#clients?.observe(stamped.fact);
      },
      message: (message, sentMs, arrivesMs) => heartbeats?.sent(message, sentMs, arrivesMs),
      applied: (node, index) => this.#clients?.applied(node, index),
    };
  }

  /** Starts the clients and all servers not configured as down. @returns the live servers */
  start(): readonly NodeId[] {
    for (const id of this.simulator.present) this.simulator.start(id);
    const live = this.faults.liveServers();
    this.simulator.observer.setLive(live);
    this.#clients?.start();
    return live;
  }

  /**
   * Starts the cluster, elects the trial's leader and runs for a few heartbeats, stopping at a random time between two.
   * Returns null if the cluster does not become stable, or if its leader is not the required one.
   */
  stabilise(): Leadership | null {
    const { cluster, observer, experiment, leader, random } = this.simulator;
    const { heartbeatMs } = experiment.cluster;
    this.start();
    cluster.step(leader, { type: 'campaign' });
    const patienceMs = PATIENCE_TIMEOUTS * this.simulator.longestTimeoutMs;
    while (observer.stability === null && cluster.nextEventMs <= patienceMs) cluster.advance();
    const heartbeats = 1 + this.simulator.initial.warmUpHeartbeats.linksOnly;
    this.advanceTo(cluster.nowMs + heartbeats * heartbeatMs);
    this.advanceTo(cluster.nowMs + random() * heartbeatMs);
    const { stability } = observer;
    const wanted = this.simulator.requiredLeader ?? stability?.leader;
    return stability?.leader === wanted ? stability : null;
  }

  advanceTo(atMs: number): void {
    const { cluster } = this.simulator;
    const arrival = { reached: false };
    cluster.plan(atMs, () => {
      arrival.reached = true;
    });
    while (!arrival.reached) cluster.advance();
  }

  advanceUntil(isOver: () => boolean, capMs: number): void {
    const { cluster } = this.simulator;
    while (!isOver() && cluster.nextEventMs <= capMs) cluster.advance();
  }

  /** Schedules the experiment's faults. @param fromMs time of the disturbance, from which their offsets count */
  planFaults(fromMs: number): void {
    for (const scheduled of this.simulator.experiment.conditions.timeline) {
      this.simulator.cluster.plan(fromMs + scheduled.atMs, () => {
        this.faults.performScheduled(scheduled);
      });
    }
  }

  /** Whether a command has been acknowledged after `sinceMs`. Always true if there are no clients. */
  hasServedClients(sinceMs: number): boolean {
    return this.#clients === null || this.#clients.lastAcknowledgedMs > sinceMs;
  }

  /** Builds the records of a trial that has recovered or reached its time cap, `capMs`. */
  finish(trial: number, disturbedMs: number, capMs: number, columns: KindColumns = {}): FinishedTrial {
    const { observer } = this.simulator;
    const acknowledged = this.#clients?.acknowledged ?? [];
    const recoveredMs = observer.recovery?.sinceMs ?? null;
    return finishTrial(this.#context(trial), observer, capMs, {
      ...columns,
      clientDowntimeMs: clientDowntimeMs(acknowledged, disturbedMs, recoveredMs),
    });
  }

  /** Observes the cluster for the experiment's `observeMs`, starting now. @returns the trial's records */
  observe(trial: number): FinishedTrial {
    const fromMs = this.#beginObservation();
    const untilMs = fromMs + (this.simulator.experiment.observeMs ?? 0);
    this.planFaults(fromMs);
    this.advanceTo(untilMs);
    return this.#finishObservation(trial, { fromMs, untilMs });
  }

  /** Applies a named failure now, and observes the cluster until the outcome is certain. @returns the trial's records */
  observeFailure(trial: number, name: FailureName, roles: FailureRoles): FinishedTrial {
    const { experiment, longestTimeoutMs } = this.simulator;
    const fromMs = this.#beginObservation();
    for (const { afterTimeouts, actions } of FAILURES[name].steps) {
      this.advanceTo(fromMs + afterTimeouts * longestTimeoutMs);
      this.faults.performTogether(actions(roles));
    }
    const judge = new FailureJudge(name, experiment);
    for (let untilMs = judge.earliestEndMs(fromMs); ;) {
      this.advanceTo(untilMs);
      const { acknowledged = [], oldestOpenMs = null } = this.#clients ?? {};
      const record = {
        fromMs,
        untilMs,
        acknowledged,
        oldestOpenMs,
        leaderless: this.#steady.end(untilMs).leaderless,
      };
      const endMs = judge.endMs(record);
      if (endMs <= untilMs) return this.#finishObservation(trial, record, judge.columns(record));
      untilMs = endMs;
    }
  }

  get #steady(): SteadyObserver {
    if (this.#steadyObserver === null) throw new Error('this attempt was not made for an observation');
    return this.#steadyObserver;
  }

  /** @returns the time at which the observation begins */
  #beginObservation(): number {
    const { simulator, faults } = this;
    const fromMs = simulator.cluster.nowMs;
    const { followed, term } = this.#steady;
    faults.oldLeader = followed?.leader ?? null;
    this.#steady.begin(fromMs);
    simulator.observer.disturbed({
      scheduledMs: fromMs,
      happenedMs: fromMs,
      oldLeader: faults.oldLeader,
      oldTerm: followed?.term ?? term,
      live: faults.liveServers(),
    });
    return fromMs;
  }

  #finishObservation(trial: number, { fromMs, untilMs }: Period, columns: KindColumns = {}): FinishedTrial {
    const steady = this.#steady;
    return finishObservation(
      this.#context(trial),
      this.simulator.observer,
      steady.end(untilMs),
      { leader: steady.followed?.leader ?? null, term: steady.term },
      { ...(this.#clients && clientColumns(this.#clients.acknowledged, fromMs, untilMs)), ...columns },
    );
  }

  #context(trial: number): TrialContext {
    return {
      ...this.simulator.context(trial),
      faults: this.faults.history,
      skipped: this.faults.log.skipped,
    };
  }
}
