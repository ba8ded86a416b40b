import type { NodeId } from '../basics/ids';
import type { WantedCluster } from './wantedCluster';

/** An election that followed a user's action on the live cluster. It is not a trial of any run. */
export interface ManualElection {
  /** Time at which the cluster recovered, in UTC, ISO 8601. */
  readonly at: string;
  /** The fault that caused the election, such as "crash" or "partition". */
  readonly cause: string;
  readonly cluster: WantedCluster;
  /** Number of nodes that the new leader can reach, including itself. */
  readonly reachable: number;
  readonly leader: NodeId;
  readonly term: number;
  /** Time from the fault until every reachable follower has heard from the new leader, as in a trial. */
  readonly downtimeMs: number;
  /** Number of terms since the fault that ended in a split vote. Null if there were too many votes to keep. */
  readonly splitTerms: number | null;
}
