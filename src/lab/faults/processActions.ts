import { LabError, messageOf } from '../../shared/basics/errors';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { allEnded } from '../basics/wait';
import type { Cluster } from '../cluster/cluster';
import { leaderAtStake } from './leaderAtStake';
import type { Recovered } from '../cluster/nodeHandle';
import { requirePausable } from '../cluster/pauseGuard';
import { asClause, inSeries } from '../../shared/basics/format';
import type { Dropped, DropPlan } from '../../shared/cluster/control/hosted';

/**
 * This file injects process faults. A kill or pause is issued before its function returns; promises resolve when the
 * fault is complete. rules.ts decides when a fault is possible.
 */

/** Crashes a node with SIGKILL, or by dropping its instance if it shares a host process. Resolves when it has ended. */
export async function crash(cluster: Cluster, id: NodeId): Promise<void> {
  const node = cluster.members.require(id);
  const title = titleOf(cluster, id);
  const wasLeader = leaderAtStake(cluster) === id;
  const atMs = cluster.clock.nowMs();
  const gone = node.kill();
  reportCrash(cluster, id, { title, wasLeader, atMs });
  await gone;
}

/** Crashes a leader that runs in a shared host process. Returns null if the node ended for another reason. */
export async function dropLeader(cluster: Cluster, id: NodeId, plan: DropPlan): Promise<Dropped | null> {
  const title = titleOf(cluster, id);
  const dropped = await cluster.members.require(id).drop(plan);
  reportCrash(cluster, id, { title, wasLeader: true, atMs: dropped?.happenedMs ?? cluster.clock.nowMs() });
  return dropped;
}

function reportCrash(
  cluster: Cluster,
  id: NodeId,
  { title, wasLeader, atMs }: { title: string; wasLeader: boolean; atMs: number },
): void {
  cluster.workload.nodeGone(id);
  if (wasLeader) cluster.elections.leaderLost(atMs, 'the crash', id);
  cluster.events.report({
    kind: 'fault',
    node: id,
    text: `${title} ${cluster.hosting ? 'crashes (its instance is dropped)' : 'is killed (SIGKILL)'}`,
    marker: `crash ${nodeLetter(id)}`,
    action: 'crash',
    atMs,
  });
}

/** Restarts a crashed node from its log, on its old port if possible. Resolves once it is told to start Raft. */
export async function restart(cluster: Cluster, id: NodeId): Promise<void> {
  const who = nodeLetter(id);
  const { currentTerm, lastLogIndex, tornBytes } = await cluster.startNode(id);
  const entries = lastLogIndex === 1 ? '1 entry' : `${lastLogIndex} entries`;
  const torn = tornBytes > 0 ? `; a torn write of ${tornBytes} bytes was truncated` : '';
  // Only built-in nodes report their log length; external systems do not.
  const found = cluster.system === undefined ? `, ${entries}${torn}` : '';
  cluster.events.report({
    kind: 'fault',
    node: id,
    text: `${who} restarts from its log: term ${currentTerm}${found}`,
    marker: `restart ${who}`,
    action: 'restart',
  });
}

/**
 * Crashes the node if it is running, and restarts it with an empty disk. The node loses its term, vote and log, so it
 * may vote twice in a term (§5.1), and committed entries may be lost. Resolves when the node is running again.
 *
 * @throws LabError `bad-argument` if durability is `memory`, or if another request restarts the node meanwhile
 */
export async function wipe(cluster: Cluster, id: NodeId): Promise<void> {
  const who = nodeLetter(id);
  const node = cluster.members.require(id);
  if (cluster.settings.durability === 'memory') {
    throw new LabError('bad-argument', `${who} keeps nothing on disk: a crash is enough to erase its log.`);
  }
  if (!hasCrashed(cluster, id)) await crash(cluster, id);
  if (!hasCrashed(cluster, id)) {
    throw new LabError('bad-argument', `${who} was restarted by another request in the meantime.`);
  }
  const { currentTerm } = node.status;
  cluster.wipeDisk(id);
  cluster.events.report({
    kind: 'fault',
    node: id,
    text: `${who}'s disk is wiped: it forgets its log and its vote of term ${currentTerm}, and may vote again (§5.1)`,
    marker: `wipe ${who}`,
  });
  await restart(cluster, id);
}

