import type { NodeId } from '../basics/ids';
import type { WantedCluster } from './wantedCluster';

/** An election that followed a user's action on the live cluster. It is not a trial of any run. */
export interface ManualElection {
  /** When the cluster had recovered; UTC, ISO 8601. */
  readonly at: string;
  /** "crash", "partition". */
  readonly cause: string;
  readonly cluster: WantedCluster;
  /** The new leader and the followers that it reaches. */
  readonly reachable: number;
  readonly leader: NodeId;
  readonly term: number;
  /** As in a trial: from the fault until the last of these followers has heard the new leader. */
  readonly downtimeMs: number;
}
