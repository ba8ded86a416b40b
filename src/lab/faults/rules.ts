import { LabError, unreachable, type LabErrorCode } from '../../shared/basics/errors';
import { inSeries } from '../../shared/basics/format';
import { majorityOf, MAX_NODES, nodeLetter, type NodeId } from '../../shared/basics/ids';
import type { Action } from '../../shared/cluster/action';
import type { ProcessState } from '../../shared/cluster/clusterSnapshot';
import { connectedToMajority } from '../../shared/experiment/participants';
import type { SkipReason } from '../../shared/experiment/skippedFaults';
import type { ClusterMembership } from '../cluster/clusterMembership';
import { hasOwnCut, isCut, isSeparated, linksOf, type LinkFaults } from '../cluster/linkFaults';
import { noSuchNode } from '../cluster/members';
import { NOBODY_LEADS } from '../cluster/sendCommand';

/** This file decides whether a fault is possible, for real nodes, simulated trials and scenarios alike. */

export interface RuledCluster {
  /** Ids of the cluster's servers in ascending order, excluding removed servers. */
  readonly servers: readonly NodeId[];
  /** The highest node id used so far, including removed nodes. */
  readonly lastId: NodeId;
  readonly processOf: (node: NodeId) => ProcessState;
  /** The running leader with the highest term, or null if there is none. */
  readonly leader: NodeId | null;
  readonly membership: Pick<ClusterMembership, 'voters' | 'pending'>;
  readonly links: LinkFaults;
}

export type RuledAction = Action | { readonly type: 'heartbeat'; readonly node: NodeId };

const CODES: Partial<Record<SkipReason, LabErrorCode>> = {
  notRunning: 'not-running',
  noLeader: 'not-leader',
  noMajority: 'not-leader',
};

/** Error for a fault that is impossible in the cluster's current state. The cluster is left unchanged. */
export class ImpossibleFault extends LabError {
  constructor(
    readonly reason: SkipReason,
    message: string,
  ) {
    super(CODES[reason] ?? 'bad-argument', message);
  }
}

type Verdict = ImpossibleFault | null;

/** Returns the reason why the action is impossible in the cluster's current state, or null if it is possible. */
export function whyImpossible(action: RuledAction, cluster: RuledCluster): Verdict {
  const absent = nodesOf(action).find((node) => !cluster.servers.includes(node));
  if (absent !== undefined) return new ImpossibleFault('absent', noSuchNode(absent, cluster.servers));
  const { leader, links, servers, processOf } = cluster;
  const who = 'node' in action && action.node !== null ? nodeLetter(action.node) : '';
  switch (action.type) {
    case 'crash':
      return unless(
        processOf(action.node) !== 'crashed',
        'notRunning',
        `${who} has already crashed: restart it first.`,
      );
    case 'restart':
      return unless(
        processOf(action.node) === 'crashed',
        'notCrashed',
        `${who} has not crashed: only a crashed node can be restarted.`,
      );
    case 'restartAll':
      return unless(
        servers.some((node) => processOf(node) === 'crashed'),
        'notCrashed',
        'No node has crashed: there is nothing to restart.',
      );
    case 'pause':
    case 'heartbeat':
      return whyNotRunning(action.node, cluster);
    case 'resume':
      return unless(processOf(action.node) === 'paused', 'notPaused', `${who} is not paused.`);
    case 'campaign':
      return whyCannotLead(action.node, cluster);
    case 'transfer':
      return (
        whyCannotLead(action.to, cluster) ??
        whyNoLeader(cluster) ??
        unless(leader !== action.to, 'noChange', `${nodeLetter(action.to)} is already the leader.`)
      );
    case 'crashLeader':
    case 'partitionLeader':
      return whyNoLeader(cluster);
    case 'add':
      return whyNotAdded(action.node ?? firstFreeId(cluster), cluster);
    case 'remove':
      return whyNotRemoved(action.node, cluster);
    case 'removeLeader':
      return leader === null ? noLeader() : whyNotRemoved(leader, cluster);
    case 'isolate':
      return unless(!links.isolated.has(action.node), 'noChange', `${who} is already isolated.`);
    case 'rejoin':
      return unless(
        isSeparated(links, action.node, servers),
        'noChange',
        `${who} is not isolated: there is nothing to undo.`,
      );
    case 'partition': {
      const twice = action.groups.flat().find((node, at, all) => all.indexOf(node) < at);
      return twice === undefined
        ? null
        : new ImpossibleFault('invalid', `${nodeLetter(twice)} can be in only one group of a partition.`);
    }
    case 'cut':
    case 'mend':
      return whyNoLink(action) ?? whyLinkUnchanged(action, links);
    case 'condition':
      return whyNoLink(action);
    case 'heal':
    case 'wipe':
    case 'slowDisk':
    case 'nodeTimeout':
    case 'alignTimers':
    case 'spreadTimers':
    case 'propose':
    case 'slowMotion':
      return null;
    default:
      return unreachable(action);
  }
}

export function requirePossible(action: RuledAction, cluster: RuledCluster): void {
  const impossible = whyImpossible(action, cluster);
  if (impossible !== null) throw impossible;
}

export function noLeader(): ImpossibleFault {
  return new ImpossibleFault('noLeader', NOBODY_LEADS);
}

