import type { NodeId } from '../../shared/basics/ids';
import type { TermRecord } from '../../shared/results/trialRecord';
import { insertSorted } from '../basics/insertSorted';
import { classifyFailedTerm, type Electorate } from './classifyTerm';
import { canCommunicate } from './faultHistory';
import type { TrialContext } from './trialContext';
import type { TermEntry } from './termLedger';
import type { Disturbance, TrialObserver } from './trialObserver';

type Vote = TermRecord['votes'][number];

/**
 * Builds a record for each term above the old leader's that ended after the disturbance and began before the trial
 * ended. Terms whose outcome is still undecided are omitted.
 */
export function termRecords(
  context: TrialContext,
  observer: TrialObserver,
  disturbance: Disturbance,
  untilMs: number,
): TermRecord[] {
  const electorateAt = (atMs: number): Electorate => {
    const state = context.faults?.at(atMs);
    if (state === undefined)
      return { servers: context.setup.experiment.cluster.nodes, live: disturbance.live, untilMs };
    const { voters } = state;
    return {
      servers: voters.length,
      live: voters,
      connected: (a, b) => canCommunicate(state, a, b),
      untilMs,
    };
  };
  const records: TermRecord[] = [];
  for (const entry of observer.ledger.terms) {
    if (entry.term <= disturbance.oldTerm) continue;
    // Skip terms that ended before the disturbance, such as an isolated server's, and terms with no known candidacy.
    if (entry.candidacies.every(({ endedMs }) => endedMs <= disturbance.happenedMs)) continue;
    const startedMs = startOf(entry);
    if (startedMs > untilMs) continue;
    const won = entry.leader !== null && entry.ledFromMs <= untilMs;
    const outcome = won ? 'won' : classifyFailedTerm(entry, observer.ledger, electorateAt(startedMs));
    if (outcome === null) continue;
    const endedMs = won ? entry.ledFromMs : Math.max(...entry.candidacies.map((c) => c.endedMs));
    records.push({
      runId: context.runId,
      trial: context.trial,
      term: entry.term,
      candidates: candidatesOf(entry),
      votes: votesOf(entry),
      leader: won ? entry.leader : null,
      outcome,
      startedMs: startedMs - context.originMs,
      endedMs: endedMs > untilMs ? null : endedMs - context.originMs,
    });
  }
  return records;
}

/** Returns a term's start time: its earliest known candidacy or vote response. */
function startOf(entry: TermEntry): number {
  return entry.candidacies.reduce(
    (first, { startedMs, answers }) => Math.min(first, startedMs, answers[0]?.atMs ?? Infinity),
    Infinity,
  );
}

function candidatesOf({ candidacies }: TermEntry): TermRecord['candidates'] {
  const candidates: NodeId[] = [];
  for (const { candidate } of candidacies) insertSorted(candidates, candidate, (id) => id);
  return candidates;
}

/** Returns all votes granted in a term, including candidates' votes for themselves, sorted by voter. */
function votesOf({ candidacies }: TermEntry): TermRecord['votes'] {
  const votes: Vote[] = [];
  for (const { candidate, answers } of candidacies) {
    insertSorted(votes, { voter: candidate, candidate }, voterOf);
    for (const { voter, reason } of answers) {
      if (reason === 'granted') insertSorted(votes, { voter, candidate }, voterOf);
    }
  }
  return votes;
}

function voterOf({ voter }: Vote): NodeId {
  return voter;
}
