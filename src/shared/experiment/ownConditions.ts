import { nodeLetter, type NodeId } from '../basics/ids';
import { votersOf, type ClusterSnapshot } from '../cluster/clusterSnapshot';
import type { Conditions } from './conditions';

/** Conditions of single servers and links. */
export type OwnConditions = Pick<Conditions, 'nodeTimeouts' | 'slowDisks' | 'links' | 'down'>;

/** The present conditions of the live cluster, as an experiment has them: of its voters, numbered from 1 without gaps. */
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

/** The inverse of the numbering in `ownConditionsOf`. */
export function withLiveIds(own: OwnConditions, voters: readonly NodeId[]): OwnConditions {
  return renumbered(own, (node) => voters[node - 1]);
}

/** `C, D are recorded as B, C`; null where a run has the letters of the live cluster. */
export function renumberingInWords(voters: readonly NodeId[]): string | null {
  const moved = voters.filter((id, at) => id !== at + 1);
  if (moved.length === 0) return null;
  const recorded = moved.map((id) => nodeLetter(voters.indexOf(id) + 1));
  return `${moved.map(nodeLetter).join(', ')} ${moved.length === 1 ? 'is' : 'are'} recorded as ${recorded.join(', ')}`;
}

/** Nodes that get no number are left out. */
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

/** Picks them from an experiment's conditions. */
export function ownAmong({ nodeTimeouts, slowDisks, links, down }: Conditions): OwnConditions {
  return { nodeTimeouts, slowDisks, links, down };
}