/** Returns the lowest node id not in use, which is the default id for an added node. */
export function firstFreeId({ servers }: Pick<RuledCluster, 'servers'>): NodeId {
  const gap = servers.findIndex((node, at) => node !== at + 1);
  return (gap < 0 ? servers.length : gap) + 1;
}

/** Returns the nodes that must be cluster members for the action to apply. */
export function nodesOf(action: RuledAction): NodeId[] {
  if (action.type === 'add') return [];
  if ('groups' in action) return action.groups.flat();
  if ('from' in action) return [action.from, action.to];
  if ('to' in action) return [action.to];
  return 'node' in action ? [action.node] : [];
}

function unless(isPossible: boolean, reason: SkipReason, message: string): Verdict {
  return isPossible ? null : new ImpossibleFault(reason, message);
}

function whyNoLeader({ leader }: RuledCluster): Verdict {
  return leader === null ? noLeader() : null;
}

function whyNotRunning(node: NodeId, { processOf }: RuledCluster): Verdict {
  const process = processOf(node);
  const how = process === 'starting' ? 'still starting' : process;
  return unless(
    process === 'running',
    'notRunning',
    `${nodeLetter(node)} is ${how}: only a running node can do that.`,
  );
}

function whyCannotLead(node: NodeId, cluster: RuledCluster): Verdict {
  return (
    whyNotRunning(node, cluster) ??
    unless(
      cluster.membership.voters.includes(node),
      'learner',
      `${nodeLetter(node)} is not a voter yet: it is still catching up.`,
    )
  );
}

function whyNoLink({ from, to }: { readonly from: NodeId; readonly to: NodeId }): Verdict {
  return unless(from !== to, 'invalid', 'A link must connect two different nodes.');
}

function whyLinkUnchanged(action: Extract<Action, { type: 'cut' | 'mend' }>, links: LinkFaults): Verdict {
  const cuts = action.type === 'cut';
  const [a, b] = [nodeLetter(action.from), nodeLetter(action.to)];
  return unless(
    linksOf(action).some(([from, to]) => (cuts ? !hasOwnCut(links, from, to) : isCut(links, from, to))),
    'noChange',
    `${action.both ? `${a} and ${b} are` : `The link ${a} → ${b} is`} ${cuts ? 'already cut off' : 'not cut'}.`,
  );
}

function whyNotAdded(node: NodeId, cluster: RuledCluster): Verdict {
  const { servers, lastId, membership } = cluster;
  const who = nodeLetter(node);
  return (
    unless(
      node <= MAX_NODES,
      'invalid',
      `A cluster can have at most ${MAX_NODES} nodes, and this one is full.`,
    ) ??
    unless(
      node <= lastId + 1,
      'invalid',
      `The next node is ${nodeLetter(lastId + 1)}: nodes are added in order.`,
    ) ??
    whyStillChanging(node, cluster) ??
    unless(!servers.includes(node), 'present', `${who} is already in the cluster.`) ??
    whyNoMajority(`${who} cannot be added`, membership.voters, cluster)
  );
}

/**
 * Returns why a node cannot be removed, or null. A majority of the remaining voters must confirm the removal (thesis
 * §4.1), and voters whose own removal is pending do not count.
 */
function whyNotRemoved(node: NodeId, cluster: RuledCluster): Verdict {
  const { voters, pending } = cluster.membership;
  const remaining = voters.filter((voter) => voter !== node && pending.get(voter) !== 'remove');
  const who = nodeLetter(node);
  return (
    whyStillChanging(node, cluster) ??
    unless(remaining.length > 0, 'lastVoter', `${who} is the only voter: add another one first.`) ??
    whyNoMajority(`${who} cannot be removed`, remaining, cluster)
  );
}

function whyStillChanging(node: NodeId, { membership }: RuledCluster): Verdict {
  const change = membership.pending.get(node);
  return unless(
    change === undefined,
    'changing',
    `${nodeLetter(node)} is still being ${change === 'add' ? 'added' : 'removed'}: wait until a majority has confirmed the change.`,
  );
}

/** Rejects a membership change that no majority of `voters` could confirm: a logged change cannot be withdrawn. */
function whyNoMajority(what: string, voters: readonly NodeId[], cluster: RuledCluster): Verdict {
  const { leader, links, processOf, membership } = cluster;
  if (leader === null) return noLeader();
  const runs = (node: NodeId): boolean => ['running', 'starting'].includes(processOf(node));
  const communicate = (a: NodeId, b: NodeId): boolean =>
    runs(a) && runs(b) && (a === b || (!isCut(links, a, b) && !isCut(links, b, a)));
  const electable = connectedToMajority(membership.voters, communicate);
  // A leader that has lost its majority is about to be replaced, if any node can be elected.
  const leaders = electable.includes(leader) ? [leader] : [leader, ...electable];
  const silentFor = (asking: NodeId): NodeId[] => voters.filter((node) => !communicate(asking, node));
  const silent = leaders
    .map(silentFor)
    .reduce((fewest, next) => (next.length < fewest.length ? next : fewest));
  const needed = majorityOf(voters.length);
  return unless(
    voters.length - silent.length >= needed,
    'noMajority',
    `${what}: ${needed} of ${inSeries(voters.map(nodeLetter))} must confirm it, and ${inSeries(silent.map(nodeLetter))} cannot be reached. Restart, resume or reconnect ${silent.length === 1 ? 'it' : 'them'} first.`,
  );
}
