import { majorityOf, type NodeId } from '../basics/ids';
import type { Distribution } from '../delays/distribution';
import type { ClusterSnapshot } from './clusterSnapshot';
import { hasClients } from './load';
import { longestTimeoutMs } from './nodeTimeouts';
import { bestCaseMs } from './noElection';

/** Whether two nodes run and exchange messages in both directions. For a node and itself, whether it runs. */
export type Connectivity = (a: NodeId, b: NodeId) => boolean;

/** Returns the number of voters with which a node exchanges messages, including itself. */
export function reachOf(node: NodeId, voters: readonly NodeId[], isConnected: Connectivity): number {
  return voters.filter((voter) => isConnected(node, voter)).length;
}

/** Whether a node runs and exchanges messages with a majority. A leader counts only while it does. */
export function reachesMajority(node: NodeId, voters: readonly NodeId[], isConnected: Connectivity): boolean {
  return reachOf(node, voters, isConnected) >= majorityOf(voters.length);
}

/**
 * Whether a node's own disk silences it, as a pause would: its messages wait for its writes, clients keep it writing, and
 * every write outlasts every election timeout. Of the other systems, only etcd can have a slow disk, and it waits too.
 */
export function isSilencedByDisk(
  { settings, system }: Pick<ClusterSnapshot, 'settings' | 'system'>,
  ownWrite: Distribution | null,
): boolean {
  const waitsForWrites = settings.blockingWrites === true || system === 'etcd';
  if (ownWrite === null || !waitsForWrites || !hasClients(settings)) return false;
  return bestCaseMs(ownWrite) > longestTimeoutMs(settings);
}

export function connectivityOf(
  cluster: Pick<ClusterSnapshot, 'nodes' | 'links' | 'settings' | 'system'>,
): Connectivity {
  const { nodes, links, settings } = cluster;
  const running = new Set(
    nodes
      .filter(({ process, ownPersist }) => process === 'running' && !isSilencedByDisk(cluster, ownPersist))
      .map(({ id }) => id),
  );
  const losses = new Map(
    links.map(({ from, to, cut, conditions }) => [`${from}>${to}`, cut ? 1 : conditions?.loss]),
  );
  const passes = (from: NodeId, to: NodeId): boolean => (losses.get(`${from}>${to}`) ?? settings.loss) < 1;
  return (a, b) => running.has(a) && running.has(b) && (a === b || (passes(a, b) && passes(b, a)));
}
