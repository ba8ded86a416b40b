import { inSeries, plural } from '../../../shared/basics/format';
import type { Findings } from '../../../shared/diagnosis/findings';
import type { Sign } from '../logs/dialect';
import { accountOf, openPeriodOf } from './account';
import { campaignSeenIn, isRefusalForLeader } from './answers';
import type { Complaints, Period } from './complaints';
import { NEARBY_MS, SLACK_MS, type Cluster } from './episode';
import { selfReferenceIn, WHOLE_LOGS, withheld } from './invariants';
import { endsTerm, followsUnseenExit } from './leaderExit';
import { lossIn } from './lostLeader';
import { lastingLackIn } from './noMetaLeader';
import { factIn, is, isTimeout, leaderIn, reportsIn, showsLeading, sinceLastLeader, termOf } from './events';
import { eventsBetween, stretchAt, quoted, type LogEvent, type Member } from './member';
import { ANY_FAULT, FOLLOWERS_ONLY, type Loss, type Trouble } from './verdict';
import type { WonTerm } from './wonTerms';

const EXITS: Partial<Record<Sign['type'], string>> = {
  stopping: 'was told to stop',
  died: 'died',
  started: 'was restarted',
  quorumLost: 'lost its majority',
  handingOver: 'began a leadership transfer',
};

const UNTOLD: Loss = {
  summary: 'a leader was lost, but the lines cannot be attributed to members',
  what: null,
  candidates: [...ANY_FAULT, 'transfer'],
  wouldDecide: WHOLE_LOGS,
};

