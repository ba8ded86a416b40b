import type { NodeId } from '../../../shared/basics/ids';
import type { Fact, Role } from '../../../shared/cluster/facts';
import type { TracedDisturbance } from '../../../shared/results/trace';

/**
 * A node's role in a timeline. `refused`: the node was refused too many votes to win, and has not yet seen a new
 * election or leader. `unknown`: the logs do not show the role.
 */
type Standing = Role | 'refused' | 'unknown';

/** A period during which a node's state, term and connectivity did not change. */
export interface Span {
  readonly node: NodeId;
  readonly fromMs: number;
  readonly toMs: number;
  readonly state: Standing | 'down' | 'paused';
  /** The node's term, or null if the logs do not show it. */
  readonly term: number | null;
  readonly cutOff: boolean;
  readonly isLearner?: boolean;
}

export interface LaneState {
  readonly process: 'up' | 'down' | 'paused';
  readonly role: Standing;
  readonly term: number | null;
  readonly cutOff: boolean;
  readonly isLearner?: boolean;
}

export type LaneEvent =
  | { readonly atMs: number; readonly fact: Fact }
  | { readonly atMs: number; readonly disturbance: TracedDisturbance };

/** Applies an event to a lane's state. Returns the same object if the event does not affect what is drawn. */
export function after(state: LaneState, event: LaneEvent): LaneState {
  if ('disturbance' in event) {
    switch (event.disturbance.effect) {
      case 'down':
        return { ...state, process: 'down' };
      case 'up':
        return { ...state, process: 'up', role: 'follower' };
      case 'paused':
        return { ...state, process: 'paused' };
      case 'resumed':
        return { ...state, process: 'up' };
      case 'cutOff':
        return { ...state, cutOff: true };
      case 'rejoined':
        return { ...state, cutOff: false };
      case 'other':
        return state;
    }
  }
  const { fact } = event;
  if (fact.type === 'roleChanged')
    return standing(state, fact.reason === 'electionLost' ? 'refused' : fact.role, fact.term);
  if (fact.type === 'termAdvanced' || fact.type === 'leaderRecognised')
    return standing(
      state,
      state.role === 'refused' || state.role === 'unknown' ? 'follower' : state.role,
      fact.term,
    );
  return state;
}

function standing(state: LaneState, role: Standing, term: number): LaneState {
  return role === state.role && term === state.term ? state : { ...state, role, term };
}
