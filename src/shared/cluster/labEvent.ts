import type { NodeId } from '../basics/ids';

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
