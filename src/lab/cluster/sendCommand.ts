import type { ClientCommand, CommandOutcome, Detour, Operation } from '../../shared/cluster/clientCommand';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { decodeResult } from '../../node/kv/result';
import type { Job, JobEnd } from './clients';
import type { Cluster } from './cluster';
import { heardOf } from './keyedLoad';
import { inSeries } from '../../shared/basics/format';

type Applied = Extract<JobEnd, { type: 'applied' }>;

/**
 * Sends a user's command to the leader or a chosen node, and resolves with its outcome.
 *
 * @throws LabError `not-running` if the cluster has been stopped, or `bad-argument` for an unknown node
 */
export async function sendCommand(
  cluster: Cluster,
  { operation, through }: ClientCommand,
): Promise<CommandOutcome> {
  cluster.requireOpen();
  const issuedMs = cluster.clock.nowMs();
  const detours: Detour[] = [];
  const first = through === null ? cluster.members.leader : through;
  const refusal = through === null ? null : whyNotThrough(cluster, through);
  if (first === null || refusal !== null)
    return {
      status: 'refused',
      why: refusal ?? NOBODY_LEADS,
      detours,
      tookMs: cluster.clock.nowMs() - issuedMs,
    };
  const content = contentOf(operation);
  const client = cluster.workload.newClient();
  cluster.events.client({ type: 'called', client, operation: content, atMs: issuedMs });
  const end = await cluster.workload.send(content, first, (detour) =>
    detours.push(isCutOff(cluster, detour.node) ? { ...detour, isCutOff: true } : detour),
  );
  const result = end.type === 'applied' ? decodeResult(end.result) : null;
  const value = result?.status === 'value' ? result.value : null;
  cluster.events.client({ client, atMs: cluster.clock.nowMs(), ...heardOf(end, content) });
  const how = { detours, tookMs: cluster.clock.nowMs() - issuedMs };
  if (end.type !== 'applied') return { status: end.type, why: whyNot(end, detours), ...how };
  return {
    status: 'committed',
    index: end.index,
    term: end.term,
    answeredBy: end.node,
    onDisk: await holdersOf(cluster, end),
    value,
    missing: operation.type === 'delete' && result?.status === 'missing',
    ...how,
  };
}

export const NOBODY_LEADS = 'There is no leader right now: wait for an election, or ask a node to campaign.';

function contentOf(operation: Operation): Exclude<Job['content'], { type: 'noop' }> {
  return operation.type === 'set' ? { ...operation, type: 'put' } : operation;
}

function isCutOff(cluster: Cluster, node: NodeId): boolean {
  return cluster.members.runs(node) && !cluster.reachesMajority(node);
}

/** Returns why a command cannot be sent through the node, or null if the node is running and knows a leader. */
function whyNotThrough(cluster: Cluster, through: NodeId): string | null {
  const { process, status } = cluster.members.require(through);
  const who = nodeLetter(through);
  switch (process) {
    case 'crashed':
      return `${who} has crashed and cannot respond.`;
    case 'paused':
      return `${who} is paused and cannot respond until it resumes.`;
    case 'starting':
      return `${who} is still starting.`;
    case 'running':
      return status.leader === null ? `${who} does not know of a leader right now.` : null;
  }
}

function whyNot({ type, because }: Exclude<JobEnd, Applied>, detours: readonly Detour[]): string {
  if (because === 'tooLarge')
    return 'The command is too large: key and value together must not exceed 7,900 bytes.';
  const when = because === 'timeout' ? 'within 10 s' : 'before the cluster was stopped';
  if (type === 'refused') return `No leader accepted the command ${when}.`;
  const gone = detours.filter(({ why }) => why === 'gone').map(({ node }) => nodeLetter(node));
  const lost = gone.length === 0 ? '' : ` It was sent to ${inSeries([...new Set(gone)])}.`;
  return `The command was not confirmed ${when}.${lost} It may or may not have been appended: check the log.`;
}

/**
 * Returns the nodes that have the entry on disk, by the leader's `matchIndex` (Figure 2) or else by their last reports.
 */
async function holdersOf(cluster: Cluster, { node, index, term }: Applied): Promise<readonly NodeId[]> {
  const log = await cluster.logs.ask(node, { fromIndex: index, count: 1 });
  if (log?.followers == null)
    return cluster.servers.filter((id) => cluster.diskLogs.of(id).termAt(index) === term);
  const holders = log.followers.filter(({ matchIndex }) => matchIndex >= index).map(({ id }) => id);
  return [...holders, ...(log.durableIndex >= index ? [node] : [])].toSorted((a, b) => a - b);
}
