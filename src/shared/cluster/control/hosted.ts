import type { ToLab } from './toLab';
import type { ToNode } from './toNode';

/**
 * The control channel between the lab and a host: a process that runs one node of many clusters. Each start of a node is
 * an instance with a number of its own. Messages travel in arrays, because a send costs more than its content. Both ends
 * are the same build, so no schema checks the messages.
 */

/** How punctual a host must be. */
export interface Hosting {
  /**
   * A node may wait this long for the processor and the disk without effect, ms: its clock counts from the deadline,
   * and its vote requests and votes still arrive on time, because a write and a link take at least this long.
   */
  readonly absorbedMs: number;
  /** A host may let a deadline wait this long, to handle several in one turn, ms. */
  readonly slackMs: number;
  /** A report waits this long for others to share its send, ms. */
  readonly batchMs: number;
}

/**
 * About the longest that a node with a process of its own takes for one step and its flush on a fast disk, ms. A hosted
 * node that takes longer is taken to be waiting for other nodes.
 */
export const COUNTED_ACTION_MS = 1;

/** A host whose signs of life are this far apart has stalled: no load delays a timer so much, ms. */
export const STALLED_FROM_MS = 400;

/** The argument that makes the node's program a host. */
export const HOST_ARGUMENT = '--host';

/** When a host crashes a leader. The host counts from its receipt of the plan, so a late lab cannot make the crash late. */
export interface DropPlan {
  /** Whether the leader first sends a heartbeat. */
  readonly heartbeat: boolean;
  readonly afterMs: number;
}

/** The times of a planned crash, monotonic ms. */
export interface Dropped {
  readonly scheduledMs: number;
  readonly happenedMs: number;
}

export type ToHost =
  /** Applies to the instances that start from now on. */
  | { readonly type: 'hosting'; readonly hosting: Hosting }
  /** A `start` creates the instance. */
  | { readonly type: 'node'; readonly instance: number; readonly message: ToNode }
  | { readonly type: 'drop'; readonly instance: number; readonly plan?: DropPlan };

export type FromHost =
  /** Sent regularly while the host has instances. `gapMs` is the time since the previous one. A stall is reported in the first batch after it. */
  | { readonly type: 'alive'; readonly gapMs: number }
  | { readonly type: 'node'; readonly instance: number; readonly message: ToLab }
  /** The instance has released its log. `dropped` is null unless a `DropPlan` ended the instance. */
  | { readonly type: 'ended'; readonly instance: number; readonly dropped: Dropped | null };

export const areOrders = (data: unknown): data is readonly ToHost[] => Array.isArray(data);
/** False for a message of the process itself, such as `ready`. */
export const areReports = (data: unknown): data is readonly FromHost[] => Array.isArray(data);
