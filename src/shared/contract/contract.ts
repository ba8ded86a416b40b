import type { ClusterSnapshot } from '../cluster/clusterSnapshot';
import type { StampedFact } from '../cluster/facts';
import type { MessageTrace } from '../cluster/control/toLab';
import type { LabEvent } from '../cluster/labEvent';
import type { SafetyCounts } from '../safety/safetyReport';
import type { LogsView } from '../cluster/logView';
import type { OpenScenarioState } from '../scenario/progress';
import type { SweepProgress } from '../sweep/sweepData';
import type { MeasurementProgress } from './measurement';

export type { Hello, LabApi } from './calls';

/** What a lab sends to its windows; calls.ts has what they may ask. Both hosts use this code. */

/** One of the clusters of a fast measurement or sweep. */
export interface FollowedCluster {
  /** Differs for each cluster that the lab has followed. */
  readonly serial: number;
  readonly cluster: ClusterSnapshot;
}

/** One frame: at most 30 a second, at most 2 unacknowledged. */
export interface LabFrame {
  readonly sequence: number;
  /** Monotonic ms of the lab, the "now" of every time in this frame. */
  readonly nowMs: number;
  /** The same moment by the lab's clock on the wall, ms since 1970. */
  readonly wallMs: number;
  /** The live cluster. */
  readonly cluster: ClusterSnapshot | null;
  /** The cluster to draw instead of the live one. `messages`, `facts` and `traceEvery` then describe this cluster. */
  readonly followed?: FollowedCluster;
  /** What was checked of the cluster since it started; null without one. */
  readonly safety: SafetyCounts | null;
  readonly events: readonly LabEvent[];
  readonly messages: readonly MessageTrace[];
  /** Roles, terms and votes: enough to tell how each node stood at any moment. Those of one node in order. */
  readonly facts: readonly StampedFact[];
  /** What this window asked for with `watchLogs`, in the frames in which it has changed; else null. */
  readonly logs: LogsView | null;
  /** One in this many messages is in `messages`. */
  readonly traceEvery: number;
  /** The scenario that is open, or null; absent when nothing has changed since the last frame. */
  readonly scenario?: OpenScenarioState | null;
  readonly measure: MeasurementProgress | null;
  readonly sweep: SweepProgress | null;
  /** Ids of the sweeps that wait for their turn, the next one first. */
  readonly sweepQueue: readonly string[];
  /** How many elections users have caused so far; `manualElections` lists them. Absent: none. */
  readonly manualElections?: number;
  /** Frames folded into this one because the window was behind. */
  readonly coalesced: number;
}

/** Messages from the lab to a window. The promise is the acknowledgement. */
export interface WindowApi {
  frame(frame: LabFrame): Promise<void>;
}
