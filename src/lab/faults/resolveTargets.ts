import type { NodeId } from '../../shared/basics/ids';
import type { Action } from '../../shared/cluster/action';
import type { FaultAction, FaultTarget } from '../../shared/experiment/faultSchedule';
import { noLeader } from './rules';

/** A fault of a fault schedule, for nodes that are known by their ids. */
export type ResolvedFault =
  | Extract<Action, { type: Exclude<FaultAction['type'], 'add'> }>
  | { readonly type: 'add'; readonly node: NodeId };

/** The node that a fault schedule means; null for none. */
export interface Leaders {
  /** Who leads now. */
  readonly leader: NodeId | null;
  /** Who led when the trial began. */
  readonly oldLeader: NodeId | null;
  /** Who `leader` was in the latest earlier fault that named it. */
  readonly sameLeader?: NodeId | null;
}

/** Resolves the faults of one trial's schedule, which must come in order. */
export class ScheduleTargets {
  #sameLeader: NodeId | null = null;

  /** @throws ImpossibleFault as `resolveTargets` */
  resolve(fault: FaultAction, leaders: Omit<Leaders, 'sameLeader'>): ResolvedFault {
    const sameLeader = this.#sameLeader;
    if (namesLeader(fault)) this.#sameLeader = leaders.leader;
    return resolveTargets(fault, { ...leaders, sameLeader });
  }
}

/**
 * Replaces `leader`, `oldLeader` and `sameLeader` by the nodes that they stand for.
 * @throws ImpossibleFault when one of them stands for nobody
 */
export function resolveTargets(fault: FaultAction, leaders: Leaders): ResolvedFault {
  if ('from' in fault) return { ...fault, from: nodeOf(fault.from, leaders), to: nodeOf(fault.to, leaders) };
  if ('to' in fault) return { ...fault, to: nodeOf(fault.to, leaders) };
  return 'node' in fault ? { ...fault, node: nodeOf(fault.node, leaders) } : fault;
}

/** @throws ImpossibleFault when it stands for nobody */
export function nodeOf(target: FaultTarget, leaders: Leaders): NodeId {
  const node = typeof target === 'number' ? target : (leaders[target] ?? null);
  if (node === null) throw noLeader();
  return node;
}

/** Does it depend on who leads at its time? */
export function namesLeader(action: object): boolean {
  return Object.entries(action).some(
    ([field, value]) => value === 'leader' && ['node', 'from', 'to', 'through'].includes(field),
  );
}
