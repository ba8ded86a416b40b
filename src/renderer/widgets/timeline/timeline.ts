import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { plainLine } from '../../../shared/basics/plainLine';
import type { Election, LoggedMember } from '../../../shared/diagnosis/findings';
import type { TrialTrace } from '../../../shared/results/trace';
import type { Span } from '../../state/cluster/laneState';

/** Timeline of an election reconstructed from the members' logs. Unlike a trial's timeline, it has no messages. */
export interface LoggedTrace extends Omit<TrialTrace, 'runId' | 'record'> {
  readonly election: Election;
  readonly members: readonly LoggedMember[];
}

/** Timeline of an election that the window has watched. Its times are cluster ms. */
export interface WatchedTrace extends Omit<TrialTrace, 'runId' | 'record' | 'startsWith'> {
  readonly spans: readonly Span[];
  readonly voters: readonly NodeId[];
  readonly leaderless: { readonly fromMs: number; readonly toMs: number; readonly isLowerBound: boolean };
  /** The end of the downtime, or null if it is unknown. */
  readonly recoveredMs: number | null;
}

export type Timeline = TrialTrace | LoggedTrace | WatchedTrace;

export function loggedTraceOf(election: Election, members: readonly LoggedMember[]): LoggedTrace | null {
  const { timeline } = election;
  if (timeline === null) return null;
  const winner = members.findIndex(({ name, hasLog }) => name === election.leader && !hasLog) + 1;
  // Synthesise the role change of a winner whose log is missing; only its peers' logs name it as leader.
  const fact = {
    type: 'roleChanged',
    role: 'leader',
    term: election.term ?? 0,
    reason: 'electionWon',
  } as const;
  const facts =
    winner === 0
      ? timeline.facts
      : [...timeline.facts, { atMs: 0, node: winner, fact }].sort((a, b) => a.atMs - b.atMs);
  return { ...timeline, facts, election, members, nodes: members.length, messages: [], traceEvery: 1 };
}

/** Returns the origin of the time axis: a trial's crash, the loss of a watched leader, or a logged election's end. */
export function zeroMsOf(trace: Timeline): number {
  if ('leaderless' in trace) return trace.leaderless.fromMs;
  return 'record' in trace ? trace.record.scheduledCrashMs : 0;
}

export function namesOf(trace: Timeline): (node: NodeId) => string {
  return 'members' in trace
    ? (node) => plainLine(trace.members[node - 1]?.name ?? nodeLetter(node))
    : nodeLetter;
}
