import type { ToLab } from './toLab';
import type { ToNode } from './toNode';

/**
 * This file defines the control channel between the lab and a host: a process that runs one node of each of many
 * clusters. Every start of a node creates a numbered instance. Messages are batched in arrays, because the cost per
 * send dominates. Both ends are the same build, so messages are not validated.
 */

/** Timing tolerances of a host process, which runs nodes of many clusters, in real time. */
export interface Hosting {
  /**
   * CPU and disk delay that a hosted node can absorb without effect, ms. Its clock counts from the deadline, and its
   * vote requests and votes still arrive on time, because a write plus a link delay takes at least this long.
   */
  readonly absorbedMs: number;
  /** How long a host may delay a timer in order to handle several deadlines together, ms. */
  readonly slackMs: number;
  /** How long a report may wait to be batched with others, ms. */
  readonly batchMs: number;
}

/**
 * Approximate maximum time that a standalone node with a fast disk needs to handle one event and flush, ms. A hosted
 * node that takes longer is assumed to be waiting for other nodes.
 */
export const COUNTED_ACTION_MS = 1;

/** Gap between a host process's `alive` messages that counts as a stall rather than as ordinary load, ms. */
export const STALLED_FROM_MS = 400;

export const HOST_ARGUMENT = '--host';

/** Schedule for crashing a hosted leader. The host times it from receipt, so a delay in the lab cannot make it late. */
export interface DropPlan {
  /** Whether the leader sends a heartbeat before it crashes. */
  readonly heartbeat: boolean;
  readonly afterMs: number;
}

/** The times of a planned crash on the cluster's clock, ms. */
export interface Dropped {
  readonly scheduledMs: number;
  readonly happenedMs: number;
}

export type ToHost =
  /** Sets the timing tolerances for instances that start from now on. */
  | { readonly type: 'hosting'; readonly hosting: Hosting }
  /** A control message for one node instance. A `start` message creates the instance. */
  | { readonly type: 'node'; readonly instance: number; readonly message: ToNode }
  | { readonly type: 'drop'; readonly instance: number; readonly plan?: DropPlan };

export type FromHost =
  /**
   * Liveness message, sent regularly while the host has instances. `gapMs` is the time since the previous one. A stall
   * is reported in the first batch after it.
   */
  | { readonly type: 'alive'; readonly gapMs: number }
  | { readonly type: 'node'; readonly instance: number; readonly message: ToLab }
  /** The instance has released its log. `dropped` is null unless a `DropPlan` ended the instance. */
  | { readonly type: 'ended'; readonly instance: number; readonly dropped: Dropped | null }
  /** Ends every batch with the machine's monotonic time, from which the lab learns how far behind it is. */
  | { readonly type: 'sent'; readonly atMs: number };

export const areOrders = (data: unknown): data is readonly ToHost[] => Array.isArray(data);
export const areReports = (data: unknown): data is readonly FromHost[] => Array.isArray(data);
