import { majorityOf, serverIds, type NodeId } from '../basics/ids';
import { delayQuantile } from '../delays/delayTail';
import type { Distribution } from '../delays/distribution';
import { linkTable } from '../delays/places';
import { rangeOfNode } from './nodeTimeouts';
import { MAX_TIMEOUT_MS, type ClusterSettings } from './settings';

const TOTAL_LOSS = 'At 100% loss no message arrives, so no leader can be elected. Lower the loss.';

/** Share of a link's messages that are quicker than its best case. A vote needs two such messages. */
const LUCKY = 0.001;

export const bestCaseMs = (delay: Distribution): number => delayQuantile(LUCKY, delay);

export const inMs = (value: number): string => `${Number(value.toPrecision(3))} ms`;

/**
 * Says why nodes with these settings can never win an election, and what to change; null if they may.
 *
 * @param writeMs time of a durable write. A candidate writes before it asks, and a voter before it answers.
 * @param areTimeoutsFixed whether the nodes belong to a system that has no timeout option
 */
export function whyNoElection(
  settings: ClusterSettings,
  writeMs: number,
  areTimeoutsFixed = false,
): string | null {
  const { nodes, loss } = settings;
  if (nodes === 1) return null;
  if (loss === 1) return TOTAL_LOSS;
  const ids = serverIds(nodes);
  const oneWayMs = linkTable(settings, bestCaseMs);
  const chanceOf = (node: NodeId) => {
    const votesMs = ids
      .filter((voter) => voter !== node)
      .map((voter) => oneWayMs(node, voter) + oneWayMs(voter, node) + 2 * writeMs)
      .sort((a, b) => a - b);
    return { voteMs: votesMs[majorityOf(nodes) - 2] ?? 0, waitMs: rangeOfNode(settings, node).maxMs };
  };
  const { voteMs, waitMs } = ids
    .map(chanceOf)
    .reduce((a, b) => (b.waitMs - b.voteMs > a.waitMs - a.voteMs ? b : a));
  if (waitMs >= voteMs) return null;
  const isDisk = 2 * writeMs > voteMs / 2;
  const faster = isDisk ? 'Use a faster disk.' : 'Lower the latency.';
  const remedy = voteMs < MAX_TIMEOUT_MS && !areTimeoutsFixed ? 'Raise the timeouts.' : faster;
  const writes = isDisk ? `, with two disk writes of ${inMs(writeMs)}` : '';
  return `No leader can be elected: a vote takes at least ${inMs(voteMs)}${writes}, but candidates give up within ${inMs(waitMs)}. ${remedy}`;
}
