import { MAX_TIMEOUT_MS } from '../cluster/settings';
import { exactly, waitQuantile, type ElectionRules } from './elections';
import type { KeysInText } from './keysInText';
import { defineSystem, type SystemDefinition } from './system';
import {
  formatVersion,
  isBefore,
  preVoteOf,
  versionIn,
  withoutPreVote,
  type PreVote,
  type Version,
} from './version';

/** The shortest timeout or lease that hashicorp/raft accepts (config.go, ValidateConfig). */
const SHORTEST_TIMEOUT_MS = 5;
/** Mean heartbeat interval as a fraction of HeartbeatTimeout. Intervals range from 0.1 to 0.2 (replication.go). */
const MEAN_HEARTBEAT_SHARE = 0.15;
/** Default LeaderLeaseTimeout as a fraction of HeartbeatTimeout (config.go, DefaultConfig). */
const LEASE_SHARE = 0.5;
/** The default CommitTimeout (config.go). An idle leader sends AppendEntries every one to two of them (replication.go). */
export const COMMIT_TIMEOUT_MS = 50;
const SHORTEST_COMMIT_TIMEOUT_MS = 1;
const NAME = 'hashicorp/raft';
const PRE_VOTE_SINCE: Version = [1, 7];

export interface HashicorpKeys {
  readonly heartbeatTimeoutMs: number;
  readonly electionTimeoutMs: number;
  readonly leaderLeaseTimeoutMs: number;
}

/**
 * Returns hashicorp/raft's election rules. With T = HeartbeatTimeout, a follower checks every T to 2T for a heartbeat
 * in the last T, and refuses to vote until a check fails.
 */
export function hashicorpElections(
  keys: HashicorpKeys,
  preVote: boolean,
  commitTimeoutMs = COMMIT_TIMEOUT_MS,
): ElectionRules {
  const { heartbeatTimeoutMs, electionTimeoutMs, leaderLeaseTimeoutMs } = keys;
  const heartbeatMs = MEAN_HEARTBEAT_SHARE * heartbeatTimeoutMs;
  return {
    heartbeatMs,
    appends: {
      intervalMs: commitTimeoutMs,
      leaseMarginMs: leaderLeaseTimeoutMs - Math.min(heartbeatMs, 2 * commitTimeoutMs),
      holdLease: heartbeatMs >= leaderLeaseTimeoutMs,
    },
    follower: {
      kind: 'looks',
      silentMs: heartbeatTimeoutMs,
      everyMinMs: heartbeatTimeoutMs,
      everyMaxMs: 2 * heartbeatTimeoutMs,
    },
    candidate: { kind: 'timer', minMs: electionTimeoutMs, maxMs: 2 * electionTimeoutMs },
    refuses: 'until-it-stands',
    preVote,
    stepsDown: exactly(leaderLeaseTimeoutMs),
    stepsDownAfterStall: true,
    diskStallsLeader: false,
    retransmits: true,
  };
}

/** Determines whether PreVote is on. The `disabled` option is ignored for versions that predate PreVote. */
export function hashicorpPreVote(
  product: string,
  since: Version,
  version: Version | null,
  disabled: boolean | undefined,
): PreVote {
  return preVoteOf(
    product,
    since,
    version,
    disabled === undefined || isBefore(version, since) ? undefined : !disabled,
  );
}

export const HASHICORP_SLOW_DISK =
  'Heartbeats are sent and answered independently of log writes, so a slow sync delays commits. It deposes the leader only if the heartbeats are too rare to renew the lease.';

export const HASHICORP_SOURCES = [
  'hashicorp/raft raft.go (runFollower; requestVote and requestPreVote: refused while a leader is known; checkLeaderLease; processHeartbeat)',
  'hashicorp/raft util.go, randomTimeout; replication.go, heartbeat and replicate (CommitTimeout)',
];

export const HASHICORP_NOTE =
  'A heartbeat does not reset the timer: every T to 2T, a server checks whether it heard from the leader within T, and it refuses to vote until its own check fails. The timeout that completes a majority therefore decides, not the first: with five servers, the median outage is 1.85 T and p99 is 2.6 T.';

/** @param every the interval of the AppendEntries, such as "50–100 ms" */
export const appendsNote = (every: string): string =>
  `Besides heartbeats, even an idle leader sends AppendEntries every ${every} (CommitTimeout). The figures count them. They can wait behind a follower’s disk, so the advice must hold on heartbeats alone.`;

