import type { LabProfile } from './labProfile';
import { defineSystem } from './system';

const WAIT = { kind: 'timer', minMs: 4000, maxMs: 9000 } as const;
/** NATS's lostQuorumInterval, which is also how often the leader checks for a lost quorum. */
const LOST_QUORUM_MS = 10_000;

/** Model of NATS JetStream, whose timing is hard-coded in server/raft.go. */
export const nats = defineSystem<Record<string, never>>({
  id: 'nats',
  name: 'NATS JetStream',
  about:
    'Starts an election 4 to 9 s after the last heartbeat; heartbeats are sent every second. Both are hard-coded.',
  sources: [
    'nats-io/nats-server server/raft.go (minElectionTimeoutDefault, maxElectionTimeoutDefault, hbIntervalDefault, randElectionTimeout, lostQuorum)',
    'nats-io/nats-server server/raft.go (runAsLeader, storeToWAL), server/filestore.go (defaultSyncInterval)',
  ],
  validation:
    'No comparison of the failover model with real NATS is recorded; measure --system nats makes one. The stability model was not compared with real NATS.',
  slowDisk:
    'The loop that sends heartbeats also writes the log, so a blocked write acts as a pause. By default NATS syncs only every two minutes, so sync latencies may overstate the risk.',
  needs: null,
  place: 'nowhere: the server has no setting for it',
  rollout: 'There is nothing to change.',
  defaultKeys: {},
  elections: () => ({
    heartbeatMs: 1000,
    follower: WAIT,
    candidate: WAIT,
    refuses: null,
    preVote: false,
    diskStallsLeader: true,
    retransmits: true,
    stepsDown: {
      kind: 'looks',
      silentMs: LOST_QUORUM_MS,
      everyMinMs: LOST_QUORUM_MS,
      everyMaxMs: LOST_QUORUM_MS,
    },
  }),
  nearest: () => ({}),
  text: () =>
    [
      '# JetStream’s Raft timing is built in (server/raft.go):',
      '#   election timeout 4 s to 9 s, heartbeat 1 s',
      '# nats-server.conf has no option for it.',
    ].join('\n'),
  parse: () => ({}),
  inShort: () => 'election timeout 4–9 s, heartbeat 1 s (built in)',
  notes: [
    'The timing is not configurable. There is no PreVote, so one server that misses heartbeats deposes the leader. A leader without a majority steps down after 10 to 20 s.',
    'A server that shuts down gracefully transfers its leaderships first, so the others do not wait for the timeout.',
  ],
});

const NO_KEY = 'NATS has no setting for this.';
/** The reason why NATS gets no client load: clients depend on stream leaders, not the metadata leader measured here. */
const STREAMS = 'NATS streams have their own leaders.';

export const NATS_IN_LAB: LabProfile = {
  text: () => '',
  loadPerSecond: 0,
  fixed: {
    electionTimeoutMinMs: NO_KEY,
    electionTimeoutMaxMs: NO_KEY,
    heartbeatMs: NO_KEY,
    preVote: NO_KEY,
    checkQuorum: NO_KEY,
    durability: NO_KEY,
    clientLoadPerSecond: STREAMS,
    clients: STREAMS,
  },
};
