import type { Cause, LoggedStall } from '../../../shared/diagnosis/findings';
import type { LogEvent, Member } from './member';

export type Evidence = readonly (LogEvent | undefined)[];

export interface Verdict {
  readonly cause: Cause;
  readonly member: Member | null;
  readonly explanation: string;
  readonly evidence: Evidence;
  readonly stall?: LoggedStall;
  /** Time when the cluster lost its leader, if a log line shows it. */
  readonly lostAtMs?: number;
  readonly candidates?: readonly Cause[];
  readonly wouldDecide?: string;
  /** True if the evidence is contradictory, so that nothing else may be derived from it either. */
  readonly isWithheld?: true;
}

/** The events that a member logged after it last knew a leader. */
export interface Trouble {
  readonly member: Member;
  /** The event that ended the member's own leadership, if it was the leader. */
  readonly exit?: LogEvent;
  readonly timeouts: readonly LogEvent[];
  /** An event other than a step-down or timeout that indicates an election, if any. */
  readonly other?: LogEvent;
  /** The member's events since it last knew a leader, excluding those of earlier incidents. */
  readonly events: readonly LogEvent[];
}

/** The explanation of a leader loss, based on the log lines before the next leader won. */
export interface Loss {
  /** Short description of the loss. Never starts with a member name, so it can be capitalized. */
  readonly summary: string;
  /** Noun phrase that completes "3 elections followed …", or null if the logs show only that a leader was lost. */
  readonly what: string | null;
  readonly candidates: readonly Cause[];
  readonly wouldDecide: string;
  /** The member whose own log gives the reason for the loss. Other members' errors cannot override that reason. */
  readonly reportedBy?: Member;
  /** Duration of a stall or loss of contact that a longer election timeout might have outlasted. */
  readonly pauseMs?: number;
  /** Length of the time without a majority or leader, if the summary begins with one. */
  readonly outageMs?: number;
  readonly evidence?: Evidence;
}

export function unknown(
  candidates: readonly Cause[],
  explanation: string,
  wouldDecide: string,
  evidence: Evidence,
): Verdict {
  return { cause: 'unknown', member: null, explanation, evidence, candidates, wouldDecide };
}

export const ENDED: readonly Cause[] = ['crash', 'shutdown'];
export const PLANNED: readonly Cause[] = ['shutdown', 'transfer'];
export const ANY_FAULT: readonly Cause[] = [...ENDED, 'leader-stall', 'follower-stall', 'partition'];
export const ANY_CAUSE: readonly Cause[] = [...ANY_FAULT, 'transfer', 'startup'];

export const FOLLOWERS_ONLY = ' The leader kept running, so only its followers can have stopped.';

export function logOf({ name }: Member): string {
  return `The log of ${name} from a minute before the election until after it`;
}

export function wholeLogOf({ name }: Member): string {
  return `The unfiltered log of ${name}, or its service manager's, would show a signal.`;
}

export function hostMetricsOf({ name }: Member): string {
  return `CPU, memory and disk latency of ${name}'s host at that time would show a stall, and packet loss a partition.`;
}
