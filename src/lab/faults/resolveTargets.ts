import type { NodeId } from '../../shared/basics/ids';
import type { Action } from '../../shared/cluster/action';
import type { FaultAction, FaultTarget } from '../../shared/experiment/faultSchedule';
import { noLeader } from './rules';

/** A scheduled fault whose symbolic targets, such as `leader`, have been replaced by node ids. */
export type ResolvedFault =
  | Extract<Action, { type: Exclude<FaultAction['type'], 'add'> }>
  | { readonly type: 'add'; readonly node: NodeId };

/** The nodes that the symbolic targets of a fault schedule refer to. A field is null if there is no such node. */
export interface Leaders {
  readonly leader: NodeId | null;
  /** The leader at the start of the trial, or null if there was none. */
  readonly oldLeader: NodeId | null;
  /** The node that `leader` resolved to in the most recent earlier fault that targeted `leader`. */
  readonly sameLeader?: NodeId | null;
}

/** Resolves the symbolic targets in one trial's fault schedule. Faults must be passed in schedule order. */
export class ScheduleTargets {
  #sameLeader: NodeId | null = null;

  /** @throws ImpossibleFault if a symbolic target, such as `leader`, refers to no node */
  resolve(fault: FaultAction, leaders: Omit<Leaders, 'sameLeader'>): ResolvedFault {
    const sameLeader = this.#sameLeader;
    if (namesLeader(fault)) this.#sameLeader = leaders.leader;
    return resolveTargets(fault, { ...leaders, sameLeader });
  }
}

/**
 * Replaces the targets `leader`, `oldLeader` and `sameLeader` in a fault with node ids.
 * @throws ImpossibleFault if a target refers to no node
 */
export function resolveTargets(fault: FaultAction, leaders: Leaders): ResolvedFault {
  if ('from' in fault) return { ...fault, from: nodeOf(fault.from, leaders), to: nodeOf(fault.to, leaders) };
  if ('to' in fault) return { ...fault, to: nodeOf(fault.to, leaders) };
  return 'node' in fault ? { ...fault, node: nodeOf(fault.node, leaders) } : fault;
}

/** @throws ImpossibleFault if the target is symbolic, such as `leader`, and refers to no node */
export function nodeOf(target: FaultTarget, leaders: Leaders): NodeId {
  const node = typeof target === 'number' ? target : (leaders[target] ?? null);
  if (node === null) throw noLeader();
  return node;
}

/** Returns true if the action targets `leader`, and so depends on which node leads when it runs. */
export function namesLeader(action: object): boolean {
  return Object.entries(action).some(
    ([field, value]) => value === 'leader' && ['node', 'from', 'to', 'through'].includes(field),
  );
}
