import type { NodeId } from '../../shared/basics/ids';
import type { ProcessState } from '../../shared/cluster/clusterSnapshot';
import type { NodeStatus, Outcome } from '../../shared/cluster/control/toLab';
import type { NodeLog } from '../../shared/cluster/logView';
import type { ResolvedFault } from '../../lab/faults/resolveTargets';

/** A fault for a node that is known by its id, a heartbeat out of turn, or something done to election timers. */
export type StepAction =
  | ResolvedFault
  | { readonly type: 'heartbeat'; readonly node: NodeId }
  /** The timers expire after `afterMs`, unless a message resets them. */
  | { readonly type: 'timeout'; readonly nodes: readonly NodeId[]; readonly afterMs: number }
  | { readonly type: 'startTimers' };

/** What a node is and has. One that has crashed is as it was, and has what is on its disk. */
export interface NodeView {
  readonly id: NodeId;
  readonly process: ProcessState;
  readonly status: NodeStatus;
  /** All of it, from the first entry on. */
  readonly log: NodeLog;
}

/** A cluster that is driven step by step: of real nodes, or in virtual time. */
export interface SteppedCluster {
  readonly servers: readonly NodeId[];
  /** Its own time, ms. It passes more slowly in slow motion. */
  readonly nowMs: number;
  readonly slowdown: number;
  /** Resolves once it has taken effect. @throws LabError for what is impossible now */
  perform(action: StepAction): Promise<void>;
  /** Hands a client's command to a node. Resolves to its answer; null when the node is gone before it gives one. */
  request(node: NodeId, command: Uint8Array<ArrayBuffer>): Promise<Outcome | null>;
  look(): Promise<readonly NodeView[]>;
  /** Resolves when something may have changed, at `untilMs` at the latest. */
  changed(untilMs: number): Promise<void>;
  /** Lets go of the cluster, which itself goes on. Nobody waits for a change any more. */
  end(): void;
}
