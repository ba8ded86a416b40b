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
  readonly evidence: readonly QuotedLine[];
  /** Null without timestamps, and for all but the last `MAX_TIMELINES` elections. */
  readonly timeline: ElectionTimeline | null;
}

export const MAX_TIMELINES = 1000;

export interface LoggedMember {
  readonly name: string;
  /** False for a member that only its peers' logs mention. */
  readonly hasLog: boolean;
}

export interface FileSummary {
  readonly name: string;
  /** Not counting empty lines. */
  readonly lines: number;
  /** Lines in the log format of the system, whether or not they concern elections. */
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
    readonly evidence: readonly QuotedLine[];
  };
  /** The logs have no lines about roles or votes, so they cannot show an election. */
  readonly lacksRaftLines?: true;
  /** In order of terms. */
  readonly elections: readonly Election[];
  /** The last leader was lost, and the logs name no successor. */
  readonly unresolved: {
    readonly explanation: string;
    readonly evidence: readonly QuotedLine[];
    /** Other members still had a leader. */
    readonly isCutOff?: boolean;
    /** Logs are missing or filtered, so they may lack an election. */
    readonly isPartial?: boolean;
  } | null;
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
}