/** Model of hashicorp/raft, used by Consul, Nomad and Vault. Parses Go durations and writes whole milliseconds. */
export const hashicorpRaft = defineSystem<HashicorpKeys>({
  id: 'hashicorp-raft',
  name: NAME,
  about:
    'Checks every one to two HeartbeatTimeouts whether it heard from the leader within the last one; a candidate waits one to two ElectionTimeouts.',
  sources: ['hashicorp/raft config.go (DefaultConfig, ValidateConfig)', ...HASHICORP_SOURCES],
  validation:
    'The failover model was compared with leader kills of Vault 2.0.1 (with PreVote) and Consul 1.7.3 (without). The stability model was not compared with a real cluster.',
  slowDisk: HASHICORP_SLOW_DISK,
  needs:
    'a LeaderLeaseTimeout (default 500 ms) of at least 5 ms, a HeartbeatTimeout at least as long, and an ElectionTimeout at least as long as that',
  preVoteOff: 'PreVoteDisabled = true',
  place: 'raft.Config in Go',
  rollout:
    'Restart one server at a time, the leader last, after transferring leadership (LeadershipTransfer).',
  defaultKeys: { heartbeatTimeoutMs: 1000, electionTimeoutMs: 1000, leaderLeaseTimeoutMs: 500 },
  // A Go duration without a unit is in nanoseconds.
  bareMs: 1e-6,
  ...forVersion(null, hashicorpPreVote(NAME, PRE_VOTE_SINCE, null, undefined)),
  variant(given) {
    const version = versionIn(given, NAME);
    const preVote = hashicorpPreVote(NAME, PRE_VOTE_SINCE, version, given.switchAt('PreVoteDisabled'));
    const commit = commitTimeoutIn(given);
    return {
      ...forVersion(version, preVote, commit.ms),
      isRecognised: version !== null,
      origin: [preVote.origin, ...commit.origin],
    };
  },
  nearest({ timeoutMs }) {
    const heartbeatTimeoutMs = Math.max(SHORTEST_TIMEOUT_MS, Math.ceil(timeoutMs));
    return {
      heartbeatTimeoutMs,
      electionTimeoutMs: heartbeatTimeoutMs,
      leaderLeaseTimeoutMs: Math.max(SHORTEST_TIMEOUT_MS, Math.floor(heartbeatTimeoutMs * LEASE_SHARE)),
    };
  },
  withLease({ follower, candidate }, leaderLeaseTimeoutMs) {
    const heartbeatTimeoutMs = waitQuantile(follower, 0);
    return leaderLeaseTimeoutMs > heartbeatTimeoutMs
      ? null
      : { heartbeatTimeoutMs, electionTimeoutMs: waitQuantile(candidate, 0), leaderLeaseTimeoutMs };
  },
  parse(numberAt) {
    const keys = {
      heartbeatTimeoutMs: numberAt('HeartbeatTimeout', 1000),
      electionTimeoutMs: numberAt('ElectionTimeout', 1000),
      leaderLeaseTimeoutMs: numberAt('LeaderLeaseTimeout', 500),
    };
    const taken =
      keys.leaderLeaseTimeoutMs >= SHORTEST_TIMEOUT_MS &&
      keys.heartbeatTimeoutMs >= keys.leaderLeaseTimeoutMs &&
      keys.electionTimeoutMs >= keys.heartbeatTimeoutMs;
    return taken ? keys : null;
  },
  notes: [
    HASHICORP_NOTE,
    'The heartbeat interval is not configurable: the leader sends one every T ÷ 10 to T ÷ 5. A leader steps down if it does not hear from a majority for LeaderLeaseTimeout, or if it stalls for that long. PreVote is on since 1.7.',
    appendsNote('50–100 ms by default'),
  ],
});

/** Reads the longest CommitTimeout of a text. The advice does not depend on one, so a text is never refused for it. */
function commitTimeoutIn(given: KeysInText): { readonly ms: number; readonly origin: readonly string[] } {
  const ms = given
    .assignmentsOf('CommitTimeout', false)
    .reduce((most, { value }) => Math.max(most, value), 0);
  if (ms >= SHORTEST_COMMIT_TIMEOUT_MS && ms <= MAX_TIMEOUT_MS) {
    given.read.add('CommitTimeout');
    return { ms, origin: [] };
  }
  const unread = `CommitTimeout has no value from ${SHORTEST_COMMIT_TIMEOUT_MS} to ${MAX_TIMEOUT_MS} ms in this text, so ${COMMIT_TIMEOUT_MS} ms is assumed.`;
  return { ms: COMMIT_TIMEOUT_MS, origin: /\bCommitTimeout\b/.test(given.applying) ? [unread] : [] };
}

function forVersion(
  version: Version | null,
  preVote: PreVote,
  commitTimeoutMs = COMMIT_TIMEOUT_MS,
): Pick<SystemDefinition<HashicorpKeys>, 'elections' | 'text' | 'inShort'> {
  const fields = (keys: HashicorpKeys) =>
    Object.entries({
      HeartbeatTimeout: keys.heartbeatTimeoutMs,
      ElectionTimeout: keys.electionTimeoutMs,
      LeaderLeaseTimeout: keys.leaderLeaseTimeoutMs,
      ...(commitTimeoutMs !== COMMIT_TIMEOUT_MS && { CommitTimeout: commitTimeoutMs }),
    });
  const reason =
    preVote.isSet || version === null
      ? 'config.PreVoteDisabled = true'
      : `// ${NAME} ${formatVersion(version)}`;
  return {
    elections: (keys) => hashicorpElections(keys, preVote.enabled, commitTimeoutMs),
    text: (keys) =>
      [
        ...(preVote.enabled ? [] : [reason]),
        ...fields(keys).map(([field, ms]) => `config.${field} = ${ms} * time.Millisecond`),
      ].join('\n'),
    inShort: (keys, mark) =>
      fields(keys)
        .map(([field, ms]) => `${field} ${ms} ms${mark(field)}`)
        .join(', ') + withoutPreVote(preVote),
  };
}
