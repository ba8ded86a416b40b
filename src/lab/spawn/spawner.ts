import type { NodeId } from '../../shared/basics/ids';
import type { Dropped, DropPlan, Hosting, ToHost } from '../../shared/cluster/control/hosted';
import type { ToNode } from '../../shared/cluster/control/toNode';
import type { MeasuredSystem } from '../../shared/cluster/wantedCluster';

/** A forked node process: Electron's utilityProcess or Node's child_process. */
export interface ForkedProcess<Message = ToNode> {
  /** The process id. A utility process has 0 until it has started. */
  readonly pid: number;
  /** Sends a message without ever throwing. Messages to a process that has exited are dropped. */
  send(message: Message): void;
  /** Subscribes to the process's messages, which are unvalidated: parse them with `toLabSchema`. */
  onMessage(listener: (message: unknown) => void): void;
  /** Registers a listener that is called once, when the process exits. */
  onExit(listener: (code: number | null, signal: string | null) => void): void;
  /** Sends a signal; any signal ends a node in a shared host process. Does nothing when the process has ended. */
  kill(signal: NodeJS.Signals): void;
  /** Crashes a node that runs in a shared host process. Resolves to null if the node ended for another reason. */
  drop?(plan: DropPlan): Promise<Dropped | null>;
  /** Keeps an empty host process alive for reuse. Called instead of `kill`. */
  release?(): void;
}

export type HostProcess = ForkedProcess<readonly ToHost[]>;

/** Forks node processes. A built-in node exits when its IPC channel closes, so that it does not outlive Raft Lab. */
export interface Spawner {
  /** The external system whose members this spawner starts. Undefined for built-in nodes. */
  readonly system?: MeasuredSystem;
  /** The reason why the nodes' disks cannot be slowed, or undefined if they can. */
  readonly whyNoSlowDisk?: string;
  /** Timing tolerances of the shared host processes. Undefined if each node has its own process. */
  readonly hosting?: Hosting;
  /** Time at which a stall of a shared host process was last reported, monotonic ms. */
  readonly stalledUntilMs?: number;
  /** @param name process title shown in process lists, such as "raft-lab node A" */
  fork(name: string, node: NodeId): ForkedProcess;
  /** Forks a host process that runs many nodes (`NodeHosts`). Undefined for external systems. */
  forkHost?(name: string): HostProcess;
}
