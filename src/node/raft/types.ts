import type { Fact } from '../../shared/cluster/facts';
import type { LogIndex, NodeId, Term } from '../../shared/basics/ids';
import type { Timing } from '../../shared/cluster/settings';

/** The servers of a cluster (thesis §4). Learners get entries and have no vote: they are catching up. */
export interface Configuration {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

/** One log entry. `command: null` is the no-op with which a leader opens its term (§8), or a configuration. */
export interface Entry {
  readonly term: Term;
  readonly command: Uint8Array | null;
  /** Who is in the cluster from this entry on, committed or not (thesis §4.1). */
  readonly configuration?: Configuration;
}

/** A place in a log: an entry's index and term. */
export interface LogPosition {
  readonly index: LogIndex;
  readonly term: Term;
}

/** What applying all entries up to and including this one has made of the state machine (§7), in its own bytes. */
export interface Snapshot extends LogPosition {
  readonly data: Uint8Array;
  /** As of its last entry. Absent: the one with which the server first started. */
  readonly configuration?: Configuration;
}

/** A change of one server (thesis §4.1). One that is added is a learner until its log has caught up. */
export interface ServerChange {
  readonly type: 'add' | 'remove';
  readonly server: NodeId;
}

/**
 * Why a leader does not change the servers now. `changing`: an earlier change is not committed yet. `newLeader`: no entry
 * of its own term is. `known`: the server is there already. `unknown`: it is not. `lastVoter`: nobody would be left to vote.
 * `noMajority`: no majority of the remaining voters has answered the leader recently.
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
  /** The leader itself requested this election (thesis §3.10), so voters grant it although their leader lives. */
  readonly leadershipTransfer: boolean;
}

/** `term` is the voter's own, but in a granted pre-vote the request's. */
export interface RequestVoteReply {
  readonly type: 'RequestVoteReply';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly voteGranted: boolean;
  readonly preVote: boolean;
}

/** AppendEntries RPC (Figure 2); a heartbeat is one without entries. */
export interface AppendEntries {
  readonly type: 'AppendEntries';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  readonly entries: readonly Entry[];
  readonly leaderCommit: LogIndex;
  /** Counts this leader's AppendEntries to all followers, from 1. The reply carries it back. */
  readonly round: number;
  /** For how long an answer promises to elect no other leader, ms. Absent: the leader takes no leases. */
  readonly leaseMs?: number;
}

export interface AppendEntriesReply {
  readonly type: 'AppendEntriesReply';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly success: boolean;
  /**
   * On success: the last index known to match the leader's log. On refusal: the last entry that is missing. That is the
   * `prevLogIndex` refused, or a lower one, where the follower already keeps entries that came early.
   */
  readonly index: LogIndex;
  /** On refusal: the follower's last entry that could match (§5.3), so that a whole term is skipped at a time. */
  readonly hintIndex: LogIndex;
  readonly hintTerm: Term;
  /** Of the AppendEntries that is answered; 0 when that is of an older term. */
  readonly round: number;
}

/** InstallSnapshot RPC (Figure 13): a part of the leader's snapshot, for a follower that needs entries which are gone. */
export interface InstallSnapshot {
  readonly type: 'InstallSnapshot';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly lastIncludedIndex: LogIndex;
  readonly lastIncludedTerm: Term;
  /** As of the last included entry. */
  readonly configuration: Configuration;
  /** Of the whole snapshot, bytes. */
  readonly size: number;
  /** Where `data` belongs in it. */
  readonly offset: number;
  readonly data: Uint8Array;
  /** Counted together with AppendEntries. */
  readonly round: number;
  /** As in AppendEntries. */
  readonly leaseMs?: number;
}

/** Answers each part but the one that completes the snapshot: that has an AppendEntriesReply, as the logs match then. */
export interface InstallSnapshotReply {
  readonly type: 'InstallSnapshotReply';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly lastIncludedIndex: LogIndex;
  /** Bytes from the snapshot's start that are there without a gap. */
  readonly received: number;
  /** Of the InstallSnapshot that is answered; 0 when that is of an older term. */
  readonly round: number;
}

/** Leadership transfer (thesis §3.10): the recipient starts an election at once. */
export interface TimeoutNow {
  readonly type: 'TimeoutNow';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
}

/** A follower passes a request for a leadership transfer on to its leader. */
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

