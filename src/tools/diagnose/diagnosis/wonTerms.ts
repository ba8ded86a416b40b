import { LabError } from '../../../shared/basics/errors';
import { plainLine } from '../../../shared/basics/plainLine';
import { is } from './events';
import { eventsBetween, timeOf, type Member } from './member';
import type { Sighting } from './sightings';

/** In logs without terms, followers that name a leader within this time of each other saw the same election. */
const SAME_ELECTION_MS = 3000;
/** Maximum clock skew that is assumed to go undetected in logs without terms. */
const MAX_SKEW_MS = 120_000;
/** A cluster is assumed to need longer than this to be restored and reach the same term again. */
const QUICKEST_RESTORE_MS = 10_000;

export interface WonTerm {
  term: number | null;
  readonly leader: Member;
  /** The winner's own sighting, else the earliest. */
  first: Sighting;
  readonly sightings: Map<Member, Sighting>;
}

/**
 * Merges all members' sightings into the sequence of won terms. The first may have been won before the logs begin.
 *
 * @throws LabError `bad-file` if a term has two leaders, which indicates logs of several clusters
 */
export function wonTermsOf(byMember: ReadonlyMap<Member, readonly Sighting[]>): WonTerm[] {
  const all = [...byMember.values()].flat().sort((a, b) => a.event.atMs - b.event.atMs);
  const resets = resetsIn(byMember);
  const byTerm = new Map<string, { readonly epoch: number; readonly won: WonTerm }>();
  for (const sighting of all) {
    const { term, leader, event } = sighting;
    if (term === null) continue;
    const epoch = resets.filter((ms) => ms <= event.atMs + SAME_ELECTION_MS).length;
    const key = `${epoch} ${term}`;
    const known = byTerm.get(key)?.won;
    if (known === undefined) byTerm.set(key, { epoch, won: newTerm(sighting) });
    else if (known.leader === leader) addTo(known, sighting);
    else throw twoLeaders(known.first, sighting);
  }
  const terms = [...byTerm.values()]
    .sort((a, b) => a.epoch - b.epoch || (a.won.term ?? 0) - (b.won.term ?? 0))
    .map(({ won }) => won);
  const termless = all.filter(({ term }) => term === null);
  // Place the winners' own sightings first, so that followers' sightings can be matched to them.
  for (const sighting of termless.filter(isOwnWin)) place(terms, sighting);
  for (const sighting of termless.filter((one) => !isOwnWin(one))) place(terms, sighting);
  return terms;
}

export function isOwnWin({ leader, event }: Sighting): boolean {
  return leader === event.member && event.sign.type !== 'follows';
}

function newTerm(sighting: Sighting): WonTerm {
  const { term, leader, event } = sighting;
  return { term, leader, first: sighting, sightings: new Map([[event.member, sighting]]) };
}

function addTo(won: WonTerm, sighting: Sighting): void {
  const { member } = sighting.event;
  if (!won.sightings.has(member)) won.sightings.set(member, sighting);
  if (isOwnWin(won.first) || timeOf(sighting.event) === null) return;
  if (isOwnWin(sighting) || timeOf(won.first.event) === null) won.first = sighting;
}

function place(terms: WonTerm[], sighting: Sighting): void {
  const after = terms.findLastIndex(({ first }) => first.event.atMs <= sighting.event.atMs);
  const known = isOwnWin(sighting) ? undefined : electionSeenIn(sighting, terms, after);
  if (known !== undefined) addTo(known, sighting);
  else if (!sighting.isFoundAgain || after < 0) terms.splice(after + 1, 0, newTerm(sighting));
}

/**
 * Finds the known election that a follower's sighting without a term refers to.
 *
 * @param after index in `terms` of the last election before the sighting
 */
