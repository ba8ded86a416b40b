import type { NodeId } from '../basics/ids';
import type { Action } from './action';

export type LabEventKind = 'fault' | 'election' | 'retune' | 'measure' | 'warning' | 'info';

/** Something that happened, in words. The terminal prints the same lines. */
export interface LabEvent {
  readonly sequence: number;
  /** Monotonic ms, the axis of all charts. */
  readonly atMs: number;
  readonly kind: LabEventKind;
  readonly node: NodeId | null;
  readonly text: string;
  /** Short label for a marker on the charts ("crash B"); null for none. */
  readonly marker: string | null;
  /** On a fault that stops, starts, isolates or reconnects nodes: what was done. Timelines are drawn from it. */
  readonly action?: Action['type'];
  /** The user must see it: a window also shows it as a message. */
  readonly alert?: true;
  /** On the end of a suspension of the lab itself: how long it lasted, ms. */
  readonly suspendedMs?: number;
  /** On the election of a leader that a fault caused. */
  readonly failover?: {
    readonly cause: string;
    /** On the axis of `atMs`. */
    readonly faultMs: number;
    readonly leader: NodeId;
    readonly term: number;
  };
}
