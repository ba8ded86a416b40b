import type { Action } from '../../shared/cluster/action';
import { capitalised } from '../../shared/basics/format';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { conditionsInWords } from '../../shared/cluster/linkConditions';
import { partitionInWords, withRest, type Partition } from '../../shared/cluster/partition';
import type { Cluster } from '../cluster/cluster';
import { leaderAtStake } from './leaderAtStake';
import {
  conditionLink,
  conditionsOf,
  linksAfter,
  type LinkFault,
  type LinkFaults,
} from '../cluster/linkFaults';

/**
 * Cuts all links of a node. The change takes effect on all nodes simultaneously: at `atMs`, which must leave time for
 * the message to reach them, or by default after `LEAD_MS`.
 */

export async function isolate(cluster: Cluster, node: NodeId, atMs?: number): Promise<void> {
  const who = nodeLetter(node);
  await changeLinks(cluster, after(cluster, { type: 'isolate', node }), {
    node,
    text: `${who} is isolated from all others`,
    marker: `isolate ${who}`,
    action: 'isolate',
    cause: 'the isolation',
    atMs,
  });
}

/** Ends every cut, isolation and partition, and returns every link to the cluster's settings. */
export async function heal(cluster: Cluster): Promise<void> {
  await changeLinks(cluster, after(cluster, { type: 'heal' }), {
    node: null,
    text: 'All links are healed',
    marker: 'heal',
    cause: null,
  });
}

export async function putBackLinks(cluster: Cluster, faults: LinkFaults): Promise<void> {
  await changeLinks(cluster, faults, {
    node: null,
    text: 'The links are restored',
    marker: 'heal',
    cause: null,
  });
}

export async function rejoin(cluster: Cluster, node: NodeId, atMs?: number): Promise<void> {
  const who = nodeLetter(node);
  await changeLinks(cluster, after(cluster, { type: 'rejoin', node }), {
    node,
    text: `${who} rejoins the others`,
    marker: `rejoin ${who}`,
    action: 'rejoin',
    cause: null,
    atMs,
  });
}

export async function partitionInto(cluster: Cluster, groups: NodeId[][]): Promise<void> {
  const partition = withRest(groups, cluster.servers);
  const words = partitionInWords(partition);
  const change =
    partition.length > 1
      ? { text: capitalised(words), marker: words, partition, cause: 'the partition' }
      : {
          text: 'The partition is healed: all servers are in one group',
          marker: 'no partition',
          cause: null,
        };
  await changeLinks(cluster, after(cluster, { type: 'partition', groups }), { node: null, ...change });
}

export async function cutOrMend(
  cluster: Cluster,
  action: Extract<Action, { type: 'cut' | 'mend' }>,
): Promise<void> {
  const { from, to, both } = action;
  const cutting = action.type === 'cut';
  const [a, b] = [nodeLetter(from), nodeLetter(to)];
  const arrow = both ? `${a}–${b}` : `${a}→${b}`;
  const text = both
    ? cutting
      ? `${a} is cut off from ${b}`
      : `${a} and ${b} are connected again`
    : `The link ${a} → ${b} is ${cutting ? 'cut' : 'restored'}`;
  await changeLinks(cluster, after(cluster, action), {
    node: from,
    text,
    marker: `${action.type} ${arrow}`,
    cause: cutting ? 'the cut' : null,
  });
}

/** Applies the link faults of a named failure as one change, so that no node sees only a part of them. */
export async function changeLinksTogether(
  cluster: Cluster,
  faults: readonly LinkFault[],
  change: Pick<LinkChange, 'text' | 'marker'>,
): Promise<void> {
  const { network, servers } = cluster;
  const changed = faults.reduce((before, fault) => linksAfter(before, fault, servers), network.faults);
  await changeLinks(cluster, changed, { ...change, node: null, cause: 'the failure' });
}

export async function condition(
  cluster: Cluster,
  action: Extract<Action, { type: 'condition' }>,
): Promise<void> {
  const { from, to } = action;
  const faults = conditionLink(cluster.network.faults, from, to, action);
  const own = conditionsOf(faults, from, to);
  const link = `${nodeLetter(from)} → ${nodeLetter(to)}`;
  await changeLinks(cluster, faults, {
    node: from,
    text: own
      ? `The link ${link} has ${conditionsInWords(own)}`
      : `The link ${link} matches the other links again`,
    marker: `${own ? 'slow' : 'reset'} ${link.replaceAll(' ', '')}`,
    cause: null,
  });
}

interface LinkChange {
  readonly node: NodeId | null;
  readonly text: string;
  readonly marker: string;
  readonly action?: 'isolate' | 'rejoin';
  readonly partition?: Partition;
  /** Label for the change if it cuts the leader off from a majority, such as "the partition". Null if it cannot. */
  readonly cause: string | null;
  readonly atMs?: number | undefined;
}

async function changeLinks(cluster: Cluster, faults: LinkFaults, change: LinkChange): Promise<void> {
  const isAtStake = leaderAtStake(cluster) !== null;
  const applyAtMs = cluster.network.change(faults, change.atMs);
  const { leader } = cluster.members;
  if (leader !== null && isAtStake && change.cause !== null && !cluster.reachesMajority(leader)) {
    cluster.elections.leaderLost(applyAtMs, change.cause, leader);
  } else if (leader !== null) cluster.leaderBack(leader, applyAtMs);
  const { node, text, marker, action, partition } = change;
  cluster.events.report({
    kind: 'fault',
    node,
    text,
    marker,
    ...(action && { action }),
    ...(partition && { partition }),
    atMs: applyAtMs,
  });
  await cluster.clock.sleepUntil(applyAtMs);
}

function after({ network, servers }: Cluster, fault: LinkFault): LinkFaults {
  return linksAfter(network.faults, fault, servers);
}
