import type { StampedFact } from '../cluster/facts';
import type { TracedDisturbance } from '../results/trace';
import type { SystemId } from '../systems';

/** What the logs of a cluster say about its elections. Times are ms since 1970. All text comes from users' files. */

export const CAUSES = [
  'startup',
  'crash',
  'shutdown',
  'transfer',
  'leader-stall',
  'follower-stall',
  'partition',
  'unknown',
] as const;
export type Cause = (typeof CAUSES)[number];

export type LoggedSystem = Extract<
  SystemId,
  'etcd' | 'k3s' | 'consul' | 'vault' | 'nomad' | 'hashicorp-raft' | 'nats' | 'ovsdb'
>;

export interface QuotedLine {
  readonly file: string;
  /** From 1. */
  readonly line: number;
  readonly member: string;
  readonly atMs: number | null;
  /** Without its wrappers, and shortened if it is long. */
  readonly text: string;
}

export interface LoggedStall {
  readonly member: string;
  /** When it ended. */
  readonly atMs: number | null;
  readonly ms: number;
  /** `disk`: a sync. `process`: the member logged the delay but not its reason. `inferred`: from its peers' logs; it lasted at most so long. */
  readonly kind: 'disk' | 'process' | 'inferred';
  /** Null where the logs do not say who led. */
  readonly wasLeader: boolean | null;
}

/** A term that had candidates and no leader. */
export interface FailedTerm {
  readonly term: number;
  readonly candidates: readonly string[];
  readonly isSplitVote: boolean;
}

/** Nodes are places in `Findings.members`, from 1. Times are relative to the election's `atMs`. */
export interface ElectionTimeline {
  readonly fromMs: number;
  readonly toMs: number;
  readonly startsWith: { readonly leader: number; readonly term: number } | null;
  readonly facts: readonly StampedFact[];
  readonly disturbances: readonly TracedDisturbance[];
}

/**
 * `elections`: the fault can cost a leader or keep a member out of the cluster. `service`: the fault needs fixing, but
 * explains no election. `none`: the message is harmless, or only a symptom of what other lines show.
 */
export type Harm = 'elections' | 'service' | 'none';

/** Warnings and errors of one pattern, or of one stated cause. */
export interface Complaint {
  /** The most frequent message, with `*` for addresses, IDs and numbers. */
  readonly pattern: string;
  /** Null where Raft Lab has no rule for the message. `remedy` is null for a symptom or a harmless message. */
  readonly cause: {
    readonly id: string;
    readonly what: string;
    readonly harms: Harm;
    readonly remedy: string | null;
  } | null;
  readonly count: number;
  /** The most frequent first. */
  readonly members: readonly { readonly name: string; readonly count: number }[];
  readonly span: { readonly fromMs: number; readonly toMs: number } | null;
  readonly example: QuotedLine;
  /**
   * Why the complaint is listed. `explains`: the stated cause of a lost leader. `lasts`: a stated cause, or a dominant
   * message without a rule, that goes on when the logs end or accompanies a lost leader. `precedes`: first logged just before a
   * leader was lost. `frequent`: none of these.
   */
  readonly role: 'explains' | 'lasts' | 'precedes' | 'frequent';
}

/** How a leader was lost, as far as the lines before the next leader show. */
export interface Account {
  /** A clause that does not begin with a name. */
  readonly summary: string;
  /** Completes "3 elections followed …". */
  readonly what: string;
  readonly nextStep: string;
  /** The `id` of the cause that a log states, if one does. */
  readonly statedCause: string | null;
  /** The stall, or the gap in contact, that a timeout would have had to outlast. Null if no timeout could help. */
  readonly pauseMs: number | null;
}

/** A term that was won. */
export interface Election {
  /** Null where the log has no terms. */
  readonly term: number | null;
  readonly leader: string;
  readonly atMs: number | null;
  readonly previousLeader: string | null;
  /** Null for `startup`, and where the logs do not show when the previous leader was lost. */
  readonly leaderless: {
    readonly ms: number;
    /** The logs do not show the moment of the loss, or have whole seconds. */
    readonly isLowerBound: boolean;
  } | null;
  /** Since the previous election. `failedTerms` lists the last 100 at most. */
  readonly failedTermCount: number;
  readonly failedTerms: readonly FailedTerm[];
  /** Null where the logs have no terms. */
  readonly splitVotes: number | null;
  readonly cause: Cause;
  /** The member that crashed, stopped, handed over, stalled or was cut off. */
  readonly member: string | null;
  /** The stall that caused it, if its length is known. */
  readonly stall: LoggedStall | null;
  /** One or two sentences. */
  readonly explanation: string;
  /** For `unknown`: the causes that fit the logs. Otherwise empty. */
  readonly candidates: readonly Cause[];
  /** For `unknown`: which log or metric would decide, in a sentence. */
  readonly wouldDecide: string | null;
  /** Null where `cause` says it all, and where the lines show only that a leader was lost. */
  readonly account: Account | null;
  readonly evidence: readonly QuotedLine[];
  /** Null without timestamps, and for all but the last `MAX_TIMELINES` elections. */
  readonly timeline: ElectionTimeline | null;
}

