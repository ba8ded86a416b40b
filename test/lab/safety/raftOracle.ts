import type { EntryMarks, RaftEvent } from '../../../src/shared/safety/raftEvent';
import type { SafetyProperty } from '../../../src/shared/safety/violation';
import { byNode } from './raftEvents';

/** Null: in a snapshot. */
type Log = readonly ({ readonly term: number; readonly digest: number } | null)[];

interface Step {
  readonly event: RaftEvent;
  readonly before: Log;
  readonly log: Log;
  /** The term that the node led before the event. */
  readonly led: number | null;
}

const entriesOf = ({ terms, digests }: EntryMarks): Log =>
  terms.map((term, i) => ({ term, digest: digests[i]! }));
const covered = (length: number): Log => Array.from({ length }, () => null);

function stepsOf(events: readonly RaftEvent[]): Step[] {
  let log: Log = [];
  let leads: number | null = null;
  return events.map((event) => {
    const [before, led] = [log, leads];
    if (event.type === 'started' && event.log)
      log = [...covered(event.log.afterIndex), ...entriesOf(event.log)];
    if (event.type === 'wrote') log = [...log.slice(0, event.fromIndex - 1), ...entriesOf(event)];
    if (event.type === 'installedSnapshot') log = [...covered(event.index), ...log.slice(event.index)];
    if (event.type === 'becameLeader') leads = event.term;
    if (['started', 'crashed', 'steppedDown'].includes(event.type)) leads = null;
    return { event, before, log, led };
  });
}

const differ = (a: Log[number] | undefined, b: Log[number] | undefined): boolean =>
  a != null && b != null && (a.term !== b.term || a.digest !== b.digest);
const lacks = (log: Log, wanted: Log): boolean =>
  log.length < wanted.length || wanted.some((entry, i) => differ(entry, log[i]));

type Rule = (a: Step, b: Step) => boolean;

const RULES: Partial<Record<SafetyProperty, Rule>> = {
  electionSafety: ({ event: a }, { event: b }) =>
    a.type === 'becameLeader' && b.type === 'becameLeader' && a.term === b.term && a.node !== b.node,
  leaderAppendOnly: ({ event, led, before, log }) =>
    event.type === 'wrote' && led !== null && lacks(log, before),
  leaderCompleteness: ({ event: a, log }, { event: b, log: committed }) =>
    a.type === 'becameLeader' &&
    b.type === 'applied' &&
    b.term! < a.term &&
    lacks(log, committed.slice(0, b.index)),
  logMatching: (a, b) =>
    a.event.node !== b.event.node &&
    a.log.some(
      (entry, i) =>
        entry !== null &&
        entry.term === b.log[i]?.term &&
        a.log.slice(0, i + 1).some((own, j) => differ(own, b.log[j])),
    ),
  oneVote: ({ event: a }, { event: b }) =>
    a.type === 'voted' &&
    b.type === 'voted' &&
    a.node === b.node &&
    a.term === b.term &&
    a.candidate !== b.candidate,
  stateMachineSafety: ({ event: a, log }, { event: b, log: other }) =>
    a.type === 'applied' &&
    b.type === 'applied' &&
    log.slice(0, Math.min(a.index, b.index)).some((entry, i) => differ(entry, other[i])),
};

/**
 * The violated properties, in alphabetical order, by comparing every state of every node with every other. It needs a
 * `term` on each `applied`, a `steppedDown` for each deposed leader, and a write after each snapshot.
 */
export function violatedByOracle(events: readonly RaftEvent[]): string[] {
  const steps = byNode(events).flatMap(stepsOf);
  return Object.entries(RULES)
    .filter(([, rule]) => steps.some((a) => steps.some((b) => rule(a, b))))
    .map(([property]) => property);
}
