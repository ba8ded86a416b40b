import { serverIds, type NodeId } from '../../../shared/basics/ids';
import type { TrialTrace } from '../../../shared/results/trace';
import { after, type LaneEvent, type LaneState, type Span } from '../../state/cluster/laneState';
import type { LoggedTrace, Timeline } from './timeline';

export interface Mark {
  readonly node: NodeId;
  readonly atMs: number;
  readonly kind: 'timeout' | 'disturbance';
  readonly words: string;
}

/** Returns the state spans of all nodes, grouped by node. Each node's spans cover the whole trace without gaps. */
export function spansOf(trace: Timeline): readonly Span[] {
  return 'spans' in trace ? trace.spans : serverIds(trace.nodes).flatMap((node) => laneOf(trace, node));
}

function laneOf(trace: TrialTrace | LoggedTrace, node: NodeId): Span[] {
  const events: LaneEvent[] = [
    ...trace.facts.filter((stamped) => stamped.node === node),
    ...trace.disturbances
      .filter((disturbance) => disturbance.node === node)
      .map((disturbance) => ({ atMs: disturbance.atMs, disturbance })),
  ].toSorted((a, b) => a.atMs - b.atMs);
  const spans: Span[] = [];
  let state = firstState(trace, node);
  let fromMs = trace.fromMs;
  const close = (toMs: number): void => {
    if (toMs <= fromMs) return;
    const { process, role, term, cutOff } = state;
    spans.push({
      node,
      fromMs,
      toMs,
      state: process === 'up' ? role : process,
      // Timelines built from logs use 0 for an unknown term.
      term: term === 0 && 'election' in trace ? null : term,
      cutOff,
    });
    fromMs = toMs;
  };
  for (const event of events) {
    const next = after(state, event);
    if (next === state) continue;
    close(Math.min(event.atMs, trace.toMs));
    state = next;
  }
  if ('election' in trace && isOutdated(state, node, trace)) {
    const lostMs = state.role === 'leader' ? -(trace.election.leaderless?.ms ?? 0) : 0;
    close(Math.min(trace.toMs, Math.max(lostMs, events.at(-1)?.atMs ?? -Infinity)));
    state = UNKNOWN;
  }
  close(trace.toMs);
  return spans;
}

const UNKNOWN: LaneState = { process: 'up', role: 'unknown', term: null, cutOff: false };

/** Whether a member's last logged state is from before the election, so that it may not have lasted. */
function isOutdated(
  { process, role, term }: LaneState,
  node: NodeId,
  { election, members }: LoggedTrace,
): boolean {
  if (process !== 'up' || role === 'unknown') return false;
  if (election.term !== null) return term === null || term < election.term;
  return role === 'leader' && members[node - 1]?.name !== election.leader;
}

function firstState(trace: TrialTrace | LoggedTrace, node: NodeId): LaneState {
  const { startsWith } = trace;
  const term = startsWith?.term ?? ('record' in trace ? trace.record.oldTerm : null);
  const isKnown = 'record' in trace || (startsWith !== null && trace.members[node - 1]?.hasLog === true);
  const isStarting =
    'election' in trace && trace.disturbances.find((one) => one.node === node)?.effect === 'up';
  return isKnown && !isStarting
    ? { process: 'up', role: startsWith?.leader === node ? 'leader' : 'follower', term, cutOff: false }
    : UNKNOWN;
}

/** Returns the marks for election timeouts and disturbances, in time order. */
export function marksOf(trace: Timeline, letter: (node: NodeId) => string): readonly Mark[] {
  const marks = trace.facts.flatMap(({ node, atMs, fact }): Mark[] => {
    if (fact.type !== 'timerFired' || fact.timer !== 'election') return [];
    const late = fact.lateMs >= 0.005 ? `, ${fact.lateMs.toFixed(2)} ms late` : '';
    return [{ node, atMs, kind: 'timeout', words: `${letter(node)}’s election timeout expires${late}` }];
  });
  const done = trace.disturbances.flatMap(({ node, atMs, text }): Mark[] =>
    node === null ? [] : [{ node, atMs, kind: 'disturbance', words: text }],
  );
  return [...marks, ...done].sort((a, b) => a.atMs - b.atMs);
}

/** A phase of a trial (detection, election or recovery), or a leaderless period. */
export interface Phase {
  readonly name: 'detection' | 'election' | 'recovery' | 'no leader';
  readonly fromMs: number;
  readonly toMs: number;
  readonly isLowerBound?: boolean;
}

/** Returns the phases that a trial completed after the crash, or the known phases of any other election. */
export function phasesOf(trace: Timeline): readonly Phase[] {
  if ('leaderless' in trace) {
    const { leaderless, recoveredMs } = trace;
    const first: Phase = { name: 'no leader', ...leaderless };
    return recoveredMs === null
      ? [first]
      : [first, { name: 'recovery', fromMs: leaderless.toMs, toMs: recoveredMs }];
  }
  if ('election' in trace) {
    const { leaderless } = trace.election;
    if (leaderless === null) return [];
    return [{ name: 'no leader', fromMs: -leaderless.ms, toMs: 0, isLowerBound: leaderless.isLowerBound }];
  }
  const { scheduledCrashMs, detectedMs, electedMs, recoveredMs } = trace.record;
  const phases: Phase[] = [];
  if (detectedMs === null) return phases;
  phases.push({ name: 'detection', fromMs: scheduledCrashMs, toMs: detectedMs });
  if (electedMs === null) return phases;
  phases.push({ name: 'election', fromMs: detectedMs, toMs: electedMs });
  if (recoveredMs !== null) phases.push({ name: 'recovery', fromMs: electedMs, toMs: recoveredMs });
  return phases;
}