export const MAX_TIMELINES = 1000;

export interface LoggedMember {
  readonly name: string;
  /** False for a member that only its peers' logs mention. */
  readonly hasLog: boolean;
  /** It has left the cluster, so its log is not missing. */
  readonly isRemoved?: true;
}

/** A member that its peers still could not reach when their logs ended. */
export interface UnreachableMember {
  /** With its address, where a line has one. */
  readonly member: string;
  /** Its host answered, but nothing listened. */
  readonly isRefused: boolean;
  readonly evidence: readonly QuotedLine[];
}

/** Leader changes of a Raft group other than the cluster's own, such as a stream of NATS. */
export interface GroupElections {
  readonly group: string;
  readonly elections: number;
  /** How many of them closely followed a logged stall. */
  readonly afterStall: number;
}

export interface FileSummary {
  readonly name: string;
  /** Not counting empty lines. */
  readonly lines: number;
  /** The lines read: those in the log format of the system, whether or not a rule knows their message. */
  readonly understood: number;
}

export interface Findings {
  readonly system: LoggedSystem;
  readonly version: string | null;
  /** The number of voters, if the logs state it. */
  readonly clusterSize: number | null;
  readonly members: readonly LoggedMember[];
  readonly files: readonly FileSummary[];
  /** The first and last timestamp. */
  readonly span: { readonly fromMs: number; readonly toMs: number } | null;
  /** The latest timing settings in the logs. Those that the logs do not state are absent. */
  readonly settings: {
    readonly electionTimeoutMs?: number;
    readonly heartbeatMs?: number;
    readonly preVote?: boolean;
    /** Of Consul, Vault and Nomad. */
    readonly multiplier?: number;
    /** When they last changed within the logs. Earlier elections happened under other settings. */
    readonly changedAtMs?: number;
    /** The shortest wait for a timeout that the logs show, where they do not state the timeout. */
    readonly shortestWaitMs?: number;
    /** The limits that the logs put on the timeout, where they do not state it. */
    readonly timeoutAtLeastMs?: number;
    readonly timeoutAtMostMs?: number;
    readonly evidence: readonly QuotedLine[];
  };
  /** The etcd is the one embedded in PD, which has its own options and defaults. */
  readonly isPd?: true;
  /** The logs have no lines about roles or votes, so they cannot show an election. */
  readonly lacksRaftLines?: true;
  /** In order of terms. */
  readonly elections: readonly Election[];
  /** The last leader was lost, and the logs name no successor. */
  readonly unresolved: {
    /** What happened, as a clause. */
    readonly summary: string;
    readonly explanation: string;
    /** The causes that fit the logs. */
    readonly candidates: readonly Cause[];
    /** What to do or check next. */
    readonly wouldDecide: string;
    /** Null where the lines show only that a leader was lost. */
    readonly account: Account | null;
    readonly evidence: readonly QuotedLine[];
    /** Other members still had a leader. */
    readonly isCutOff?: boolean;
    /** Logs are missing or filtered, so they may lack an election. */
    readonly isPartial?: boolean;
  } | null;
  /** The few that matter most, in the order of their roles. */
  readonly complaints: readonly Complaint[];
  readonly unreachable: readonly UnreachableMember[];
  /** Members that kept starting elections, and then found their leader still in office. */
  readonly cutOff: readonly string[];
  /** The most frequent first. */
  readonly otherGroups: readonly GroupElections[];
  /** Those that caused an election, and all others of 500 ms or more, in order of time. */
  readonly stalls: readonly LoggedStall[];
  /** What limits the answer, such as a missing log or skewed clocks. Each is a sentence. */
  readonly notes: readonly string[];
}

/** A file among the inputs that is no log of the system. */
export interface OtherFile {
  readonly name: string;
  /** Null if it is binary or too large for a configuration, a metrics page or the output of fio. */
  readonly text: string | null;
  /** A sentence, where there is another reason for `text` being null. */
  readonly whyUnread?: string;
}
