import type { ResolvedFault } from '../../src/lab/faults/resolveTargets';
import type { Random } from '../../src/node/random';
import { serverIds, type NodeId } from '../../src/shared/basics/ids';

export type FaultType = ResolvedFault['type'];

/** Draws a fault of one of these types, whether it is possible or not. */
export function drawFault(
  random: Random,
  types: readonly FaultType[],
  nodes: readonly NodeId[],
): ResolvedFault {
  const one = <T>(all: readonly T[]): T => all[Math.floor(random() * all.length)]!;
  const type = one(types);
  if (type === 'heal') return { type };
  if (type === 'partition')
    return { type, groups: [serverIds(Math.max(...nodes)).filter(() => random() < 0.4)] };
  if (type === 'cut' || type === 'mend')
    return { type, from: one(nodes), to: one(nodes), both: random() < 0.5 };
  if (type === 'transfer') return { type, to: one(nodes) };
  if (type === 'slowDisk') return { type, node: one(nodes), delay: one([null, { kind: 'fixed', ms: 5 }]) };
  return { type, node: one(nodes) };
}
