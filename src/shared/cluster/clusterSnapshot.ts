import type { MachineDelays } from '../delays/machineDelays';
import type { NodeStatus } from './control/toLab';
import type { Distribution } from '../delays/distribution';
import type { NodeId } from '../basics/ids';
import type { LinkConditions } from './linkConditions';
import type { ClusterSettings } from './settings';
import type { MeasuredSystem } from './wantedCluster';

export type ProcessState = 'starting' | 'running' | 'paused' | 'crashed';

export interface NodeSnapshot extends NodeStatus {
  readonly id: NodeId;
  readonly pid: number | null;
  readonly port: number | null;
  readonly process: ProcessState;
  /** It gets entries and has no vote yet. */
  readonly isLearner?: true;
  /** Its own timeout range, where it differs from the cluster's. */
  readonly ownRange: { readonly minMs: number; readonly maxMs: number } | null;
  /** How long its durable writes take at least, where that differs from the cluster's. */
  readonly ownPersist: Distribution | null;
  readonly rssBytes: number | null;
}

/** A directed link that differs from the cluster's settings. */
export interface LinkSnapshot {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly cut: boolean;
  /** Its own, in place of the cluster's; null when it has none. */
  readonly conditions: LinkConditions | null;
}

export interface ClusterSnapshot {
  /** Of a new cluster like this one: `nodes` counts the voters, and `places` has their sites in the order of their ids. */
  readonly settings: ClusterSettings;
  /** The sites by node id, where removals make that differ from `settings.places`. */
  readonly placesById?: ClusterSettings['places'];
  /** Whose members it has; absent: the lab's own nodes. */
  readonly system?: MeasuredSystem | undefined;
  /** Everything runs this many times slower than the settings say; 1: as they say. */
  readonly slowdown: number;
  /** No election timer expires by itself: a scenario starts the elections. */
  readonly timersHeld?: true;
  readonly nodes: readonly NodeSnapshot[];
  readonly links: readonly LinkSnapshot[];
  readonly leader: NodeId | null;
  readonly term: number;
  readonly commitsPerSecond: number;
  /** Client load: acknowledged commands and their latency over the last seconds; null when there are none. */
  readonly commitLatencyMs: { readonly p50: number; readonly p99: number } | null;
  /** Over the last minute; null before any timer fired. */
  readonly timerLateP99Ms: number | null;
  readonly measured: MeasuredDelays;
}

/** Medians and 99th percentiles as measured on the running cluster, ms; null when not yet known. */
export interface MeasuredDelays extends Pick<MachineDelays, 'roundTripMs' | 'persistMs'> {
  /** Null also with too few values. */
  readonly roundTripP99Ms: number | null;
  readonly persistP99Ms: number | null;
  /** How long stalls have been measured, in steps of 5 s. With each step, spurious elections are calculated again. */
  readonly stallsObservedMs?: number;
}

/** The nodes that have a vote, ascending. A run numbers them from 1 in this order. */
export function votersOf({ nodes }: Pick<ClusterSnapshot, 'nodes'>): NodeId[] {
  return nodes
    .filter(({ isLearner }) => !isLearner)
    .map(({ id }) => id)
    .sort((a, b) => a - b);
}

/** The settings in which to look up the site of a live node, or the delay of a live link. */
export function settingsById({
  settings,
  placesById,
}: Pick<ClusterSnapshot, 'settings' | 'placesById'>): ClusterSettings {
  return placesById ? { ...settings, places: placesById } : settings;
}