/** Describes a loss of the last known leader that no later election resolves, or returns null if there is none. */
export function unresolvedIn(
  cluster: Cluster,
  complaints: Complaints,
  last: WonTerm | undefined,
): { readonly unresolved: NonNullable<Findings['unresolved']>; readonly period: Period } | null {
  const { members } = cluster;
  const isPartial = members.length < 2 || members.some(({ log }) => log?.isPartial !== false);
  const missed = members
    .flatMap((member) => sinceLastLeader(member.log?.events ?? []).filter(is('leaderLost')))
    .find(({ member, peer }) => peer !== null && peer !== member)?.peer;
  const troubles = members
    .map((member) => troubleOf(cluster, member, last, isPartial, member === missed))
    .filter(({ exit, timeouts, other }) => exit !== undefined || timeouts.length > 0 || other !== undefined);
  // Each refusal of a vote shows one timeout of a member whose own log is missing.
  const timeouts =
    troubles.length === 0 ? campaignSeenIn(members, (last?.first.event.atMs ?? -Infinity) + SLACK_MS) : [];
  const seen = timeouts.at(-1);
  if (seen?.peer && seen.atMs >= (seen.member.log?.span?.toMs ?? 0) - NEARBY_MS)
    troubles.push({ member: seen.peer, timeouts, events: [] });
  if (troubles.length === 0) return null;
  const standing = troubles.flatMap(({ timeouts }) => timeouts.slice(1, 2));
  const calm = members.filter((member) => !troubles.some((trouble) => trouble.member === member));
  const isWhileStanding = (ms: number): boolean =>
    troubles.some(
      ({ timeouts }) =>
        ms >= (timeouts[1]?.atMs ?? Infinity) && ms <= (timeouts.at(-1)?.atMs ?? 0) + SLACK_MS,
    );
  const refusal = calm
    .flatMap(({ log }) => log?.events.filter(isRefusalForLeader) ?? [])
    .findLast(({ atMs }) => isWhileStanding(atMs));
  // Find members that still had a leader: their complete logs continue without a timeout.
  const witnesses = calm.filter((member) =>
    standing.some(({ atMs, member: candidate }) => {
      const stretch = member.log?.isPartial === false ? stretchAt(member, atMs) : null;
      const hasRestarted = eventsBetween(member, atMs, Infinity)[0]?.sign.type === 'started';
      // A running member logs its own side of a closed connection.
      const near = (one: Member) => eventsBetween(one, atMs - NEARBY_MS, atMs + NEARBY_MS);
      const isGone =
        near(member).length === 0 &&
        reportsIn(near(candidate), member).some(({ sign }) => sign.how === 'closed');
      return stretch !== null && stretch.fromMs <= atMs && stretch.toMs >= atMs && !hasRestarted && !isGone;
    }),
  );
  // A member that logs a leader while another keeps timing out, or that stays with its leader, has a majority.
  const following = calm.find((member) => {
    const named = member.log?.events.findLast(leaderIn);
    if (named === undefined || troubles.some((one) => one.member === leaderIn(named))) return false;
    return troubles.every((one) => {
      const [first] = sinceLastLeader(one.member.log?.events ?? []).filter(isTimeout);
      const staysMs = witnesses.includes(member) ? (stretchAt(member, named.atMs)?.toMs ?? 0) : 0;
      return (
        (named.atMs > (first?.atMs ?? Infinity) && one.timeouts.length > 1) ||
        staysMs >= (one.timeouts[2]?.atMs ?? Infinity)
      );
    });
  });
  const content = refusal?.member ?? (witnesses.length > troubles.length ? witnesses[0] : following);
  const isCutOff = content !== undefined && troubles.every(({ exit }) => exit === undefined);
  const happened = inSeries(troubles.map(inWords));
  const contradiction = selfReferenceIn(troubles.flatMap(({ events }) => events));
  const loss =
    contradiction === null ? (isCutOff ? isolation(troubles) : lossIn(cluster, troubles, Infinity)) : UNTOLD;
  const { summary, candidates, wouldDecide, outageMs, evidence = [] } = loss;
  const period = openPeriodOf(troubles);
  const dead = troubles.find(({ exit }) => exit?.sign.type === 'died')?.member;
  const stated = complaints.statedFor(period, Infinity, loss.reportedBy?.name);
  const account = accountOf(loss, stated ?? (dead === undefined ? null : complaints.deathOf(dead.name)));
  const unresolved = {
    summary: account?.summary ?? summary,
    candidates,
    wouldDecide: account?.nextStep ?? wouldDecide,
    account,
    ...(outageMs !== undefined && { outageMs }),
    explanation:
      contradiction !== null
        ? withheld(contradiction)
        : isCutOff
          ? `${happened}, while ${content.name} still had a leader.`
          : `The logs name no leader after ${happened}.${troubles.some(({ exit }) => exit?.sign.type === 'quorumLost') && candidates.includes('crash') ? FOLLOWERS_ONLY : ''}`,
    evidence: quoted([
      ...troubles.flatMap(({ member, exit, timeouts, other }) => [
        exit,
        other,
        timeouts[0],
        timeouts.at(-1),
        timeouts.length > 2 ? member.log?.events.findLast(is('peerLost')) : undefined,
      ]),
      refusal,
      ...evidence,
    ]),
    isCutOff,
    isPartial,
  };
  return { unresolved, period };
}

function isolation(troubles: readonly Trouble[]): Loss {
  const names = inSeries(troubles.map(({ member }) => member.name));
  const isOne = troubles.length === 1;
  return {
    summary: `the ${isOne ? `member ${names} starts` : `members ${names} start`} elections while others have a leader`,
    what: 'the isolation of a member',
    // Without its own log, the member may also be stalling or restarting.
    candidates: troubles[0]?.member.log === null ? ['partition', 'follower-stall', 'crash'] : ['partition'],
    wouldDecide: `Check the connections of ${names}, which ${isOne ? 'keeps' : 'keep'} starting elections: DNS, TLS and firewalls. Check too that ${isOne ? 'it was' : 'they were'} not removed from the cluster.`,
  };
}

