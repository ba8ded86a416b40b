import { defineSystem } from './system';

/** server/embed/config.go: an election timeout is at least so many heartbeat intervals. */
const LEAST_TICKS = 5;
/** server/embed/config.go, maxElectionMs. */
const LONGEST_ELECTION_TIMEOUT_MS = 50_000;

interface EtcdKeys {
  readonly heartbeatIntervalMs: number;
  readonly electionTimeoutMs: number;
  readonly preVote: boolean;
}

/**
 * etcd: whole milliseconds. The heartbeat interval is the tick, and election-timeout ÷ heartbeat-interval, rounded down,
 * the number E of ticks. A server stands after E to 2E − 1 of its own ticks, and ignores requests for votes for E.
 */
export const etcd = defineSystem<EtcdKeys>({
  id: 'etcd',
  name: 'etcd',
  about:
    'Counts ticks of heartbeat-interval since the last heartbeat, and gives up after one to two times election-timeout.',
  sources: [
    'etcd-io/etcd server/embed/config.go (keys, defaults, Validate)',
    'etcd-io/raft raft.go (tickElection, resetRandomizedElectionTimeout; Step: votes ignored within the lease; MsgCheckQuorum)',
    'etcd.io/docs op-guide/configuration, tuning',
  ],
  needs: 'an election-timeout of at least 5 heartbeat-intervals, and at most 50000 ms',
  place: 'the command line',
  rollout:
    'Restart one member after the other, the leader last, after it has handed over (etcdctl move-leader).',
  defaultKeys: { heartbeatIntervalMs: 100, electionTimeoutMs: 1000, preVote: true },
  elections({ heartbeatIntervalMs, electionTimeoutMs, preVote }) {
    const ticks = Math.floor(electionTimeoutMs / heartbeatIntervalMs);
    const wait = { kind: 'ticks', tickMs: heartbeatIntervalMs, min: ticks, max: 2 * ticks - 1 } as const;
    return {
      heartbeatMs: heartbeatIntervalMs,
      follower: wait,
      candidate: wait,
      refuses: { ...wait, max: ticks },
      preVote,
      stepsDown: wait,
      diskStallsLeader: true,
      retransmits: true,
    };
  },
  nearest({ timeoutMs, heartbeatMs }) {
    const longestHeartbeatMs = Math.min(
      timeoutMs / (LEAST_TICKS - 1),
      LONGEST_ELECTION_TIMEOUT_MS / LEAST_TICKS,
    );
    const heartbeatIntervalMs = Math.max(1, Math.floor(Math.min(heartbeatMs, longestHeartbeatMs)));
    const wantedTicks = Math.ceil(timeoutMs / heartbeatIntervalMs) + 1;
    const ticks = Math.min(
      Math.max(LEAST_TICKS, wantedTicks),
      Math.floor(LONGEST_ELECTION_TIMEOUT_MS / heartbeatIntervalMs),
    );
    return { heartbeatIntervalMs, electionTimeoutMs: ticks * heartbeatIntervalMs, preVote: true };
  },
  text: ({ heartbeatIntervalMs, electionTimeoutMs, preVote }) =>
    `--heartbeat-interval=${heartbeatIntervalMs} --election-timeout=${electionTimeoutMs} --pre-vote=${preVote}`,
  parse(numberAt) {
    const heartbeatIntervalMs = numberAt('heartbeat-interval', numberAt('ETCD_HEARTBEAT_INTERVAL', 100));
    const electionTimeoutMs = numberAt('election-timeout', numberAt('ETCD_ELECTION_TIMEOUT', 1000));
    const preVote = numberAt('pre-vote', numberAt('ETCD_PRE_VOTE', 1)) !== 0;
    const taken =
      heartbeatIntervalMs > 0 &&
      electionTimeoutMs >= LEAST_TICKS * heartbeatIntervalMs &&
      electionTimeoutMs <= LONGEST_ELECTION_TIMEOUT_MS;
    return taken ? { heartbeatIntervalMs, electionTimeoutMs, preVote } : null;
  },
  inShort: ({ heartbeatIntervalMs, electionTimeoutMs, preVote }) =>
    `election-timeout ${electionTimeoutMs} ms, heartbeat-interval ${heartbeatIntervalMs} ms${preVote ? '' : ', no pre-vote'}`,
  notes: [
    'The range’s width cannot be set: it is as long as election-timeout.',
    'The same values on every member. PreVote is on by itself since 3.5, and off in 3.4. Without it, one failover in ten or more loses a term: members ignore votes until they have counted all their ticks.',
    'In the environment the keys are ETCD_HEARTBEAT_INTERVAL and ETCD_ELECTION_TIMEOUT.',
  ],
});
