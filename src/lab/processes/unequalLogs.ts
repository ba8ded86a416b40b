import { packRequests } from '../../node/clientMessages';
import { encodeCommand } from '../../node/kv/command';
import type { LinkRule } from '../../shared/cluster/control/toNode';
import { longestDelayMs } from '../../shared/delays/delayTail';
import { NO_DELAY } from '../../shared/delays/distribution';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { LEAD_MS } from '../cluster/network';
import { inSeries } from '../../shared/basics/format';
import { SpoiledTrial } from './spoiledTrial';
import type { TrialAttempt } from './trialAttempt';

/** Time allowed for nodes to report that they have received their extra log entries, ms. */
const PATIENCE_MS = 1000;
/** Placeholder request id for commands whose responses are ignored. */
const REQUEST_ID = 0;
/** Client id for the filler commands, chosen not to collide with the workload's clients. */
const CLIENT_ID = 1_000_000;

/** Target number of uncommitted log entries per node. The leader has the most. */
type ExtraEntries = ReadonlyMap<NodeId, number>;

/** @param wanted extra log entries per node: the leader's count first, then the other nodes' in id order */
export function extraEntriesOf(
  wanted: readonly number[],
  leader: NodeId,
  nodes: readonly NodeId[],
): ExtraEntries {
  const order = [leader, ...nodes.filter((node) => node !== leader).toSorted((a, b) => a - b)];
  return new Map(order.map((node, i) => [node, wanted[i] ?? 0]));
}

export interface Batch {
  readonly entries: number;
  readonly to: ReadonlySet<NodeId>;
}

/** Splits the extra log entries into ordered batches for the leader, each with the followers that should receive it. */
export function batchesOf(extra: ExtraEntries, leader: NodeId): Batch[] {
  const followers = [...extra].filter(([node]) => node !== leader);
  const lengths = [...new Set(extra.values())].filter((length) => length > 0).sort((a, b) => a - b);
  return lengths.map((length, i) => ({
    entries: length - (lengths[i - 1] ?? 0),
    to: new Set(followers.filter(([, own]) => own >= length).map(([node]) => node)),
  }));
}

/**
 * Gives the nodes logs of different lengths, using only events that can happen to any leader. The leader accepts
 * commands while some of its links are cut. It receives no responses, so it neither repairs the logs nor commits
 * entries, but it keeps sending heartbeats to all followers. Does nothing if the experiment has no extra entries.
 * @returns an idempotent function that restores the links, which must be called however the trial ends
 * @throws SpoiledTrial if the logs do not reach the intended lengths
 */
export async function makeLogsUnequal(attempt: TrialAttempt): Promise<() => void> {
  const { cluster, nodes, leadership, experiment } = attempt;
  const { leader } = leadership;
  const { environment } = experiment;
  const extra = extraEntriesOf(environment.extraEntries, leader, nodes);
  const batches = batchesOf(extra, leader);
  if (batches.length === 0) return () => undefined;

  const writtenMs = longestDelayMs(environment.persist);
  // Wait one response time before cutting responses to the leader: it sends no new entries to a node that has just
  // returned until that node has responded.
  const answerMs = writtenMs + Math.max(...cluster.network.delays.map(longestDelayMs));
  const deafMs = cluster.clock.nowMs() + LEAD_MS + answerMs;
  let mended = false;
  const mend = (): void => {
    // Never restore the links before the cut takes effect at `deafMs`, or the cut would remain.
    if (!mended) cluster.network.refresh(Math.max(deafMs, cluster.clock.nowMs()));
    mended = true;
  };
  try {
    const lengthOf = (node: NodeId): number => cluster.members.require(node).status.lastLogIndex;
    const lastLogIndex = lengthOf(leader);
    cluster.network.impose(deafMs, (rules) => rules.map((rule) => cutIf(rule, rule.to === leader)));
    await attempt.at(deafMs, () => {
      sendBatches(attempt, batches);
    });
    const wrong = (): NodeId[] =>
      nodes.filter((node) => lengthOf(node) !== lastLogIndex + (extra.get(node) ?? 0));
    const complete = (): true | null => {
      attempt.requireLeader('crash');
      return wrong().length === 0 ? true : null;
    };
    await attempt.waitFor(complete, deafMs + PATIENCE_MS);
    if (wrong().length > 0) {
      const whose = inSeries(wrong().map(nodeLetter));
      throw new SpoiledTrial(`the logs did not become unequal (${whose})`);
    }
    // Wait for disk writes to finish: a node that is still writing would campaign or vote late.
    await attempt.waitUntil(cluster.clock.nowMs() + writtenMs);
    return mend;
  } catch (error) {
    mend();
    throw error;
  }
}

/** Sends the entry batches to the leader back to back, so that the link cuts for each batch last only a moment. */
function sendBatches({ cluster, leadership: { leader } }: TrialAttempt, batches: readonly Batch[]): void {
  const rules = cluster.network.rules(leader);
  const command = encodeCommand({ type: 'noop', clientId: CLIENT_ID, sequence: 1 });
  const applyAtMs = cluster.clock.nowMs();
  for (const { entries, to } of batches) {
    // Disable loss and delay: followers would reject entries that arrive out of order or after a lost one.
    const links = rules.map((rule) =>
      cutIf({ ...rule, loss: 0, lossBursts: null, duplicate: 0, delay: NO_DELAY }, !to.has(rule.to)),
    );
    cluster.members.send(leader, { type: 'links', applyAtMs, links });
    const requests = Array.from({ length: entries }, () => ({ requestId: REQUEST_ID, command }));
    cluster.members.send(leader, { type: 'requests', requests: packRequests(requests) });
  }
  cluster.members.send(leader, { type: 'links', applyAtMs, links: rules });
}

function cutIf(rule: LinkRule, cut: boolean): LinkRule {
  return cut ? { ...rule, cut } : rule;
}