function electionSeenIn(
  { leader, event }: Sighting,
  terms: readonly WonTerm[],
  after: number,
): WonTerm | undefined {
  const [current, next] = [terms[after], terms[after + 1]];
  const distanceTo = ({ first }: WonTerm): number => Math.abs(first.event.atMs - event.atMs);
  const same = [current, next]
    .filter((won) => won !== undefined)
    .filter((won) => won.leader.mayBe(leader) && distanceTo(won) < SAME_ELECTION_MS)
    .sort((a, b) => distanceTo(a) - distanceTo(b))[0];
  if (same !== undefined) return same;
  const span = leader.log?.span ?? null;
  // Accept a sighting from before the leader's log only if that log begins at startup; otherwise it may lack a win.
  const earlyMs = leader.log?.events[0]?.sign.type === 'started' ? MAX_SKEW_MS : -SAME_ELECTION_MS;
  const isInGap =
    leader.log?.gaps.some(({ fromMs, toMs }) => fromMs < event.atMs && event.atMs < toMs) === true;
  const isInSpan =
    span !== null && span.fromMs - earlyMs < event.atMs && event.atMs < span.toMs + MAX_SKEW_MS;
  if (isInSpan && !isInGap) {
    // Assume that the leader's log records all its wins, and that this is one of them, seen late or on a skewed clock.
    const isWin = (won: WonTerm): boolean => won.leader === leader && isOwnWin(won.first);
    const wins = [
      terms.findLast((won, at) => at <= after && isWin(won)),
      terms.find((won, at) => at > after && isWin(won)),
    ]
      .filter((won) => won !== undefined)
      .filter((won) => won.first.event.atMs < event.atMs + MAX_SKEW_MS);
    const win = wins.find((won) => !won.sightings.has(event.member)) ?? wins[0];
    if (win !== undefined) return win;
  }
  return current?.leader.mayBe(leader) === true && !current.sightings.has(event.member) ? current : undefined;
}

/** Returns the times when term numbers restarted, as after a restore from a snapshot. */
function resetsIn(byMember: ReadonlyMap<Member, readonly Sighting[]>): number[] {
  const perMember = [...byMember.values()].map((sightings) => {
    const numbered = sightings.filter(({ term, event }) => term !== null && timeOf(event) !== null);
    checkOneWriter(numbered);
    return numbered
      .filter(({ term }, at) => at > 0 && (term ?? 0) <= (numbered[at - 1]?.term ?? 0))
      .map(({ event }) => event.atMs);
  });
  const count = Math.max(0, ...perMember.map(({ length }) => length));
  return Array.from({ length: count }, (_, at) =>
    Math.min(...perMember.map((times) => times[at] ?? Infinity)),
  );
}

/** Refuses a log that wins a term and at once follows another leader in that term, as two members' joined logs can. */
function checkOneWriter(sightings: readonly Sighting[]): void {
  for (const [at, { term, leader, event }] of sightings.entries()) {
    const win = sightings[at - 1];
    if (win === undefined || !isOwnWin(win) || win.term !== term || win.leader === leader) continue;
    const hasRestarted = eventsBetween(event.member, win.event.atMs, event.atMs).some(is('started'));
    if (hasRestarted || event.atMs - win.event.atMs > QUICKEST_RESTORE_MS) continue;
    throw new LabError(
      'bad-file',
      `${plainLine(event.line.file)} seems to mix the logs of several members: line ${win.event.line.line} wins term ${term ?? ''}, and line ${event.line.line} follows a leader in that term. Give each member's log in a file of its own.`,
    );
  }
}

function twoLeaders(a: Sighting, b: Sighting): LabError {
  const where = ({ leader, event: { line } }: Sighting): string =>
    plainLine(`${leader.name} (${line.file}:${line.line})`);
  return new LabError(
    'bad-file',
    `Term ${a.term ?? ''} has two leaders: ${where(a)} and ${where(b)}. These logs seem to be from different clusters${a.event.line.text.includes('raft.node') || b.event.line.text.includes('raft.node') ? ', or from an etcd before 3.3, which is too old' : ''}. Diagnose one cluster at a time.`,
  );
}
