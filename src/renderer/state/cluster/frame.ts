import type { ClusterSnapshot, NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { LabFrame } from '../../../shared/contract/contract';
import type { LogsView } from '../../../shared/cluster/logView';
import type { LabEvent } from '../../../shared/cluster/labEvent';
import { share } from '../../basics/share';

/** Events kept for the drawer; the run folder on disk keeps what matters longer. */
export const EVENTS_KEPT = 500;

/** Figures that are others in nearly every frame are renewed this often, ms. */
const READABLE_MS = 200;

/** What the window knows of the lab, folded from frames. */
export interface LabView {
  /** Its counters and deadlines are calm: up to a fifth of a second old. */
  readonly cluster: ClusterSnapshot | null;
  /** As in the last frame: for what is drawn in every frame. */
  readonly latest: ClusterSnapshot | null;
  /** The serial number of the measured cluster that is shown; absent for the live cluster. */
  readonly followed?: number | undefined;
  /** Lab time since which the figures of `cluster` are what they are. */
  readonly figuresAtMs: number;
  /** The part of the logs that the window asked for; null until it does. */
  readonly logs: LogsView | null;
  /** Oldest first. */
  readonly events: readonly LabEvent[];
  readonly traceEvery: number;
  /** Frames folded into others since the window opened. */
  readonly coalesced: number;
  readonly frames: number;
  /** Lab time since which there has been no leader; null while there is one (or no cluster). */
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

/** The next view. An event that came twice (after a reconnect) is kept once. */
export function reduceFrame(view: LabView, frame: LabFrame): LabView {
  const due = Math.abs(frame.nowMs - view.figuresAtMs) >= READABLE_MS;
  return {
    cluster: share(view.cluster, due ? frame.cluster : withOldFigures(view.cluster, frame.cluster)),
    latest: frame.cluster,
    followed: frame.followed?.serial,
    figuresAtMs: due ? frame.nowMs : view.figuresAtMs,
    // A frame has them only where they have changed.
    logs: frame.cluster === null ? null : (frame.logs ?? view.logs),
    events: withEvents(view.events, frame.events),
    traceEvery: frame.traceEvery,
    coalesced: view.coalesced + frame.coalesced,
    frames: view.frames + 1,
    leaderlessSinceMs:
      frame.cluster === null || frame.cluster.leader !== null
        ? null
        : (view.leaderlessSinceMs ?? frame.nowMs),
  };
}

/** In the order in which they happened: the event of a term without a leader comes after that of the next election. */
function withEvents(known: readonly LabEvent[], told: readonly LabEvent[]): readonly LabEvent[] {
  const last = known.reduce((highest, { sequence }) => Math.max(highest, sequence), -Infinity);
  const fresh = told.filter((event) => event.sequence > last);
  if (fresh.length === 0) return known;
  return [...known, ...fresh].sort((a, b) => a.atMs - b.atMs).slice(-EVENTS_KEPT);
}

/**
 * `told` with the figures of `known` that are others in nearly every frame, and that nobody could read so fast:
 * counters, rates, memory, and deadlines (which are drawn from the frame itself). What somebody must see at once, like
 * a role, a term, a vote or a process that ends, is always as told.
 */
function withOldFigures(known: ClusterSnapshot | null, told: ClusterSnapshot | null): ClusterSnapshot | null {
  if (known === null || told === null) return told;
  const { commitsPerSecond, commitLatencyMs, timerLateP99Ms, measured } = known;
  return {
    ...told,
    commitsPerSecond,
    commitLatencyMs: told.commitLatencyMs === null ? null : commitLatencyMs,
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

/** Whether its figures are of another process, or of another role. */
function differs(known: NodeSnapshot, told: NodeSnapshot): boolean {
  return (
    known.id !== told.id ||
    known.pid !== told.pid ||
    known.process !== told.process ||
    known.role !== told.role ||
    known.currentTerm !== told.currentTerm
  );
}
