import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import type { Cluster } from '../cluster/cluster';
import type { MembershipChange } from '../cluster/clusterMembership';
import { until } from '../cluster/until';
import { titleOf } from './processActions';

/**
 * A leader may hold an unconfirmed membership change in its log and commit it at any later time, so a change is never
 * abandoned: it stays pending until committed. Adding or removing a node resolves when the change completes, or after a
 * warning that it is still pending.
 */

/** Retry interval for a membership request, ms. The leader may have changed, or another change may be in flight. */
const ASK_EVERY_MS = 50;
const WARN_AFTER_MS = 10_000;

/**
 * Starts a node and has the leader add it as a learner; it votes once it has caught up.
 * @throws LabError `node-failed`
 */
export async function addNode(cluster: Cluster, id: NodeId): Promise<void> {
  const node = cluster.members.newcomer(id);
  await whilePending(cluster, id, 'add', async () => {
    try {
      await cluster.startNewcomer(node);
    } catch (error) {
      await node.remove();
      throw error;
    }
    report(cluster, id, `${nodeLetter(id)} starts in order to join the cluster`, 'add');
    await untilCommitted(cluster, id, 'add');
  });
}

/** Removes a node, even a crashed one, and stops its process. A leader is given time to hand over before it stops. */
export async function removeNode(cluster: Cluster, id: NodeId): Promise<void> {
  const node = cluster.members.require(id);
  report(cluster, id, `${titleOf(cluster, id)} is being removed from the cluster`, 'remove');
  if (cluster.members.leader === id) cluster.elections.leaderLost(cluster.clock.nowMs(), 'the removal', id);
  await whilePending(cluster, id, 'remove', async () => {
    await untilCommitted(cluster, id, 'remove');
    await until(cluster, () => !node.leads, cluster.tuning.slowed.electionTimeoutMaxMs);
    await node.remove();
    cluster.workload.nodeGone(id);
  });
}

function report(cluster: Cluster, node: NodeId, text: string, change: MembershipChange): void {
  cluster.events.report({
    kind: 'fault',
    node,
    text,
    marker: `${change} ${nodeLetter(node)}`,
    action: change,
  });
}

async function whilePending(
  cluster: Cluster,
  node: NodeId,
  change: MembershipChange,
  complete: () => Promise<void>,
): Promise<void> {
  const { membership, events, tuning } = cluster;
  membership.begin(node, change);
  const completed = complete().finally(() => {
    membership.end(node);
    events.changed(node);
  });
  let warning: NodeJS.Timeout | undefined;
  const warned = new Promise<void>((resolve) => {
    warning = setTimeout(
      () => {
        const text = `The ${change === 'add' ? 'addition' : 'removal'} of ${nodeLetter(node)} is pending: it takes effect as soon as a majority confirms it`;
        events.report({ kind: 'warning', node, text, marker: null, alert: true });
        resolve();
      },
      cluster.clock.realMs(WARN_AFTER_MS * tuning.slowdown),
    );
  });
  await Promise.race([completed, warned]).finally(() => {
    clearTimeout(warning);
  });
}

/** @throws LabError `not-running` if the cluster stops before the membership change is committed */
async function untilCommitted(cluster: Cluster, server: NodeId, change: MembershipChange): Promise<void> {
  const isCommitted = (): boolean => cluster.membership.isCommitted(server, change);
  while (!isCommitted()) {
    cluster.requireOpen();
    const { leader } = cluster.members;
    if (leader !== null) cluster.members.send(leader, { type: 'changeServers', change, server });
    await until(cluster, isCommitted, ASK_EVERY_MS);
  }
}
