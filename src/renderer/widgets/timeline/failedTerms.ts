import { majorityOf, nodeLetter, serverIds, type NodeId } from '../../../shared/basics/ids';
import type { StampedFact } from '../../../shared/cluster/facts';
import type { Election } from '../../../shared/diagnosis/findings';
import type { TrialTrace } from '../../../shared/results/trace';
import { inSeries } from '../../basics/format';
import { missingVotes, type Candidacy } from './missingVotes';
import type { LoggedTrace, Timeline, WatchedTrace } from './timeline';

/** A term with a candidate but no leader. It lasts from its first candidacy to the next term's first candidacy. */
export interface FailedTerm {
  readonly term: number;
  readonly fromMs: number;
  readonly toMs: number;
  readonly words: string;
}

/** Returns a timeline's failed terms in ascending order. For logs, only those that the diagnosis lists as failed. */
export function failedTermsOf(trace: Timeline): readonly FailedTerm[] {
  const candidacies = candidaciesOf(trace.facts);
  const led = new Set(
    trace.facts.flatMap(({ fact }) =>
      fact.type === 'roleChanged' && fact.role === 'leader' ? [fact.term] : [],
    ),
  );
  const terms = [...candidacies.keys()].sort((a, b) => a - b);
  return terms.flatMap((term, i) => {
    const stood = candidacies.get(term) ?? [];
    const [first] = stood;
    if (first === undefined || led.has(term)) return [];
    const next = candidacies.get(terms[i + 1] ?? -1)?.[0];
    const words = 'election' in trace ? loggedFailure(trace, term) : whyFailed(trace, stood);
    return words === null ? [] : [{ term, fromMs: first.atMs, toMs: next?.atMs ?? trace.toMs, words }];
  });
}

/**
 * Explains a failed term using the log diagnosis, or returns null if the diagnosis does not list it as failed. Logs
 * omit too many votes for `whyFailed`, and the term may have been won outside the timeline.
 */
function loggedFailure({ election }: LoggedTrace, term: number): string | null {
  const failed = election.failedTerms.find((one) => one.term === term);
  return failed === undefined ? null : failedTermInWords(failed);
}

export function failedTermInWords({ candidates, isSplitVote }: Election['failedTerms'][number]): string {
  if (isSplitVote) return `split vote between ${inSeries(candidates)}.`;
  return `${candidates.length === 0 ? 'no winner' : `${inSeries(candidates)} did not win`}.`;
}

/** Groups the candidacies by term, in time order within each term. */
function candidaciesOf(facts: readonly StampedFact[]): ReadonlyMap<number, readonly Candidacy[]> {
  const granted = facts.flatMap(({ node, fact }) =>
    fact.type === 'voteCounted' && fact.granted && !fact.preVote ? [{ candidate: node, ...fact }] : [],
  );
  const byTerm = new Map<number, Candidacy[]>();
  for (const { atMs, node, fact } of facts) {
    if (fact.type !== 'roleChanged' || fact.role !== 'candidate') continue;
    const { term, reason } = fact;
    const votes = granted.filter((vote) => vote.candidate === node && vote.term === term);
    const voters = [...new Set([node, ...votes.map(({ voter }) => voter)])];
    byTerm.set(term, [...(byTerm.get(term) ?? []), { node, term, atMs, reason, voters }]);
  }
  return byTerm;
}

function whyFailed(trace: TrialTrace | WatchedTrace, stood: readonly Candidacy[]): string {
  const best = stood.reduce((most, one) => (one.voters.length > most.voters.length ? one : most));
  const voters =
    'voters' in trace
      ? trace.voters
      : serverIds(trace.nodes).filter((id) => !wasRemoved(trace, id, best.atMs));
  const needed = majorityOf(voters.length);
  const missing = voters.filter((id) => !best.voters.includes(id));
  const why = missingVotes(trace, best, missing);
  const votes = best.voters.length;
  return stood.length === 1
    ? `${whoStood(stood)} and got ${votes} of the ${needed} votes it needed: ${why}.`
    : `${whoStood(stood)}; no candidate got ${needed} votes. ${nodeLetter(best.node)} had ${votes}: ${why}.`;
}

/** Whether the node was removed from the cluster as of `byMs`. Relies on fault texts starting with the action name. */
function wasRemoved({ disturbances }: TrialTrace, id: NodeId, byMs: number): boolean {
  const changes = disturbances.filter(
    ({ node, atMs, text }) => node === id && atMs <= byMs && /^(add|remove) /.test(text),
  );
  return changes.at(-1)?.effect === 'down';
}

/** Describes who campaigned in a term, e.g. "B, C and D timed out within 5 ms". */
function whoStood(stood: readonly Candidacy[]): string {
  const [first, last] = [stood[0], stood.at(-1)];
  if (first === undefined || last === undefined) return '';
  const did = stood.every(({ reason }) => reason === 'electionTimeout') ? 'timed out' : 'started an election';
  if (stood.length === 1) return `Only ${nodeLetter(first.node)} ${did}`;
  const withinMs = Math.max(1, Math.ceil(last.atMs - first.atMs));
  return `${inSeries(stood.map(({ node }) => nodeLetter(node)))} ${did} within ${withinMs} ms`;
}
