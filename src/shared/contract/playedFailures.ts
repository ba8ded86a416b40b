import { unreachable } from '../basics/errors';
import type { NodeId } from '../basics/ids';
import { same } from '../basics/same';
import { votersOf, type ClusterSnapshot, type PlayedFailure } from '../cluster/clusterSnapshot';
import { FAILURES, type FailureAction, type FailureName } from '../cluster/failures';
import { longestTimeoutMs } from '../cluster/nodeTimeouts';
import { connectivityOf } from '../cluster/reachability';
import { ownConditionsOf, renumbered, type OwnConditions } from '../experiment/ownConditions';
import { whyNotFailure } from '../systems/support';

/** This file has the rules that the lab and the window share for a named failure of the live cluster. */

/** Returns the failure with the nodes that it would affect now, or a sentence that names it and says why it cannot begin. */
export function playableFailure(
  name: FailureName,
  cluster: ClusterSnapshot,
): PlayedFailure | { readonly problem: string } {
  const { leader, system, settings } = cluster;
  const connected = connectivityOf(cluster);
  const running = votersOf(cluster).filter((node) => connected(node, node));
  const problem = whyNotFailure(name, {
    system,
    running: running.length,
    longestTimeoutMs: longestTimeoutMs(settings),
  });
  if (problem !== null) return { problem };
  if (leader === null) return { problem: `${name} needs a leader, and there is none right now.` };
  const followers = running.filter((node) => node !== leader);
  const follower = followers.find((node) => connected(leader, node)) ?? followers[0] ?? leader;
  const failure = { name, leader, follower };
  return isInEffect(failure, cluster) ? { problem: `${name} is in effect already.` } : failure;
}

/** Whether the cluster has the failure's follower, and every fault with which the failure begins. */
export function isInEffect(failure: PlayedFailure, cluster: ClusterSnapshot): boolean {
  const voters = votersOf(cluster);
  const own = renumbered(ownConditionsOf(cluster), (node) => voters[node - 1]);
  return voters.includes(failure.follower) && hasFaults(own, faultsOfFailure(failure, voters));
}

/** Returns the faults with which a failure begins in a cluster of these nodes. */
export function faultsOfFailure(failure: PlayedFailure, nodes: readonly NodeId[]): OwnConditions {
  const actions = FAILURES[failure.name].steps[0].actions({ ...failure, nodes });
  return {
    down: actions.flatMap((action) => (action.type === 'crash' ? action.node : [])),
    slowDisks: actions.flatMap((action) =>
      action.type === 'slowDisk' && action.delay !== null ? { node: action.node, delay: action.delay } : [],
    ),
    links: actions.flatMap((action) => cutsOf(action, nodes)).map(([from, to]) => ({ from, to, cut: true })),
  };
}

/** Whether `own` includes all of `faults`. It includes a cut whatever else the link has. */
export function hasFaults(own: OwnConditions, faults: OwnConditions): boolean {
  return (
    faults.down.every((node) => own.down.includes(node)) &&
    faults.slowDisks.every((disk) => own.slowDisks.some((other) => same(disk, other))) &&
    faults.links.every(({ from, to }) =>
      own.links.some((link) => link.cut && link.from === from && link.to === to),
    )
  );
}

type Link = readonly [from: NodeId, to: NodeId];

const bothWays = (a: NodeId, b: NodeId): Link[] => [
  [a, b],
  [b, a],
];

function cutsOf(action: FailureAction, nodes: readonly NodeId[]): Link[] {
  switch (action.type) {
    case 'cut':
      return action.both ? bothWays(action.from, action.to) : [[action.from, action.to]];
    case 'isolate':
      return nodes.flatMap((other) => (other === action.node ? [] : bothWays(action.node, other)));
    case 'crash':
    case 'rejoin':
    case 'slowDisk':
      return [];
    default:
      return unreachable(action);
  }
}
