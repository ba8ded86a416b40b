import type { FailedTermClass } from '../../shared/results/trialRecord';
import { majorityOf, type NodeId } from '../../shared/basics/ids';
import type { Candidacy, TermEntry, TermLedger } from './termLedger';

/** Who could vote in a term, and who could communicate. */
export interface Electorate {
  /** The number of voters, crashed ones included. */
  readonly servers: number;
  /** Voters that may have run, candidates included. */
  readonly live: readonly NodeId[];
  /** Do messages pass between the two, both ways? Absent: between all live servers. */
  readonly connected?: (a: NodeId, b: NodeId) => boolean;
  /** When observation ended. A candidate that still stood then has not failed yet. */
  readonly untilMs: number;
}

/** What became of one voter's vote for one candidate. */
type VoteFate =
  /** The candidate counted it. */
  | 'counted'
  /** Request or vote was on its way when the candidacy ended, or the voter was already in a later term. */
  | 'underWay'
  /** Request or vote was lost on the network. */
  | 'lost'
  /** The voter gave its vote to another candidate, such as itself. */
  | 'elsewhere'
  /** The voter's log is more up to date. */
  | 'behind'
  /** The voter could not be reached, or ignored the request because it had a live leader (CheckQuorum). */
  | 'unreachable';

/**
 * The classes in the order in which they are tried. A class applies when some candidate would have had a majority with
 * the votes of this fate and of all fates above it. So a term gets the mildest class that explains its failure:
 *
 * 1. `preempted`: votes on their way would have won it, but a higher term or the candidate's crash came first. It comes
 *    before `split`: while one of several candidates could still win, the votes had not decided anything.
 * 2. `lost`: without lost messages it would have been won.
 * 3. `split`: there were enough votes, but they went to two or more candidates.
 * 4. `refused`: there were enough voters, but too many of their logs were more up to date.
 * 5. `noQuorum`: there were too few voters.
 */
const CLASSES: readonly { readonly fate: VoteFate; readonly outcome: FailedTermClass }[] = [
  { fate: 'underWay', outcome: 'preempted' },
  { fate: 'lost', outcome: 'lost' },
  { fate: 'elsewhere', outcome: 'split' },
  { fate: 'behind', outcome: 'refused' },
];

/**
 * Why a term that had a candidate got no leader (docs/measuring.md). Null when that is undecided: observation ended
 * while a candidate could still win.
 */
export function classifyFailedTerm(
  entry: TermEntry,
  ledger: TermLedger,
  electorate: Electorate,
): FailedTermClass | null {
  const majority = majorityOf(electorate.servers);
  let mildest = CLASSES.length;
  for (const candidacy of entry.candidacies) {
    const rank = rankOf(fatesOf(candidacy, entry, ledger, electorate), majority);
    if (rank === 0 && candidacy.endedMs > electorate.untilMs) return null;
    mildest = Math.min(mildest, rank);
  }
  return CLASSES[mildest]?.outcome ?? 'noQuorum';
}

/** The first of `CLASSES` that gives the candidate a majority; `CLASSES.length` when none does. */
function rankOf(fates: readonly VoteFate[], majority: number): number {
  let votes = count(fates, 'counted');
  let rank = 0;
  for (const { fate } of CLASSES) {
    votes += count(fates, fate);
    if (votes >= majority) break;
    rank += 1;
  }
  return rank;
}

function count(fates: readonly VoteFate[], wanted: VoteFate): number {
  return fates.reduce((sum, fate) => (fate === wanted ? sum + 1 : sum), 0);
}

function fatesOf(
  candidacy: Candidacy,
  entry: TermEntry,
  ledger: TermLedger,
  electorate: Electorate,
): readonly VoteFate[] {
  // A server that has crashed since may have voted before.
  const voters = new Set([...electorate.live, candidacy.candidate, ...candidacy.counted]);
  return [...voters].map((voter) => fateOf(voter, candidacy, entry, ledger, electorate));
}

function fateOf(
  voter: NodeId,
  candidacy: Candidacy,
  entry: TermEntry,
  ledger: TermLedger,
  electorate: Electorate,
): VoteFate {
  const { candidate } = candidacy;
  if (voter === candidate || candidacy.counted.includes(voter)) return 'counted';
  if (electorate.connected?.(candidate, voter) === false) return 'unreachable';

  const endedMs = Math.min(candidacy.endedMs, electorate.untilMs);
  const isLost = candidacy.lost.some((vote) => vote.voter === voter && vote.atMs <= endedMs);
  const missing: VoteFate = isLost ? 'lost' : 'underWay';

  const answer = candidacy.answers.find((given) => given.voter === voter);
  if (answer?.reason === 'granted') return missing;
  // An answer of any term counts: logs do not change between failed terms.
  if (ledger.refusedAsBehind(candidate, voter)) return 'behind';
  if (answer?.reason === 'alreadyVoted' || votedForAnother(voter, candidate, entry, endedMs))
    return 'elsewhere';
  if (answer?.reason === 'leaderAlive') return 'unreachable';
  return missing;
}

/** Had the voter voted for another candidate of this term by `byMs`? A candidate votes for itself. */
function votedForAnother(voter: NodeId, candidate: NodeId, entry: TermEntry, byMs: number): boolean {
  return entry.candidacies.some(
    (other) =>
      other.candidate !== candidate &&
      ((other.candidate === voter && other.startedMs <= byMs) ||
        other.answers.some((a) => a.voter === voter && a.reason === 'granted' && a.atMs <= byMs)),
  );
}