export async function crashTogether(cluster: Cluster, ids: readonly NodeId[]): Promise<void> {
  const atMs = cluster.clock.nowMs();
  const gone = ids.map((id) => cluster.members.require(id).kill());
  for (const id of ids) cluster.workload.nodeGone(id);
  cluster.events.report({
    kind: 'fault',
    node: null,
    text: `${inSeries(ids.map(nodeLetter))} are killed at once (SIGKILL)`,
    marker: 'crash all',
    action: 'crash',
    atMs,
  });
  await Promise.all(gone);
}

/** Restarted nodes that have read their logs and are waiting for a signal to start simultaneously. */
export interface RecoveredNodes {
  readonly term: number;
  start(): void;
  /** Starts any recovered nodes that are still waiting. Always call it for cleanup, in case `start` was not called. */
  release(): void;
}

/** Restarts crashed nodes but holds them back. @throws LabError `node-failed` if one fails; the rest then start */
export async function recoverTogether(cluster: Cluster, ids: readonly NodeId[]): Promise<RecoveredNodes> {
  const release = (): void => {
    for (const id of ids) if (cluster.members.require(id).process === 'starting') cluster.joinNode(id);
  };
  const recovered = await allEnded(ids.map((id) => recover(cluster, id))).catch((error: unknown) => {
    release();
    throw error;
  });
  const term = Math.max(...recovered.map(({ currentTerm }) => currentTerm));
  return {
    term,
    release,
    start: () => {
      const atMs = cluster.clock.nowMs();
      release();
      cluster.elections.leaderLost(atMs, 'the start', null);
      cluster.events.report({
        kind: 'fault',
        node: null,
        text: `${inSeries(ids.map(nodeLetter))} start at once, from term ${term}`,
        marker: 'start all',
        atMs,
      });
    },
  };
}

/** @throws LabError `node-failed`, also reported as a warning because only one of several nodes' errors is rethrown */
async function recover(cluster: Cluster, id: NodeId): Promise<Recovered> {
  try {
    return await cluster.recoverNode(id);
  } catch (error) {
    const marker = `${nodeLetter(id)} failed`;
    cluster.events.report({ kind: 'warning', node: id, text: asClause(messageOf(error)), marker });
    throw error;
  }
}

export async function restartAll(cluster: Cluster): Promise<void> {
  const crashed = cluster.servers.filter((id) => cluster.members.require(id).process === 'crashed');
  await allEnded(crashed.map((id) => restart(cluster, id)));
}

/**
 * Pauses a node, which then neither receives nor sends anything until it resumes.
 * @throws LabError `unsupported` if the cluster's nodes cannot be paused
 */
export function pause(cluster: Cluster, id: NodeId): void {
  requirePausable(cluster.system);
  const node = cluster.members.require(id);
  const title = titleOf(cluster, id);
  const wasLeader = leaderAtStake(cluster) === id;
  const atMs = cluster.clock.nowMs();
  node.pause();
  if (wasLeader) cluster.elections.leaderLost(atMs, 'the pause', id);
  cluster.events.report({
    kind: 'fault',
    node: id,
    text: `${title} is paused`,
    marker: `pause ${nodeLetter(id)}`,
    action: 'pause',
    atMs,
  });
}

export function resume(cluster: Cluster, id: NodeId): void {
  const node = cluster.members.require(id);
  const who = nodeLetter(id);
  node.resume();
  cluster.resumed(id);
  cluster.events.report({
    kind: 'fault',
    node: id,
    text: `${who} resumes`,
    marker: `resume ${who}`,
    action: 'resume',
  });
}

function hasCrashed(cluster: Cluster, id: NodeId): boolean {
  return cluster.members.require(id).process === 'crashed';
}

/** Names a node for an event message: "A, the leader of term 41," for a leader, otherwise "A". */
export function titleOf(cluster: Cluster, id: NodeId): string {
  const { leads, status } = cluster.members.require(id);
  return leads ? `${nodeLetter(id)}, the leader of term ${status.currentTerm},` : nodeLetter(id);
}
