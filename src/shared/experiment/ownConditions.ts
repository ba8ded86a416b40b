import { nodeLetter, type NodeId } from '../basics/ids';
import { votersOf, type ClusterSnapshot } from '../cluster/clusterSnapshot';
import type { Conditions } from './conditions';

/** The faults of single nodes and links. Ranges per node are settings; see `settingsOf`. */
export type OwnConditions = Pick<Conditions, 'slowDisks' | 'links' | 'down'>;

/** Converts the live cluster's current conditions to an experiment's: voters only, renumbered from 1 without gaps. */
export function ownConditionsOf({ nodes, links }: Pick<ClusterSnapshot, 'nodes' | 'links'>): OwnConditions {
  const voters = votersOf({ nodes });
  const live: OwnConditions = {
    slowDisks: nodes.flatMap(({ id, ownPersist }) =>
      ownPersist === null ? [] : [{ node: id, delay: ownPersist }],
    ),
    links: links.map(({ from, to, cut, conditions }) => ({ from, to, cut, ...conditions })),
    down: nodes.filter(({ process }) => process !== 'running').map(({ id }) => id),
  };
  return renumbered(live, (id) => (voters.includes(id) ? voters.indexOf(id) + 1 : undefined));
}

/** Maps an experiment's node numbers back to the live cluster's ids, reversing `ownConditionsOf`. */
export function withLiveIds(conditions: Conditions, voters: readonly NodeId[]): Conditions {
  const idOf = (node: NodeId): NodeId | undefined => voters[node - 1];
  const nodeTimeouts = renumberedEntries(conditions.nodeTimeouts, idOf);
  return { ...conditions, ...renumbered(conditions, idOf), nodeTimeouts };
}

/** Describes how a run renumbers the live voters: `C, D are recorded as B, C`. Null if no node is renumbered. */
export function renumberingInWords(voters: readonly NodeId[]): string | null {
  const moved = voters.filter((id, at) => id !== at + 1);
  if (moved.length === 0) return null;
  const recorded = moved.map((id) => nodeLetter(voters.indexOf(id) + 1));
  return `${moved.map(nodeLetter).join(', ')} ${moved.length === 1 ? 'is' : 'are'} recorded as ${recorded.join(', ')}`;
}

/** Renumbers the nodes in conditions, dropping entries for which `numberOf` returns undefined. */
export function renumbered(own: OwnConditions, numberOf: (id: NodeId) => NodeId | undefined): OwnConditions {
  return {
    slowDisks: renumberedEntries(own.slowDisks, numberOf),
    links: own.links.flatMap((link) => {
      const [from, to] = [numberOf(link.from), numberOf(link.to)];
      return from === undefined || to === undefined ? [] : [{ ...link, from, to }];
    }),
    down: own.down.flatMap((id) => numberOf(id) ?? []),
  };
}

function renumberedEntries<T extends { node: NodeId }>(
  entries: readonly T[],
  numberOf: (id: NodeId) => NodeId | undefined,
): T[] {
  return entries.flatMap((entry) => {
    const node = numberOf(entry.node);
    return node === undefined ? [] : [{ ...entry, node }];
  });
}

export function ownAmong({ slowDisks, links, down }: Conditions): OwnConditions {
  return { slowDisks, links, down };
}
