import { KIND_TRAITS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { nodeLetter, serverIds, type NodeId } from '../../../shared/basics/ids';
import type { OwnConditions } from '../../../shared/experiment/ownConditions';
import { participants } from '../../../shared/experiment/participants';

export interface Participation {
  readonly inShort: string;
  readonly inFull: string;
}

/**
 * Describes which nodes are left out of a measurement, or returns null if all take part.
 *
 * @param liveIds ids of the live voters, which may have gaps after nodes were removed
 */
export function participationOf(
  kind: ExperimentKind,
  own: OwnConditions,
  nodes: number,
  liveIds: readonly NodeId[] = [],
): Participation | null {
  const taking = participants(nodes, own);
  if (taking.length === nodes) return null;
  const away = serverIds(nodes).filter((id) => !taking.includes(id));
  const who = `${away.map((id) => nodeLetter(liveIds[id - 1] ?? id)).join(', ')} ${away.length === 1 ? 'is' : 'are'} down or cut off`;
  const left = Math.max(0, taking.length - 1);
  const isPartial = own.links.some(
    ({ from, to, cut }) => cut && taking.includes(from) && taking.includes(to),
  );
  const votes = KIND_TRAITS[kind].struck && KIND_TRAITS[kind].elects;
  return {
    inShort: `${taking.length} of ${nodes} take part`,
    inFull: votes
      ? `${who}: without the leader, ${isPartial ? 'at most ' : ''}${left} of ${nodes} are left to vote in each trial.`
      : `${who}, in every trial.`,
  };
}
