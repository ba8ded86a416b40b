import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { plainLine } from '../../../shared/basics/plainLine';
import type { Election, LoggedMember } from '../../../shared/diagnosis/findings';
import type { TrialTrace } from '../../../shared/results/trace';

/** Timeline of an election reconstructed from the members' logs. Unlike a trial's timeline, it has no messages. */
export interface LoggedTrace extends Omit<TrialTrace, 'runId' | 'record'> {
  readonly election: Election;
  readonly members: readonly LoggedMember[];
}

export type Timeline = TrialTrace | LoggedTrace;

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

/** Returns the origin of the time axis: the crash of a trial, or the end of a logged election. */
export function zeroMsOf(trace: Timeline): number {
  return 'record' in trace ? trace.record.scheduledCrashMs : 0;
}

export function namesOf(trace: Timeline): (node: NodeId) => string {
  return 'record' in trace
    ? nodeLetter
    : (node) => plainLine(trace.members[node - 1]?.name ?? nodeLetter(node));
}
