import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { plainLine } from '../../../shared/basics/plainLine';
import type { Election, LoggedMember } from '../../../shared/diagnosis/findings';
import type { TrialTrace } from '../../../shared/results/trace';

/** An election as logs show it: no messages, and nothing of a member that has no log. */
export interface LoggedTrace extends Omit<TrialTrace, 'runId' | 'record'> {
  readonly election: Election;
  readonly members: readonly LoggedMember[];
}

export type Timeline = TrialTrace | LoggedTrace;

export function loggedTraceOf(election: Election, members: readonly LoggedMember[]): LoggedTrace | null {
  const { timeline } = election;
  return timeline && { ...timeline, election, members, nodes: members.length, messages: [], traceEvery: 1 };
}

/** The origin of the axis: the crash of a trial, or the end of a logged election. */
export function zeroMsOf(trace: Timeline): number {
  return 'record' in trace ? trace.record.scheduledCrashMs : 0;
}

export function namesOf(trace: Timeline): (node: NodeId) => string {
  return 'record' in trace
    ? nodeLetter
    : (node) => plainLine(trace.members[node - 1]?.name ?? nodeLetter(node));
}
