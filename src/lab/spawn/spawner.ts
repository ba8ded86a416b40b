import type { NodeId } from '../../shared/basics/ids';
import type { Dropped, DropPlan, Hosting, ToHost } from '../../shared/cluster/control/hosted';
import type { ToNode } from '../../shared/cluster/control/toNode';
import type { MeasuredSystem } from '../../shared/cluster/wantedCluster';

/** A forked node process: Electron's utilityProcess or Node's child_process. */
export interface ForkedProcess<Message = ToNode> {
  /** 0 until the process runs, in Electron. */
  readonly pid: number;
  /** Never throws. Messages to an ended process are lost; its exit is reported. */
  send(message: Message): void;
  /** Messages are unchecked: parse them with `toLabSchema`. */
  onMessage(listener: (message: unknown) => void): void;
  /** Called once, when the process has ended. */
  onExit(listener: (code: number | null, signal: string | null) => void): void;
  /** Sends a signal. Does nothing when the process has ended. */
  kill(signal: NodeJS.Signals): void;
  /** Crashes a hosted node. Resolves to null when the node ended for another reason. */
  drop?(plan: DropPlan): Promise<Dropped | null>;
  /** Keeps a host without instances for later use, in place of `kill`. */
  release?(): void;
}

export type HostProcess = ForkedProcess<readonly ToHost[]>;

/** Forks nodes. A node ends itself when its channel to the lab closes, so no node outlives its lab. */
export interface Spawner {
  /** Whose members it starts; absent: the lab's own nodes. */
  readonly system?: MeasuredSystem;
  /** Absent: the disks of its members can be slowed. */
  readonly whyNoSlowDisk?: string;
  /** Present where its nodes are instances in shared processes. */
  readonly hosting?: Hosting;
  /** When the lab last learned that a shared process had stalled, monotonic ms. */
  readonly stalledUntilMs?: number;
  /** @param name shown in process lists: "raft-lab node A" */
  fork(name: string, node: NodeId): ForkedProcess;
  /** Forks a process that runs many nodes (`NodeHosts`). Absent for other systems. */
  forkHost?(name: string): HostProcess;
}