/** What can happen to a server. The driver hands it to `RaftCore.step` with the current time. */
export type Input =
  | { readonly type: 'message'; readonly message: Message }
  /** `RaftCore.deadlineMs` has come. Harmless before that. */
  | { readonly type: 'tick' }
  /** Everything up to the output with this `persist.sequence` is durable. */
  | { readonly type: 'persisted'; readonly sequence: number }
  /** A client's command. Ignored unless `RaftCore.canPropose`. */
  | { readonly type: 'propose'; readonly command: Uint8Array }
  /** Several commands, which are written and sent together. */
  | {
      readonly type: 'proposeAll';
      readonly commands: readonly Uint8Array[];
      /** More are about to come. Followers learn of commits with them, or with the next heartbeat. */
      readonly moreFollow?: boolean;
    }
  /**
   * This snapshot of what was applied is durable. Entries that it covers are given up, but for the last `keep`: a follower
   * that is a little behind can still be sent them. A leader also keeps what a follower needs after a snapshot.
   */
  | { readonly type: 'compact'; readonly snapshot: Snapshot; readonly keep: number }
  /**
   * Clients want to read what is committed now. The ids are the caller's, and come back in `Output.reads` unless the server
   * stops leading before. Ignored by others than the leader.
   */
  | { readonly type: 'read'; readonly ids: readonly number[] }
  /** Start an election now, as if the election timeout had fired. Ignored by a leader. */
  | { readonly type: 'campaign' }
  /** Send heartbeats now and restart their interval. Only a leader does. */
  | { readonly type: 'heartbeat' }
  | { readonly type: 'transferLeadership'; readonly target: NodeId }
  /** Ignored unless `RaftCore.whyNoChange` is null. */
  | { readonly type: 'changeServers'; readonly change: ServerChange }
  /** New timing. The current election deadline is redrawn. */
  | { readonly type: 'retune'; readonly timing: Timing }
  /** Moves the current election deadline. The next reset draws as usual. */
  | {
      readonly type: 'setElectionDeadline';
      readonly deadlineMs: number;
      readonly restart?: boolean | undefined;
    };

/** A change to make durable. Parts that are null have not changed. */
export interface Persist {
  /** Counts up from 1. The `persisted` input reports it back. */
  readonly sequence: number;
  readonly hardState: HardState | null;
  /** `entries` replace the log from `fromIndex` on. */
  readonly log: { readonly fromIndex: LogIndex; readonly entries: readonly Entry[] } | null;
  /** Rarely there: it takes the place of the whole log, and `log` has what follows on it. */
  readonly snapshot?: Snapshot;
}

export interface HardState {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  /** The longest lease that the server may still owe to a leader, ms. Absent: none. */
  readonly leaseMs?: number;
}

/** What to do after one input, in this order. */
export interface Output {
  /**
   * Send these at once. They depend on nothing that must be durable first, so others write while this server does (thesis
   * §10.2.1).
   */
  readonly sendNow: readonly Message[];
  /** Make this durable (Figure 2: "updated on stable storage before responding to RPCs"). */
  readonly persist: Persist | null;
  /** Send these when this output's persist, and every earlier one, is durable. */
  readonly sendOncePersisted: readonly Message[];
  /** Rarely there: put this in place of the state machine before anything is applied. */
  readonly install?: Snapshot;
  /** There when reads are confirmed: they may be answered from the state machine once `readIndex` is applied. */
  readonly reads?: ConfirmedReads;
  /** Apply the entries after `applyFrom` up to `applyTo`. Both are equal when there are none. */
  readonly applyFrom: LogIndex;
  readonly applyTo: LogIndex;
  readonly facts: readonly Fact[];
}

/** Reads that see all that was committed when they were asked for. */
export interface ConfirmedReads {
  readonly ids: readonly number[];
  readonly readIndex: LogIndex;
}

/** All that a server's log file has to say. */
export interface LoggedState extends HardState {
  /** The last entry that is gone; index 0 when none is. */
  readonly base: LogPosition;
  /** Those after `base`. */
  readonly entries: readonly Entry[];
}

/** What a server has on disk after a crash (Figure 2, persistent state). */
export interface RestoredState extends HardState {
  readonly entries: readonly Entry[];
  /** Where older entries are gone: the last of them, and a snapshot of at least all that they did. */
  readonly compacted?: { readonly base: LogPosition; readonly snapshot: Snapshot };
  /** Known to be committed; 0 when absent, which is always safe. */
  readonly commitIndex?: LogIndex;
}

export interface RaftConfig {
  readonly id: NodeId;
  /**
   * Who votes in the cluster as long as neither log nor snapshot say otherwise: its first servers. None for a server that
   * joins a running cluster: it waits until a leader sends it the log.
   */
  readonly servers: readonly NodeId[];
  readonly timing: Timing;
  /** Uniform on [0, 1). Each server has a generator of its own. */
  readonly random: () => number;
  /** Most bytes of entries in one AppendEntries. Each counts its command and `ENTRY_OVERHEAD_BYTES`. */
  readonly maxAppendBytes: number;
}
