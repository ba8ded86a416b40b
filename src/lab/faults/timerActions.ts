import { medianOf } from '../../shared/delays/delayTail';
import { LabError } from '../../shared/basics/errors';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import type { Cluster } from '../cluster/cluster';
import { LEAD_MS } from '../cluster/network';
import { inSeries } from '../../shared/basics/format';
import { alignment, heldRules, spreadDeadlines } from './timerAlignment';

/** Returns the running non-leaders. @throws LabError if there are fewer than two, too few to split a vote */
function runningFollowers(cluster: Cluster): NodeId[] {
  const followers = cluster.servers.filter(
    (node) => node !== cluster.members.leader && cluster.members.require(node).process === 'running',
  );
  if (followers.length < 2) {
    throw new LabError('not-running', 'This needs at least two running followers: restart or resume some.');
  }
  return followers;
}

function slowestRoundTripMs({ network }: Cluster): number {
  return 2 * Math.max(...network.delays.map(medianOf));
}

/** Forces a split vote: cuts the leader off, delays vote requests and fires the followers' election timers together. */
export async function alignTimers(cluster: Cluster): Promise<void> {
  const followers = runningFollowers(cluster);
  const { leader } = cluster.members;
  if (leader !== null) cluster.members.send(leader, { type: 'heartbeat' });
  const { holdFromMs, quietFromMs, deadlineMs, delayMs, releaseMs } = alignment(
    cluster.clock.nowMs(),
    cluster.tuning.slowed,
    slowestRoundTripMs(cluster),
  );
  cluster.network.impose(holdFromMs, (rules, node) => heldRules(node, rules, leader, delayMs));
  const together = `The timers of ${inSeries(followers.map(nodeLetter))} fire together`;
  const leaderText =
    leader === null
      ? ''
      : `, while ${nodeLetter(leader)} is cut off for ${Math.round(releaseMs - holdFromMs)} ms`;
  if (leader !== null) cluster.elections.leaderLost(deadlineMs, 'the aligned timeout', leader);
  cluster.events.report({
    kind: 'fault',
    node: null,
    text: together + leaderText,
    marker: 'align timers',
    atMs: deadlineMs,
  });
  await cluster.clock.sleepUntil(quietFromMs);
  for (const node of followers) cluster.members.send(node, { type: 'setElectionDeadline', deadlineMs });
  await cluster.clock.sleepUntil(releaseMs - LEAD_MS);
  const releasedMs = cluster.network.refresh();
  if (leader !== null) cluster.leaderBack(leader, releasedMs);
  await cluster.clock.sleepUntil(releasedMs);
}

/** Spreads the followers' timeouts evenly over the range, so that the next election has one candidate. */
export async function spreadTimers(cluster: Cluster): Promise<void> {
  const followers = runningFollowers(cluster);
  const { leader } = cluster.members;
  if (leader !== null) {
    cluster.members.send(leader, { type: 'heartbeat' });
    await cluster.clock.sleepUntil(cluster.clock.nowMs() + LEAD_MS + slowestRoundTripMs(cluster));
  }
  const deadlines = spreadDeadlines(cluster.clock.nowMs(), followers, cluster.tuning.slowed);
  for (const [node, deadlineMs] of deadlines)
    cluster.members.send(node, { type: 'setElectionDeadline', deadlineMs });
  cluster.events.report({
    kind: 'info',
    node: null,
    text: `The timers of ${inSeries(followers.map(nodeLetter))} are spread evenly, until the next heartbeat`,
    marker: 'spread timers',
  });
}
