import type { MachineDelays } from '../delays/machineDelays';
import type { NodeStatus } from './control/toLab';
import type { Distribution } from '../delays/distribution';
import type { NodeId } from '../basics/ids';
import type { FailureName, FailureRoles } from './failures';
import type { LinkConditions } from './linkConditions';
import type { ClusterSettings } from './settings';
import type { Strain } from './strain';
import type { MeasuredSystem } from './wantedCluster';

export type ProcessState = 'starting' | 'running' | 'paused' | 'crashed';

export interface NodeSnapshot extends NodeStatus {
  readonly id: NodeId;
  readonly pid: number | null;
  readonly port: number | null;
  readonly process: ProcessState;
  /** Set if the node receives log entries but cannot vote yet. */
  readonly isLearner?: true;
  /** The node's own election timeout range, or null if it uses the cluster's. */
  readonly ownRange: { readonly minMs: number; readonly maxMs: number } | null;
  /** The node's own minimum durable write time, or null if it uses the cluster's. */
  readonly ownPersist: Distribution | null;
  readonly rssBytes: number | null;
}

/** A directed link that differs from the cluster's settings. */
export interface LinkSnapshot {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly cut: boolean;
  /** The link's overrides of the cluster's settings, or null if it has none. */
  readonly conditions: LinkConditions | null;
}

/** A named failure, with the nodes that had its roles when it began. */
export interface PlayedFailure extends Omit<FailureRoles, 'nodes'> {
  readonly name: FailureName;
}

/** How long clients wait for a commit at one moment. */
export interface CommitWait {
  /** The median latency of the newest acknowledged commands, or null during an outage. */
  readonly medianMs: number | null;
  /** The longest of those latencies, or the age of the oldest waiting command if that is longer. */
  readonly longestMs: number;
}

export interface ClusterSnapshot {
  /** Settings for an equivalent cluster: `nodes` counts the voters, and `places` lists their sites in id order. */
  readonly settings: ClusterSettings;
  /** The sites by node id, which can differ from `settings.places` after a removal. Defaults to `settings.places`. */
  readonly placesById?: ClusterSettings['places'];
  /** The third-party system that the cluster runs. Undefined for the built-in nodes. */
  readonly system?: MeasuredSystem | undefined;
  /** The slow-motion factor. 1 means full speed. */
  readonly slowdown: number;
  /** Set if election timers are suspended, so that only a scenario's steps start elections. */
  readonly timersHeld?: true;
  readonly strain?: Strain;
  readonly nodes: readonly NodeSnapshot[];
  readonly links: readonly LinkSnapshot[];
  /** The named failures that the user has played and not undone, oldest first. */
  readonly failures?: readonly PlayedFailure[];
  readonly leader: NodeId | null;
  readonly term: number;
  readonly commitsPerSecond: number;
  /** Commit latency of the client load over the last few seconds, or null if no command was acknowledged. */
  readonly commitLatencyMs: { readonly p50: number; readonly p99: number } | null;
  /** Null if no command waits, and none was acknowledged in the last few seconds. */
  readonly commitWait: CommitWait | null;
  /** The p99 lateness of timers over the last minute, excluding start-up and pauses. Null without samples. */
  readonly timerLateP99Ms: number | null;
  readonly measured: MeasuredDelays;
}

/** Medians and 99th percentiles as measured on the running cluster, ms; null when not yet known. */
export interface MeasuredDelays extends Pick<MachineDelays, 'roundTripMs' | 'persistMs'> {
  /** The p99 round trip and durable write time. Null until there are enough samples. */
  readonly roundTripP99Ms: number | null;
  readonly persistP99Ms: number | null;
  /** How long stalls have been measured, in steps of 5 s. Each step triggers a new estimate of spurious elections. */
  readonly stallsObservedMs?: number;
}

/** Returns the voters' ids in ascending order. A run numbers them from 1 in this order. */
export function votersOf({ nodes }: Pick<ClusterSnapshot, 'nodes'>): NodeId[] {
  return nodes
    .filter(({ isLearner }) => !isLearner)
    .map(({ id }) => id)
    .sort((a, b) => a - b);
}

/** Returns the settings with sites indexed by live node id, for looking up a node's site or a link's delay. */
export function settingsById({
  settings,
  placesById,
}: Pick<ClusterSnapshot, 'settings' | 'placesById'>): ClusterSettings {
  return placesById ? { ...settings, places: placesById } : settings;
}
