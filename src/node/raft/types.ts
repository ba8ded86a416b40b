import type { Fact } from '../../shared/cluster/facts';
import type { LogIndex, NodeId, Term } from '../../shared/basics/ids';
import type { Timing } from '../../shared/cluster/settings';

/** The members of a cluster (thesis §4). Learners receive entries to catch up, but do not vote. */
export interface Configuration {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

/** A log entry. `command` is null for a configuration entry and for the no-op that starts a leader's term (§8). */
export interface Entry {
  readonly term: Term;
  readonly command: Uint8Array | null;
  /** The cluster's members from this entry on, whether or not it is committed (thesis §4.1). */
  readonly configuration?: Configuration;
}

export interface LogPosition {
  readonly index: LogIndex;
  readonly term: Term;
}

/** The serialised state machine after applying all entries up to and including `index` (§7). */
export interface Snapshot extends LogPosition {
  readonly data: Uint8Array;
  /** The configuration at the snapshot's last entry. Defaults to the server's initial configuration. */
  readonly configuration?: Configuration;
}

/** A single-server membership change (thesis §4.1). An added server is a learner until its log has caught up. */
export interface ServerChange {
  readonly type: 'add' | 'remove';
  readonly server: NodeId;
}

/**
 * Why a membership change is refused.
 *
 * - `changing`: an earlier change is not committed yet.
 * - `newLeader`: no entry of the leader's term is committed yet.
 * - `known`, `unknown`: the server is already a member, or is not a member.
 * - `lastVoter`: no voter would remain.
 * - `noMajority`: no majority of the remaining voters has answered the leader recently.
 */
export type ChangeRefusal =
  | 'notLeader'
  | 'transferring'
  | 'changing'
  | 'newLeader'
  | 'known'
  | 'unknown'
  | 'lastVoter'
  | 'noMajority';

/** RequestVote RPC (Figure 2). With `preVote`, `term` is the term that the sender would start (thesis §9.6). */
export interface RequestVote {
  readonly type: 'RequestVote';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  readonly preVote: boolean;
  /** True if the leader requested this election (thesis §3.10), so voters may grant it although the leader is alive. */
  readonly leadershipTransfer: boolean;
}

/** Reply to RequestVote. `term` is the voter's term, except in a granted pre-vote, where it is the request's. */
export interface RequestVoteReply {
  readonly type: 'RequestVoteReply';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly voteGranted: boolean;
  readonly preVote: boolean;
}

/** AppendEntries RPC (Figure 2). A heartbeat is an AppendEntries without entries. */
export interface AppendEntries {
  readonly type: 'AppendEntries';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  readonly entries: readonly Entry[];
  readonly leaderCommit: LogIndex;
  /** Sequence number among the leader's AppendEntries and InstallSnapshot messages, from 1. The reply echoes it. */
  readonly round: number;
  /** How long a follower that replies promises not to help elect another leader, ms. Omitted if leases are off. */
  readonly leaseMs?: number;
}

export interface AppendEntriesReply {
  readonly type: 'AppendEntriesReply';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly success: boolean;
  /**
   * On success, the last index known to match the leader's log. On refusal, the refused `prevLogIndex`, or a lower one
   * if the follower has buffered out-of-order entries that start earlier.
   */
  readonly index: LogIndex;
  /** On refusal, the follower's last index that could match the leader's log, to skip a term at a time (§5.3). */
  readonly hintIndex: LogIndex;
  readonly hintTerm: Term;
  /** The `round` of the request being answered, or 0 if that request had a stale term. */
  readonly round: number;
}

/** InstallSnapshot RPC (Figure 13): one chunk of the leader's snapshot, for a follower that needs compacted entries. */
export interface InstallSnapshot {
  readonly type: 'InstallSnapshot';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly lastIncludedIndex: LogIndex;
  readonly lastIncludedTerm: Term;
  /** The cluster configuration at the snapshot's last included entry. */
  readonly configuration: Configuration;
  /** Size of the whole snapshot, bytes. */
  readonly size: number;
  /** Byte offset of this chunk in the snapshot. */
  readonly offset: number;
  readonly data: Uint8Array;
  /** The leader's sequence number for this message, from the same counter as `AppendEntries.round`. */
  readonly round: number;
  /** Lease length that a reply promises to honour, ms; see `AppendEntries.leaseMs`. */
  readonly leaseMs?: number;
}

/** Acknowledges a snapshot chunk. The chunk that completes the snapshot gets an AppendEntriesReply instead. */
export interface InstallSnapshotReply {
  readonly type: 'InstallSnapshotReply';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly lastIncludedIndex: LogIndex;
  /** Number of contiguous bytes received from the start of the snapshot. */
  readonly received: number;
  /** The `round` of the InstallSnapshot being answered, or 0 if that request had a stale term. */
  readonly round: number;
}

/** Tells the target of a leadership transfer to start an election immediately (thesis §3.10). */
export interface TimeoutNow {
  readonly type: 'TimeoutNow';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
}

/** A leadership transfer request that a follower forwards to its leader. */
export interface TransferRequest {
  readonly type: 'TransferRequest';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly target: NodeId;
}

export type Message =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | InstallSnapshot
  | InstallSnapshotReply
  | TimeoutNow
  | TransferRequest;

export type MessageType = Message['type'];

/** An event for a Raft server. The driver passes it to `RaftCore.step` with the current time. */
export type Input =
  | { readonly type: 'message'; readonly message: Message }
  /** Runs the timers that are due. Send it at `RaftCore.deadlineMs`; an earlier tick is harmless. */
  | { readonly type: 'tick' }
  /** Reports that all writes up to the one with this `Persist.sequence` are durable. */
  | { readonly type: 'persisted'; readonly sequence: number }
  /** Proposes a client's command. Ignored unless `RaftCore.canPropose` is true. */
  | { readonly type: 'propose'; readonly command: Uint8Array }
  /** Proposes several commands, which are written and sent together. */
  | {
      readonly type: 'proposeAll';
      readonly commands: readonly Uint8Array[];
      /** True if more proposals are expected soon. Followers then learn of commits with those or the next heartbeat. */
      readonly moreFollow?: boolean;
    }
  /**
   * Compacts the log once `snapshot` is durable. Drops the entries that it covers, except the last `keep` for slightly
   * lagging followers. A leader also keeps the entries that a follower needs after receiving a snapshot.
   */
  | { readonly type: 'compact'; readonly snapshot: Snapshot; readonly keep: number }
  /**
   * Requests linearizable reads. The caller's `ids` are returned in `Output.reads` once confirmed, unless the server
   * loses leadership first. Ignored unless the server is the leader.
   */
  | { readonly type: 'read'; readonly ids: readonly number[] }
  /** Starts an election now, as if the election timeout had fired. Ignored by a leader. */
  | { readonly type: 'campaign' }
  /** Makes a leader send heartbeats now and restart the heartbeat interval. Ignored by other servers. */
  | { readonly type: 'heartbeat' }
  | { readonly type: 'transferLeadership'; readonly target: NodeId }
  /** Adds or removes a server. Ignored unless `RaftCore.whyNoChange` returns null. */
  | { readonly type: 'changeServers'; readonly change: ServerChange }
  /** Replaces the timing settings. The election deadline is redrawn if the timeout range has changed. */
  | { readonly type: 'retune'; readonly timing: Timing }
  /** Overrides the election deadline until the next timer reset, which draws a random one. Ignored by a leader. */
  | {
      readonly type: 'setElectionDeadline';
      readonly deadlineMs: number;
      readonly restart?: boolean | undefined;
    };

/** A change of persistent state to write to disk. Null fields are unchanged. */
export interface Persist {
  /** Sequence number of this write, from 1. The `persisted` input reports it once the write is durable. */
  readonly sequence: number;
  readonly hardState: HardState | null;
  /** The log change: `entries` replace everything from `fromIndex` on. Null if the log is unchanged. */
  readonly log: { readonly fromIndex: LogIndex; readonly entries: readonly Entry[] } | null;
  /** A snapshot installed from the leader, if any. It replaces the whole log, and `log` holds the entries after it. */
  readonly snapshot?: Snapshot;
}

export interface HardState {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  /**
   * The longest lease that the server may have promised a leader and must honour after a restart, ms. Omitted if none.
   */
  readonly leaseMs?: number;
}

/** The effects that the caller must perform after one step of the Raft core, in the order of the fields. */
export interface Output {
  /**
   * Messages to send immediately. They depend on no pending write, so followers can write in parallel with the leader
   * (thesis §10.2.1).
   */
  readonly sendNow: readonly Message[];
  /** State to make durable, or null (Figure 2: "updated on stable storage before responding to RPCs"). */
  readonly persist: Persist | null;
  /** Messages to send once this output's `persist` and all earlier ones are durable. */
  readonly sendOncePersisted: readonly Message[];
  /** A snapshot from the leader that must replace the state machine before any entry is applied. */
  readonly install?: Snapshot;
  /** Reads confirmed in this step, if any. They may be served from the state machine once `readIndex` is applied. */
  readonly reads?: ConfirmedReads;
  /** The entries after `applyFrom`, up to and including `applyTo`, must be applied. Equal values mean none. */
  readonly applyFrom: LogIndex;
  readonly applyTo: LogIndex;
  readonly facts: readonly Fact[];
}

/** Reads that are linearizable if served once the entry at `readIndex` is applied (thesis §6.4). */
export interface ConfirmedReads {
  readonly ids: readonly number[];
  readonly readIndex: LogIndex;
}

/** The contents of a server's write-ahead log: hard state and entries. */
export interface LoggedState extends HardState {
  /** Position of the last compacted entry; index 0 if the log was never compacted. */
  readonly base: LogPosition;
  readonly entries: readonly Entry[];
}

/** The state that a server recovers from disk on restart (Figure 2, persistent state). */
export interface RestoredState extends HardState {
  readonly entries: readonly Entry[];
  /** Set if the server has a snapshot: the last compacted entry, and a snapshot that covers at least that entry. */
  readonly compacted?: { readonly base: LogPosition; readonly snapshot: Snapshot };
  /** An index known to be committed. Defaults to the snapshot's index or 0, which is always safe. */
  readonly commitIndex?: LogIndex;
}

export interface RaftConfig {
  readonly id: NodeId;
  /**
   * The cluster's initial voters, used until the log or a snapshot has a configuration. Empty for a server that joins a
   * running cluster, which waits for a leader to send it the log.
   */
  readonly servers: readonly NodeId[];
  readonly timing: Timing;
  /** Returns uniform random numbers in [0, 1). Each server has its own generator. */
  readonly random: () => number;
  /** Maximum size of the entries in one AppendEntries, bytes, including `ENTRY_OVERHEAD_BYTES` per entry. */
  readonly maxAppendBytes: number;
}
