import type { Action } from '../../../shared/cluster/action';
import { votersOf, type ClusterSnapshot, type NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { StampedFact } from '../../../shared/cluster/facts';
import type { LabEvent } from '../../../shared/cluster/labEvent';
import { connectivityOf, reachesMajority } from '../../../shared/cluster/reachability';
import type { LabFrame } from '../../../shared/contract/contract';
import type { TracedDisturbance } from '../../../shared/results/trace';
import type { LaneLog } from './laneLog';
import { after, type LaneEvent, type LaneState } from './laneState';

/** One cluster's snapshot, facts and events in a frame. */
export interface ClusterNews {
  readonly nowMs: number;
  readonly cluster: ClusterSnapshot;
  readonly events: readonly LabEvent[];
  readonly facts: readonly StampedFact[];
  readonly missed?: LabFrame['missed'];
}

const EFFECTS: Partial<Record<Action['type'], TracedDisturbance['effect']>> = {
  crash: 'down',
  restart: 'up',
  pause: 'paused',
  resume: 'resumed',
};
const PROCESSES = { running: 'up', paused: 'paused', crashed: 'down' } as const;

export function disturbanceOf({ atMs, node, marker, text, action }: LabEvent): TracedDisturbance {
  return { atMs, node, text: marker ?? text, effect: (action && EFFECTS[action]) ?? 'other' };
}

/**
 * Brings a node's lane up to date. Facts and faults give the exact times of changes. The snapshot corrects the lane
 * in a frame without either, because facts can be dropped and not every change has one.
 */
export function updateLane(lane: LaneLog, node: NodeSnapshot, news: ClusterNews): void {
  const { nowMs, cluster, events, facts } = news;
  const known = lane.state;
  const changes: LaneEvent[] = [
    ...facts.filter((stamped) => stamped.node === node.id),
    ...events
      .filter((event) => event.node === node.id)
      .map((event) => ({ atMs: event.atMs, disturbance: disturbanceOf(event) })),
  ].sort((a, b) => a.atMs - b.atMs);
  for (const change of changes) if (lane.state !== null) lane.note(change.atMs, after(lane.state, change));
  if (lane.state === known) lane.note(nowMs, stateOf(node, known));

  const { state } = lane;
  if (state?.process !== 'up' || node.process !== 'running') return;
  const cutOff =
    state.role === 'leader' && !reachesMajority(node.id, votersOf(cluster), connectivityOf(cluster));
  const faultMs = events.findLast(({ kind }) => kind === 'fault')?.atMs;
  lane.note(faultMs ?? nowMs, { ...state, cutOff });
}

function stateOf(node: NodeSnapshot, known: LaneState | null): LaneState | null {
  if (node.process === 'starting') return known;
  const process = PROCESSES[node.process];
  if (known !== null && process !== 'up') return { ...known, process };
  return {
    process,
    role: node.lostElection ? 'refused' : node.role,
    term: node.currentTerm,
    cutOff: known?.cutOff ?? false,
    isLearner: node.isLearner === true,
  };
}
