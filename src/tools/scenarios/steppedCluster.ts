import type { NodeId } from '../../shared/basics/ids';
import type { ProcessState } from '../../shared/cluster/clusterSnapshot';
import type { NodeStatus, Outcome } from '../../shared/cluster/control/toLab';
import type { NodeLog } from '../../shared/cluster/logView';
import type { ResolvedFault } from '../../lab/faults/resolveTargets';

/** An action of a scenario step: a fault with resolved node IDs, an extra heartbeat, or an election timer change. */
export type StepAction =
  | ResolvedFault
  | { readonly type: 'heartbeat'; readonly node: NodeId }
  /** The nodes' election timers expire after `afterMs`, unless a message resets them. */
  | { readonly type: 'timeout'; readonly nodes: readonly NodeId[]; readonly afterMs: number }
  | { readonly type: 'startTimers' };

/** Snapshot of a node's status and log. A crashed node shows its last status and the log on its disk. */
export interface NodeView {
  readonly id: NodeId;
  readonly process: ProcessState;
  readonly status: NodeStatus;
  /** The node's log from index 1, up to a fixed number of entries. */
  readonly log: NodeLog;
}

/** A cluster that a scenario drives step by step, either of real nodes or simulated in virtual time. */
export interface SteppedCluster {
  readonly servers: readonly NodeId[];
  /** The cluster's clock, ms. It advances more slowly in slow motion. */
  readonly nowMs: number;
  readonly slowdown: number;
  /** Resolves once the action has taken effect. @throws LabError if it is impossible in the current state */
  perform(action: StepAction): Promise<void>;
  /** Sends a client command to a node. Resolves to the response, or to null if the node is down or crashes first. */
  request(node: NodeId, command: Uint8Array<ArrayBuffer>): Promise<Outcome | null>;
  look(): Promise<readonly NodeView[]>;
  /** Resolves when the cluster's state may have changed, or at `untilMs` at the latest. */
  changed(untilMs: number): Promise<void>;
  /** Detaches from the cluster without stopping it, and releases pending `changed` calls. */
  end(): void;
}
