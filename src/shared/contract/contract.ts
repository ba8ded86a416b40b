import type { ClusterSnapshot } from '../cluster/clusterSnapshot';
import type { StampedFact } from '../cluster/facts';
import type { MessageTrace } from '../cluster/control/toLab';
import type { LabEvent } from '../cluster/labEvent';
import type { SafetyCounts } from '../safety/safetyReport';
import type { LogsView } from '../cluster/logView';
import type { WantedCluster } from '../cluster/wantedCluster';
import type { OpenScenarioState } from '../scenario/progress';
import type { SweepProgress } from '../sweep/sweepData';
import type { MeasurementFrame } from './measurement';

export type { Hello, LabApi } from './calls';

/** This file defines messages from the lab to its windows. calls.ts defines the opposite direction. */

/** The cluster that the window displays during a fast measurement or sweep, which runs many clusters. */
export interface FollowedCluster {
  /** A number that is unique to each cluster that the lab has picked for display. */
  readonly serial: number;
  readonly cluster: ClusterSnapshot;
  /** The factor of the cluster's `Stretch`. Its snapshot, faults, messages and facts are in its own time. */
  readonly stretch?: number;
  /** The cluster's latest faults, oldest first. Consecutive frames repeat them. */
  readonly faults: readonly LabEvent[];
}

/** A state update from the lab to a window. At most 30 are sent per second, with at most 2 unacknowledged. */
export interface LabFrame {
  readonly sequence: number;
  /** The lab's monotonic time when the frame was built, ms. A followed cluster's times are in cluster ms. */
  readonly nowMs: number;
  /** The lab's wall-clock time at `nowMs`, in Unix ms. */
  readonly wallMs: number;
  readonly cluster: ClusterSnapshot | null;
  /** Whether a new live cluster is on its way. */
  readonly isStarting?: boolean;
  /** The last settings under which the live cluster kept a leader. Omitted if unchanged since the last frame. */
  readonly lastLed?: WantedCluster | undefined;
  /** The cluster to draw instead of the live one. `messages`, `facts` and `traceEvery` then describe this cluster. */
  readonly followed?: FollowedCluster;
  /** Counts of the safety checks since the cluster started, or null if no cluster is running. */
  readonly safety: SafetyCounts | null;
  readonly events: readonly LabEvent[];
  readonly messages: readonly MessageTrace[];
  /** Role, term and vote events since the last frame, ordered per node. The oldest are dropped if too many pile up. */
  readonly facts: readonly StampedFact[];
  /** The period from which facts were dropped, if any were. The safety checks have seen those facts too. */
  readonly missed?: { readonly fromMs: number; readonly toMs: number } | undefined;
  /** The log range that this window subscribed to with `watchLogs`. Null unless it has changed. */
  readonly logs: LogsView | null;
  /** Sampling interval: `messages` holds one in this many messages. */
  readonly traceEvery: number;
  /** The open scenario, or null if there is none. Omitted if unchanged since the last frame. */
  readonly scenario?: OpenScenarioState | null;
  readonly measure: MeasurementFrame | null;
  readonly sweep: SweepProgress | null;
  /** Ids of the queued sweeps, in the order in which they will run. */
  readonly sweepQueue: readonly string[];
  /** Number of elections that user actions have caused so far (listed by the `manualElections` call). Defaults to 0. */
  readonly manualElections?: number;
  /** Number of frames merged into this frame because the window was lagging. */
  readonly coalesced: number;
}

/** The window's RPC interface, as called by the lab. Resolving the promise acknowledges the frame. */
export interface WindowApi {
  frame(frame: LabFrame): Promise<void>;
}
