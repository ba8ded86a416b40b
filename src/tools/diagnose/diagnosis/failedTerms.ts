import type { StampedFact } from '../../../shared/cluster/facts';
import type { Election, FailedTerm } from '../../../shared/diagnosis/findings';
import { classifyFailedTerm } from '../../../lab/trial/classifyTerm';
import { TermLedger, type Candidacy, type TermEntry } from '../../../lab/trial/termLedger';
import { KEPT_OF_CAMPAIGNS } from '../logs/dialect';
import { SLACK_MS, type Episode } from './episode';
import { factIn, is, isTimeout, namesLostLeader } from './events';
import type { LogEvent } from './member';
import { lastRunOf } from './outage';
import type { Verdict } from './verdict';

const MAX_FAILED_TERMS = 100;
/** The term in which a new cluster starts. */
const INITIAL_TERM = 1;

export function failuresIn(
  episode: Episode,
  verdict: Verdict,
): Pick<Election, 'failedTermCount' | 'failedTerms' | 'splitVotes'> {
  const failed = failedTermsIn(episode, verdict);
  const failedTermCount = countOf(failed, episode);
  const splits = failed.filter(({ isSplitVote }) => isSplitVote).length;
  return {
    failedTermCount,
    failedTerms: failed.slice(-MAX_FAILED_TERMS),
    splitVotes: failedTermCount === null && splits === 0 ? null : splits,
  };
}

/** Returns the rise of the term that the election accounts for. An outage accounts for its unlogged terms too. */
export function termsExplainedBy(election: Election, { lastLedTerm }: Episode): number {
  const { term, outage, failedTermCount, failedTerms } = election;
  const logged = (failedTermCount ?? failedTerms.length) + 1;
  return outage && term !== null && lastLedTerm !== null ? Math.max(logged, term - lastLedTerm) : logged;
}

/** Returns the number of failed terms, or null unless the logs show every term since the previous leader's. */
function countOf(failed: readonly FailedTerm[], episode: Episode): number | null {
  const { won, previous, cluster, atMs } = episode;
  if (won.term === null) return null;
  const ledTerm = previous?.term ?? lostTermIn(episode) ?? INITIAL_TERM;
  const skipped = won.term - ledTerm - 1;
  if (failed.filter(({ term }) => term > ledTerm).length >= skipped) return failed.length;
  // The log reader drops the middle of a long campaign.
  const isThinned = cluster.members.some((member) => {
    const timeouts = episode.sinceLeader(member).filter(isTimeout);
    return timeouts.length >= 2 * KEPT_OF_CAMPAIGNS && lastRunOf(timeouts, atMs).length === timeouts.length;
  });
  return isThinned && failed[0]?.term === ledTerm + 1 ? skipped : null;
}

/** Infers the old leader's term from a member that became a candidate as it lost that leader. */
function lostTermIn(episode: Episode): number | undefined {
  return episode.cluster.members.flatMap((member) => {
    const events = episode.campaign(member);
    const lostMs = events.find(namesLostLeader)?.atMs ?? Infinity;
    const move = events.find(
      (event) => is('higherTerm')(event) || factIn(event, 'roleChanged')?.role === 'candidate',
    );
    const term = move && Math.abs(move.atMs - lostMs) <= SLACK_MS && factIn(move, 'roleChanged')?.term;
    return term ? term - 1 : [];
  })[0];
}

export function factsIn(events: readonly LogEvent[]): StampedFact[] {
  return events
    .filter(is('fact'))
    .map(({ atMs, member, sign }) => ({ atMs, node: member.node, fact: sign.fact }));
}

function failedTermsIn(episode: Episode, { member: affected }: Verdict): FailedTerm[] {
  const { cluster, won, previous, oldLeader } = episode;
  const events = cluster.members.flatMap((member) => episode.before(member));
  const ledger = new TermLedger();
  for (const fact of factsIn(events)) ledger.observe(fact);
  const rivals = new Set(events.filter(is('rival')).map(({ sign }) => sign.term));
  const away = affected ?? (oldLeader === won.leader ? null : oldLeader);
  const electorate = {
    servers: episode.voters,
    live: cluster.members.filter((member) => member !== away).map(({ node }) => node),
    untilMs: Infinity,
  };
  return ledger.terms
    .filter(({ term }) => term > (previous?.term ?? 0) && term < (won.term ?? Infinity))
    .filter((_, place, all) => won.term !== null || place < all.length - 1)
    .map((entry) => ({
      term: entry.term,
      candidates: entry.candidacies.map(({ candidate }) => cluster.members[candidate - 1]?.name ?? ''),
      isSplitVote:
        rivals.has(entry.term) ||
        (areSimultaneous(entry) && classifyFailedTerm(entry, ledger, electorate) === 'split'),
    }));
}

/** Whether a term's candidacies may have overlapped. An isolated member uses the same terms, but at other times. */
function areSimultaneous({ candidacies }: TermEntry): boolean {
  const logged = candidacies.filter(({ startedMs }) => startedMs < Infinity);
  const overlap = (a: Candidacy, b: Candidacy): boolean =>
    a !== b && a.startedMs <= b.startedMs && b.startedMs <= a.endedMs;
  return logged.length < candidacies.length || logged.some((a) => logged.some((b) => overlap(a, b)));
}
