import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import type { FailureAction } from '../../shared/cluster/failures';
import { ScheduleTargets, type ResolvedFault } from '../faults/resolveTargets';
import { ImpossibleFault, nodesOf, whyImpossible } from '../faults/rules';
import { ScheduleLog, type ScheduledFault } from '../faults/scheduleLog';
import { FaultHistory, faultStateOf, liveServers, type FaultState } from '../trial/faultHistory';
import { effectOf } from '../trial/traceCollector';
import type { TrialSimulator } from './trialSimulator';
import { VirtualFaults } from './virtualFaults';

/** Callbacks for the effects of simulated faults. All but `paused` run after the fault has taken effect. */
export interface FaultListener {
  crashed(node: NodeId): void;
  /** Called before a fault is applied to a paused node, because the fault may end the pause. */
  paused(node: NodeId): void;
  done(): void;
}

/** Injects the faults of one attempt at a simulated trial, and records them in its history and trace. */
export class SimulatedFaults {
  readonly #simulator: TrialSimulator;
  readonly #listener: FaultListener;
  readonly #faults: VirtualFaults;
  readonly #targets = new ScheduleTargets();
  readonly history: FaultHistory;
  readonly log: ScheduleLog;
  /** The leader at the start of the trial, or null if there was none. */
  oldLeader: NodeId | null = null;

  constructor(simulator: TrialSimulator, listener: FaultListener) {
    this.#simulator = simulator;
    this.#listener = listener;
    this.log = new ScheduleLog(simulator.experiment.conditions.timeline);
    this.#faults = new VirtualFaults({
      cluster: simulator.cluster,
      servers: simulator.servers,
      durability: simulator.experiment.cluster.durability,
      start: (node, disk, servers) => {
        simulator.start(node, disk, servers);
      },
      setPersist: (node, delay) => {
        simulator.setPersist(node, delay);
      },
      ended: (node) => {
        listener.crashed(node);
      },
      membershipChanged: () => {
        this.#changed();
      },
    });
    this.history = new FaultHistory({ ...this.#state(), up: new Set(simulator.present) });
  }

  /** @throws ImpossibleFault if the fault cannot be applied in the cluster's current state */
  perform(fault: ResolvedFault): void {
    this.#apply(fault);
    this.#changed();
  }

  /** Performs one step of a named failure, without the actions that are in effect already. */
  performTogether(faults: readonly FailureAction[]): void {
    for (const fault of faults) if (whyImpossible(fault, this.#faults) === null) this.#apply(fault);
    this.#changed();
  }

  #apply(fault: ResolvedFault): void {
    if ('node' in fault && this.#simulator.cluster.isPaused(fault.node)) this.#listener.paused(fault.node);
    this.#faults.perform(fault);
    this.#simulator.traceFault({
      atMs: this.#simulator.cluster.nowMs,
      node: fault.type === 'partition' ? null : 'node' in fault ? fault.node : (nodesOf(fault)[0] ?? null),
      text: labelOf(fault),
      effect: effectOf(fault.type),
    });
  }

  /** Performs a fault of the fault schedule, or records why it is impossible. */
  performScheduled(scheduled: ScheduledFault): void {
    const { action } = scheduled;
    this.log.reach(scheduled);
    try {
      this.perform(this.#targets.resolve(action, { leader: this.#faults.leader, oldLeader: this.oldLeader }));
    } catch (error) {
      if (!(error instanceof ImpossibleFault)) throw error;
      this.log.skip(scheduled, error.reason);
    }
  }

  has(node: NodeId): boolean {
    return this.#faults.servers.includes(node);
  }

  /** Returns the running servers that are connected to a majority in both directions. */
  liveServers(): readonly NodeId[] {
    return liveServers(this.history.latest);
  }

  #state(): Omit<FaultState, 'fromMs'> {
    return faultStateOf(this.#faults, (node) => this.#simulator.isSilencedByDisk(node));
  }

  #changed(): void {
    this.history.add({ ...this.#state(), fromMs: this.#simulator.cluster.nowMs });
    this.#listener.done();
  }
}

function labelOf(fault: ResolvedFault): string {
  if ('from' in fault)
    return `${fault.type} ${nodeLetter(fault.from)}${fault.both ? '–' : '→'}${nodeLetter(fault.to)}`;
  if ('to' in fault) return `transfer to ${nodeLetter(fault.to)}`;
  if (!('node' in fault)) return fault.type;
  return `${fault.type === 'slowDisk' ? 'slow disk' : fault.type} ${nodeLetter(fault.node)}`;
}
