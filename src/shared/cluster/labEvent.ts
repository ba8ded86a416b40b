import type { NodeId } from '../basics/ids';
import type { Action } from './action';
import type { Partition } from './partition';

export type LabEventKind = 'fault' | 'election' | 'retune' | 'measure' | 'warning' | 'info';

/** A human-readable event-log entry, shown in both the window and the terminal. */
export interface LabEvent {
  readonly sequence: number;
  /** Time of the event in cluster ms, the time axis of the live charts. */
  readonly atMs: number;
  readonly kind: LabEventKind;
  readonly node: NodeId | null;
  readonly text: string;
  /** Short label for a marker on the charts ("crash B"); null for none. */
  readonly marker: string | null;
  /** The action type, if nodes were stopped, started, isolated, reconnected, added or removed. Used in timelines. */
  readonly action?: Action['type'];
  /** The sides, if the event is a partition. */
  readonly partition?: Partition;
  /** Set if the window must also show the event as a notification. */
  readonly alert?: true;
  /** How long the lab itself was suspended, ms. Set only on the event that reports the end of a suspension. */
  readonly suspendedMs?: number;
  /** Details of the failover, if the event is a leader election caused by a fault. */
  readonly failover?: {
    readonly cause: string;
    /** Time of the fault, cluster ms. */
    readonly faultMs: number;
    readonly leader: NodeId;
    readonly term: number;
  };
}
