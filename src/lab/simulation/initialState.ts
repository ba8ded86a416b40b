import { serverIds, type NodeId } from '../../shared/basics/ids';
import { rangeOfNode } from '../../shared/cluster/nodeTimeouts';
import { longestDelayMs } from '../../shared/delays/delayTail';
import type { Experiment } from '../../shared/experiment/experiment';
import { settingsOf } from '../../shared/experiment/liveSettings';
import type { AppendEntries, Entry, RestoredState } from '../../node/raft/types';
import type { TimeoutRange } from '../../shared/cluster/settings';
import type { SummedDelay } from './delayModel';

export const OLD_TERM = 1;

/** The index of the one entry that all servers have committed. */
const COMMITTED_INDEX = 1;
const ENTRY: Entry = { term: OLD_TERM, command: null };

/** The initial state shared by all trials of an experiment that begin with the same leader. */
export interface InitialState {
  readonly followers: readonly NodeId[];
  /** Initial disk contents, in order of server id. */
  readonly disks: readonly RestoredState[];
  /** Heartbeats simulated to reach a steady state, calculated without and with the followers' reaction time. */
  readonly warmUpHeartbeats: { readonly linksOnly: number; readonly withReaction: number };
}

export function initialState(
  experiment: Experiment,
  leader: NodeId,
  latency: (from: NodeId, to: NodeId) => SummedDelay,
): InitialState {
  const { extraEntries, reaction } = experiment.environment;
  const servers = serverIds(experiment.cluster.nodes);
  const followers = servers.filter((id) => id !== leader && !experiment.conditions.down.includes(id));
  const links = followers.map((id) => latency(leader, id));
  const settings = settingsOf(experiment);
  const ranges = followers.map((id) => rangeOfNode(settings, id));
  // `extraEntries[0]` applies to the leader, so the leader and server 1 swap positions.
  const entriesOf = (server: NodeId): number =>
    extraEntries[(server === leader ? 1 : server === 1 ? leader : server) - 1] ?? 0;
  return {
    followers,
    disks: servers.map((server) => restoredState(leader, entriesOf(server))),
    warmUpHeartbeats: {
      linksOnly: heartbeatsUntilSteady(experiment, ranges, links),
      withReaction: heartbeatsUntilSteady(
        experiment,
        ranges,
        links.map((link) => [...link, reaction]),
      ),
    },
  };
}

/**
 * Returns the disk state of a server that voted for the old leader.
 *
 * @param extraEntries number of uncommitted entries after the committed one
 */
function restoredState(oldLeader: NodeId, extraEntries: number): RestoredState {
  return {
    currentTerm: OLD_TERM,
    votedFor: oldLeader,
    entries: Array.from({ length: COMMITTED_INDEX + extraEntries }, () => ENTRY),
    commitIndex: COMMITTED_INDEX,
  };
}

export function heartbeat(from: NodeId, to: NodeId): AppendEntries {
  return {
    type: 'AppendEntries',
    from,
    to,
    term: OLD_TERM,
    prevLogIndex: COMMITTED_INDEX,
    prevLogTerm: OLD_TERM,
    entries: [],
    leaderCommit: COMMITTED_INDEX,
    round: 0,
  };
}

/**
 * Returns how many heartbeats to simulate after the first so that the crash happens in steady state: the number that
 * can be in flight at once, plus the number that can be lost in a row before a follower times out. The result is at
 * least 1 if a timeout can expire before the next heartbeat, so that the cluster has survived one interval.
 *
 * @param ranges the followers' timeout ranges
 */
function heartbeatsUntilSteady(
  { cluster, environment }: Experiment,
  ranges: readonly TimeoutRange[],
  latencies: readonly SummedDelay[],
): number {
  const { loss, heartbeatMs, electionTimeoutMaxMs } = cluster;
  const varies = latencies.flat().some(({ kind }) => kind !== 'fixed');
  const longestMs = Math.max(
    ...latencies.map((latency) => latency.reduce((sum, delay) => sum + longestDelayMs(delay), 0)),
  );
  const onTheirWay = varies ? Math.ceil(longestMs / heartbeatMs) : 0;
  const loses = loss > 0 || environment.lossBursts !== null;
  const [shortestMs = Infinity] = ranges.map(({ minMs }) => minMs).sort((a, b) => a - b);
  const [silenceMs = 0] = ranges.map(({ maxMs }) => maxMs).sort((a, b) => a - b);
  // The cluster's maximum is a floor. Without it, the seeds of stored trials would give other draws on replay.
  const lostInRow = loses ? Math.ceil(Math.max(electionTimeoutMaxMs, silenceMs) / heartbeatMs) : 0;
  return Math.max(onTheirWay + lostInRow, heartbeatMs >= shortestMs ? 1 : 0);
}
