import { nodeLetter, type NodeId } from '../basics/ids';
import { votersOf, type ClusterSnapshot } from '../cluster/clusterSnapshot';
import type { Conditions } from './conditions';

export type OwnConditions = Pick<Conditions, 'nodeTimeouts' | 'slowDisks' | 'links' | 'down'>;

/** Converts the live cluster's current conditions to an experiment's: voters only, renumbered from 1 without gaps. */
export function ownConditionsOf({ nodes, links }: Pick<ClusterSnapshot, 'nodes' | 'links'>): OwnConditions {
  const voters = votersOf({ nodes });
  const live: OwnConditions = {
    nodeTimeouts: nodes.flatMap(({ id, ownRange }) =>
      ownRange === null ? [] : [{ node: id, range: ownRange }],
    ),
    slowDisks: nodes.flatMap(({ id, ownPersist }) =>
      ownPersist === null ? [] : [{ node: id, delay: ownPersist }],
    ),
    links: links.map(({ from, to, cut, conditions }) => ({ from, to, cut, ...conditions })),
    down: nodes.filter(({ process }) => process !== 'running').map(({ id }) => id),
  };
  return renumbered(live, (id) => (voters.includes(id) ? voters.indexOf(id) + 1 : undefined));
}

/** Maps an experiment's node numbers back to the live cluster's ids, reversing `ownConditionsOf`. */
export function withLiveIds(own: OwnConditions, voters: readonly NodeId[]): OwnConditions {
  return renumbered(own, (node) => voters[node - 1]);
}

/** Describes how a run renumbers the live voters: `C, D are recorded as B, C`. Null if no node is renumbered. */
export function renumberingInWords(voters: readonly NodeId[]): string | null {
  const moved = voters.filter((id, at) => id !== at + 1);
  if (moved.length === 0) return null;
  const recorded = moved.map((id) => nodeLetter(voters.indexOf(id) + 1));
  return `${moved.map(nodeLetter).join(', ')} ${moved.length === 1 ? 'is' : 'are'} recorded as ${recorded.join(', ')}`;
}

/** Renumbers the nodes in conditions, dropping entries for which `numberOf` returns undefined. */
function renumbered(own: OwnConditions, numberOf: (id: NodeId) => NodeId | undefined): OwnConditions {
  const ofNode = <T extends { node: NodeId }>(entry: T): T[] => {
    const node = numberOf(entry.node);
    return node === undefined ? [] : [{ ...entry, node }];
  };
  return {
    nodeTimeouts: own.nodeTimeouts.flatMap(ofNode),
    slowDisks: own.slowDisks.flatMap(ofNode),
    links: own.links.flatMap((link) => {
      const [from, to] = [numberOf(link.from), numberOf(link.to)];
      return from === undefined || to === undefined ? [] : [{ ...link, from, to }];
    }),
    down: own.down.flatMap((id) => numberOf(id) ?? []),
  };
}

export function ownAmong({ nodeTimeouts, slowDisks, links, down }: Conditions): OwnConditions {
  return { nodeTimeouts, slowDisks, links, down };
}
