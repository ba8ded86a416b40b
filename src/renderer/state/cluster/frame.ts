import type { ClusterSnapshot, NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { LabFrame } from '../../../shared/contract/contract';
import type { LogsView } from '../../../shared/cluster/logView';
import type { LabEvent } from '../../../shared/cluster/labEvent';
import { share } from '../../basics/share';
import { shownNowMs } from './clock';
import { isWon } from './lastElection';

export const EVENTS_KEPT = 500;

/** Refresh interval for figures that change in nearly every frame, so that they stay readable, ms. */
const READABLE_MS = 200;

/** The window's view of the lab's state, accumulated from frames. */
export interface LabView {
  /** Cluster snapshot whose counters and deadlines are throttled to `READABLE_MS`; null if no cluster is running. */
  readonly cluster: ClusterSnapshot | null;
  /** Unthrottled cluster snapshot from the last frame, for animations; null if no cluster is running. */
  readonly latest: ClusterSnapshot | null;
  /** The serial number of the measured cluster that is shown; absent for the live cluster. */
  readonly followed?: number | undefined;
  /** Lab time at which the throttled figures in `cluster` were last refreshed, ms. */
  readonly figuresAtMs: number;
  /** The window's requested range of the nodes' logs; null if none is requested or available. */
  readonly logs: LogsView | null;
  /** Recent lab events, oldest first. */
  readonly events: readonly LabEvent[];
  readonly traceEvery: number;
  /** Number of frames that the lab has coalesced because the window lagged, since the window opened. */
  readonly coalesced: number;
  readonly frames: number;
  /** The cluster's time since which it has had no leader; null while there is one (or no cluster). */
  readonly leaderlessSinceMs: number | null;
}

export const NOTHING_YET: LabView = {
  cluster: null,
  latest: null,
  figuresAtMs: -Infinity,
  logs: null,
  events: [],
  traceEvery: 1,
  coalesced: 0,
  frames: 0,
  leaderlessSinceMs: null,
};

/** Returns the view after applying a frame. Events that are sent again after a reconnect are not duplicated. */
export function reduceFrame(view: LabView, frame: LabFrame): LabView {
  const due = Math.abs(frame.nowMs - view.figuresAtMs) >= READABLE_MS;
  // A leader can come and go between two frames.
  const sinceMs = frame.facts.some(isWon) ? null : view.leaderlessSinceMs;
  return {
    cluster: share(view.cluster, due ? frame.cluster : withOldFigures(view.cluster, frame.cluster)),
    latest: frame.cluster,
    followed: frame.followed?.serial,
    figuresAtMs: due ? frame.nowMs : view.figuresAtMs,
    // A frame includes logs only when they have changed.
    logs: frame.cluster === null ? null : (frame.logs ?? view.logs),
    events: withEvents(view.events, frame.events),
    traceEvery: frame.traceEvery,
    coalesced: view.coalesced + frame.coalesced,
    frames: view.frames + 1,
    leaderlessSinceMs:
      frame.cluster === null || frame.cluster.leader !== null ? null : (sinceMs ?? shownNowMs(frame)),
  };
}

/** Merges in new events and sorts by time, because a failed term is reported only after the next election. */
function withEvents(known: readonly LabEvent[], told: readonly LabEvent[]): readonly LabEvent[] {
  const last = known.reduce((highest, { sequence }) => Math.max(highest, sequence), -Infinity);
  const fresh = told.filter((event) => event.sequence > last);
  if (fresh.length === 0) return known;
  return [...known, ...fresh].sort((a, b) => a.atMs - b.atMs).slice(-EVENTS_KEPT);
}

/**
 * Returns the new snapshot `told`, but with the figures that change too fast to read taken from `known`: counters,
 * rates, memory and deadlines. Roles, terms, votes and process states are always current.
 */
function withOldFigures(known: ClusterSnapshot | null, told: ClusterSnapshot | null): ClusterSnapshot | null {
  if (known === null || told === null) return told;
  const { commitsPerSecond, commitLatencyMs, commitWait, timerLateP99Ms, measured } = known;
  return {
    ...told,
    commitsPerSecond,
    commitLatencyMs: told.commitLatencyMs === null ? null : commitLatencyMs,
    commitWait,
    timerLateP99Ms,
    measured,
    nodes: told.nodes.map((node, i) => withOldNodeFigures(known.nodes[i], node)),
  };
}

function withOldNodeFigures(known: NodeSnapshot | undefined, told: NodeSnapshot): NodeSnapshot {
  if (known === undefined || differs(known, told)) return told;
  const { commitIndex, lastLogIndex, rssBytes, electionFromMs, electionDeadlineMs } = known;
  return { ...told, commitIndex, lastLogIndex, rssBytes, electionFromMs, electionDeadlineMs };
}

/** Whether two node snapshots differ in ID, process, role or term, so that the old figures no longer apply. */
function differs(known: NodeSnapshot, told: NodeSnapshot): boolean {
  return (
    known.id !== told.id ||
    known.pid !== told.pid ||
    known.process !== told.process ||
    known.role !== told.role ||
    known.currentTerm !== told.currentTerm
  );
}
