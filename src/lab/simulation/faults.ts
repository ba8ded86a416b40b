import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import type { FaultAction } from '../../shared/experiment/faultSchedule';
import { skippedEntry } from '../../shared/experiment/skippedFaults';
import { ScheduleTargets, type ResolvedFault } from '../faults/resolveTargets';
import { ImpossibleFault, nodesOf } from '../faults/rules';
import { FaultHistory, faultStateOf, liveServers } from '../trial/faultHistory';
import { effectOf } from '../trial/traceCollector';
import type { TrialSimulator } from './trialSimulator';
import { VirtualFaults } from './virtualFaults';

/** Called right after a fault has taken effect. */
export interface FaultListener {
  crashed(node: NodeId): void;
  /** Called before a fault of a paused node, which may end the pause. */
  paused(node: NodeId): void;
  done(): void;
}

/** The faults of one attempt at a simulated trial, with their history and their trace. */
export class SimulatedFaults {
  readonly #simulator: TrialSimulator;
  readonly #listener: FaultListener;
  readonly #faults: VirtualFaults;
  readonly #targets = new ScheduleTargets();
  readonly history: FaultHistory;
  /** The entries of `skipped_faults`. */
  readonly skipped: string[] = [];
  /** Who led when the trial began; null for nobody. */
  oldLeader: NodeId | null = null;

  constructor(simulator: TrialSimulator, listener: FaultListener) {
    this.#simulator = simulator;
    this.#listener = listener;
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
    this.history = new FaultHistory({ ...faultStateOf(this.#faults), up: new Set(simulator.present) });
  }

  /** @throws ImpossibleFault */
  perform(fault: ResolvedFault): void {
    if ('node' in fault && this.#simulator.cluster.isPaused(fault.node)) this.#listener.paused(fault.node);
    this.#faults.perform(fault);
    this.#simulator.traceFault({
      atMs: this.#simulator.cluster.nowMs,
      node: fault.type === 'partition' ? null : 'node' in fault ? fault.node : (nodesOf(fault)[0] ?? null),
      text: labelOf(fault),
      effect: effectOf(fault.type),
    });
    this.#changed();
  }

  /** Performs a fault of the fault schedule, or records why it is impossible. */
  performScheduled(action: FaultAction, atMs: number): void {
    try {
      this.perform(this.#targets.resolve(action, { leader: this.#faults.leader, oldLeader: this.oldLeader }));
    } catch (error) {
      if (!(error instanceof ImpossibleFault)) throw error;
      this.skipped.push(skippedEntry(action, atMs, error.reason));
    }
  }

  /** False once the node is removed. */
  has(node: NodeId): boolean {
    return this.#faults.servers.includes(node);
  }

  /** Servers that run and are connected to a majority, both ways. */
  liveServers(): readonly NodeId[] {
    return liveServers(this.history.latest);
  }

  #changed(): void {
    this.history.add({ ...faultStateOf(this.#faults), fromMs: this.#simulator.cluster.nowMs });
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
