import { LabError, messageOf } from '../../shared/basics/errors';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import { allEnded } from '../basics/wait';
import type { Cluster } from '../cluster/cluster';
import type { Recovered } from '../cluster/nodeHandle';
import { requirePausable } from '../cluster/pauseGuard';
import { asClause, inSeries } from '../../shared/basics/format';
import type { Dropped, DropPlan } from '../../shared/cluster/control/hosted';

/**
 * Faults of processes. Each takes effect before the function returns; the promise resolves when its consequences are
 * over. rules.ts says when they are possible.
 */

/** SIGKILL, or the drop of a hosted node's instance. Resolves when the node has ended. */
export async function crash(cluster: Cluster, id: NodeId): Promise<void> {
  const node = cluster.members.require(id);
  const title = titleOf(cluster, id);
  const wasLeader = cluster.members.leader === id;
  const atMs = monotonicMs();
  const gone = node.kill();
  reportCrash(cluster, id, { title, wasLeader, atMs });
  await gone;
}

/** Crashes the hosted leader. @returns null when the node ended for another reason */
export async function dropLeader(cluster: Cluster, id: NodeId, plan: DropPlan): Promise<Dropped | null> {
  const title = titleOf(cluster, id);
  const dropped = await cluster.members.require(id).drop(plan);
  reportCrash(cluster, id, { title, wasLeader: true, atMs: dropped?.happenedMs ?? monotonicMs() });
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

/** Starts a new process with the node's log and port. Resolves when the node takes part. */
export async function restart(cluster: Cluster, id: NodeId): Promise<void> {
  const who = nodeLetter(id);
  const { currentTerm, lastLogIndex, tornBytes } = await cluster.startNode(id);
  const entries = lastLogIndex === 1 ? '1 entry' : `${lastLogIndex} entries`;
  const torn = tornBytes > 0 ? `; a torn write of ${tornBytes} bytes was truncated` : '';
  // Members of other systems do not tell of their entries.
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
 * Crashes the node if it runs, and starts it with an empty disk. It forgets its term, its vote and its log, so it may
 * vote twice in a term (§5.1), and committed entries may be lost. Resolves when the node takes part.
 *
 * @throws LabError `bad-argument` when nodes have no disks, or when the node is started by another request meanwhile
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

/** Crashes several nodes at the same moment. Resolves when their processes have ended. */
export async function crashTogether(cluster: Cluster, ids: readonly NodeId[]): Promise<void> {
  const atMs = monotonicMs();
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

/** Crashed nodes that have a new process, have read their logs and wait for their start. */
export interface RecoveredNodes {
  /** The highest term on their disks. */
  readonly term: number;
  /** All of them take part from now on. */
  start(): void;
  /** Lets nodes that still wait take part. Call it in any case: `start` may not have happened. */
  release(): void;
}

/** @throws LabError `node-failed` when a node cannot recover; the others take part then */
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
      const atMs = monotonicMs();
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

/** @throws LabError `node-failed`. It is also reported, as only one of several errors can be thrown. */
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
 * The node neither receives nor sends anything until it resumes.
 * @throws LabError `unsupported` as `requirePausable`
 */
export function pause(cluster: Cluster, id: NodeId): void {
  requirePausable(cluster.system);
  const node = cluster.members.require(id);
  const title = titleOf(cluster, id);
  const wasLeader = cluster.members.leader === id;
  const atMs = monotonicMs();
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

/** "A, the leader of term 41," or just "A". */
export function titleOf(cluster: Cluster, id: NodeId): string {
  const { leads, status } = cluster.members.require(id);
  return leads ? `${nodeLetter(id)}, the leader of term ${status.currentTerm},` : nodeLetter(id);
}