/** @param isMissed whether another member logged the loss of this one as its leader */
function troubleOf(
  { system }: Cluster,
  member: Member,
  last: WonTerm | undefined,
  isPartial: boolean,
  isMissed: boolean,
): Trouble {
  // A log that ends before the last win can show that win's campaign in the same whole second.
  const isAfterWin = ({ atMs, line }: LogEvent): boolean =>
    last === undefined ||
    atMs >=
      last.first.event.atMs +
        (line.time?.isWholeSecond === true && !last.sightings.has(member) ? SLACK_MS : 0);
  const since = sinceLastLeader(member.log?.events ?? []).filter(isAfterWin);
  // Only the last leader's exit counts: an earlier leader may learn late that it was replaced.
  const end =
    last === undefined
      ? exitIn(since, isMissed)
      : since.find((event) => member === last.leader && endsTerm(event, null));
  const exit = followsUnseenExit(end, last?.term ?? null) ? undefined : end;
  // hashicorp/raft does not name the leader that ends a candidacy, so if all logs are complete, a return to follower
  // ends the loss.
  const ended = isPartial
    ? -1
    : since.findLastIndex(({ line }) => /entering follower state/i.test(line.text));
  const open = since.slice(ended + 1);
  // Ignore term changes after a restart: a starting member logs its stored term with the same message.
  const running = since.some(is('started')) ? [] : open;
  const isLater = (event: LogEvent): boolean =>
    (termOf(event) ?? 0) > (last === undefined ? 0 : (last.term ?? Infinity));
  const other =
    running.findLast((event) => showsElection(event) && isLater(event)) ??
    (last === undefined ? running.find(is('leaderLost')) : undefined) ??
    (system === 'nats' ? lastingLackIn(open) : undefined);
  return { member, exit, timeouts: open.filter(isTimeout), other, events: since };
}

/** Finds the end of a leadership that no line announced: a line that only a leader logs, or its cause just before it. */
function exitIn(events: readonly LogEvent[], isMissed: boolean): LogEvent | undefined {
  const led = events.find((event) => showsLeading(event) || (isMissed && event.sign.type === 'higherTerm'));
  if (led === undefined) return undefined;
  const before = events.filter(({ atMs }) => atMs <= led.atMs && atMs > led.atMs - NEARBY_MS);
  const deposal = before.find((event) => is('higherTerm')(event) && event.atMs > led.atMs - SLACK_MS);
  return before.find(is('stopping')) ?? deposal ?? led;
}

function showsElection(event: LogEvent): boolean {
  const isStanding = (factIn(event, 'roleChanged')?.role ?? 'follower') !== 'follower';
  return isStanding || ['higherTerm', 'rival'].includes(event.sign.type) || !!factIn(event, 'termAdvanced');
}

/** Returns the term that the event moved its member to, or null if the member may have been in that term already. */
function newTermIn(event: LogEvent | undefined): number | null {
  if (event === undefined || event.sign.type === 'rival') return null;
  const { sign, member, atMs } = event;
  const [term, role] = [termOf(event), factIn(event, 'roleChanged')?.role];
  if (sign.type !== 'fact' || role !== undefined) return role === 'preCandidate' ? null : term;
  const isLower = (earlier: LogEvent): boolean =>
    earlier.atMs <= atMs &&
    (earlier.sign.type === 'higherTerm' || (termOf(earlier) || Infinity) < (term ?? 0));
  return member.log?.events.some(isLower) === true ? term : null;
}

function inWords({ member, exit, timeouts, other }: Trouble): string {
  const term = newTermIn(other);
  const deeds = [
    ...(exit === undefined ? [] : [EXITS[exit.sign.type] ?? 'stepped down']),
    ...(timeouts.length === 0 ? [] : [`timed out at least ${plural(timeouts.length, 'time')}`]),
    ...(term === null ? [] : [`moved to term ${term}`]),
  ];
  const last = other === undefined ? null : termOf(other);
  const lack = other?.peer === null ? 'reported having none' : 'lost its leader';
  const state = last === null ? lack : `was without one in term ${last}`;
  return `${exit === undefined ? '' : 'the leader '}${member.name} ${deeds.length === 0 ? state : inSeries(deeds)}`;
}
