import { duration, inSeries } from '../../../shared/basics/format';
import { majorityOf } from '../../../shared/basics/ids';
import type { LoggedSystem } from '../../../shared/diagnosis/findings';
import { KEPT_OF_CAMPAIGNS } from '../logs/dialect';
import { CAMPAIGN_GAP_MS, NEARBY_MS, SLACK_MS, type Episode } from './episode';
import { factIn, is, isTimeout, namesLostLeader, reportsIn, sinceLastStart } from './events';
import { eventsBetween, stretchAt, type LogEvent, type Member } from './member';
import { isUnloggedUntil, startsAfter } from './presence';
import { byPeer, isRefused } from './unreachable';

/** A period in which no election could succeed. */
export interface Outage {
  /** The first sign that a running member had no leader. */
  readonly since: LogEvent;
  readonly ms: number;
  /** False if the logs show only that one member had no leader. */
  readonly isOfCluster: boolean;
  /** A clause with the length. It does not begin with a member's name, so it can be capitalized. */
  readonly summary: string;
  readonly down?: readonly string[];
}

const FEWEST_SIGNS = 3;
/** JetStream reports a missing leader only once in several failed elections. */
const FEWEST_NATS_REPORTS = 2;
/** Shortest time without a leader that counts as an outage if no member is known to be down. */
export const LASTING_MS = 10_000;

/** Returns the loss of quorum that this election ended, or null if the logs of the witnesses show none. */
export function outageBefore(episode: Episode, witnesses = episode.cluster.members): Outage | null {
  const { members, system, size } = episode.cluster;
  for (const witness of witnesses) {
    const alone = sinceLastStart(episode.sinceLeader(witness));
    const all = alone.filter(isTimeout);
    const timeouts = isOneOutage(episode, alone) ? all : lastRunOf(all, episode.atMs);
    const [since] = timeouts;
    if (since === undefined || timeouts.length < FEWEST_SIGNS) continue;
    const events = eventsBetween(witness, Math.max(episode.sinceMs, since.atMs - NEARBY_MS), episode.atMs);
    const wasDown = (member: Member): boolean => {
      const refusal = reportsIn(events, member).findLast(({ sign }) => sign.how === 'refused');
      return (
        startsAfter(member, since.atMs, episode.atMs) ||
        (refusal !== undefined && (member.log === null || isUnloggedUntil(refusal, since.atMs, members)))
      );
    };
    const counted = members.filter(({ isCounted }) => isCounted);
    const reported = [...byPeer(events).values()].flatMap(([report]) => report?.peer ?? []);
    // A starting member also calls peers that have never run.
    const isStarting = episode.oldLeader === null && episode.before(witness).some(is('started'));
    const known = isStarting
      ? counted
      : [...counted, ...reported.filter((peer) => !counted.some(peer.mayBe))];
    const voting = known.filter((one) => !one.isLearnerAt(since.atMs));
    const down = voting.filter((one) => one !== witness && wasDown(one)).map(({ name }) => name);
    const voters = size.including(voting.length, episode.atMs);
    if (voters - down.length >= majorityOf(voters)) continue;
    const names = inSeries(down);
    const ms = Math.round(episode.atMs - since.atMs);
    const summary = `there was no quorum for at least ${duration(ms, 'rough')}, while ${names} ${down.length > 1 ? 'were' : 'was'} down${size.conditionAt(episode.atMs, voters)}`;
    return { since, ms, isOfCluster: true, summary, down };
  }
  const outages = witnesses.flatMap((witness) => {
    const end = episode.won.sightings.get(witness)?.event;
    const events = episode.sinceLeader(witness);
    return (
      (end && outageOf(system, events, { end, spansGaps: isOneOutage(episode, sinceLastStart(events)) })) ??
      []
    );
  });
  const others = members.filter((member) => !outages.some(({ since }) => since.member === member));
  const wasRunning = (member: Member, { atMs }: LogEvent): boolean =>
    (stretchAt(member, atMs)?.fromMs ?? Infinity) <= atMs &&
    episode.isLoggedToEnd(member) &&
    !startsAfter(member, atMs, episode.atMs);
  // The winner is unlikely to have been cut off. Another member may have been, if a running one saw no outage.
  return (
    outages.find(({ since }) => since.member === episode.won.leader) ??
    outages.find(({ since }) => !others.some((member) => wasRunning(member, since))) ??
    null
  );
}

interface OutageBounds {
  /** The event in which the member learned of the next leader. */
  readonly end?: LogEvent;
  /** Whether the member is known to have had no leader during the gaps in its log. */
  readonly spansGaps?: boolean;
  readonly shortestMs?: number;
}

/**
 * Returns the time for which a member kept logging that it had no leader, or null if that was brief.
 *
 * @param events the member's events since it last had a leader
 */
export function outageOf(
  system: LoggedSystem,
  events: readonly LogEvent[],
  { end, spansGaps = false, shortestMs = LASTING_MS }: OutageBounds = {},
): Outage | null {
  // The time in which the member was down is no time without a leader.
  const all = sinceLastStart(events).filter(
    (event) =>
      isTimeout(event) || is('quorumLost')(event) || (is('leaderLost')(event) && event.peer === null),
  );
  const last = end ?? all.at(-1);
  const signs = spansGaps ? all : lastRunOf(all, last?.atMs ?? 0);
  const [since] = signs;
  const fewest = system === 'nats' && !signs.some(isTimeout) ? FEWEST_NATS_REPORTS : FEWEST_SIGNS;
  if (since === undefined || last === undefined || signs.length < fewest) return null;
  const ms = Math.round(last.atMs - since.atMs);
  const { member } = since;
  const votes = events.filter((event) => factIn(event, 'voteCounted'));
  const isUnanswered = end === undefined && votes.length > 0 && votes.every(({ peer }) => peer === member);
  if (ms < shortestMs && !isUnanswered) return null;
  const lack = system === 'nats' ? 'no metadata leader' : 'no leader and won no majority';
  const silence = isUnanswered ? ': no other member answered its vote requests' : '';
  const summary = `the member ${member.name} had ${lack} for at least ${duration(ms, 'rough')}${silence}`;
  return { since, ms, isOfCluster: false, summary };
}

/**
 * Whether a member stayed without a leader from the first of its events until this election, even where its log has
 * gaps: its old leader was gone for good, and the terms rule out another.
 */
function isOneOutage(episode: Episode, events: readonly LogEvent[]): boolean {
  const { lastLedTerm, won } = episode;
  const cutMs = (firstRunOf(events.filter(isTimeout)).at(-1)?.atMs ?? -Infinity) + SLACK_MS;
  const start = events.filter(({ atMs }) => atMs <= cutMs);
  const first = start
    .flatMap((event) => factIn(event, 'roleChanged') ?? [])
    .find(({ role }) => role !== 'follower');
  if (first === undefined || lastLedTerm === null || !won.first.isPrompt || won.first.mayBeLate) return false;
  if (first.role === 'candidate') return lastLedTerm < first.term;
  // A pre-candidate keeps its term, and so can return to a leader that is still running.
  const lost = start.find(namesLostLeader);
  // etcd logs a pre-candidate's own term, and hashicorp/raft the one that it asks for.
  const ownTerm = ['etcd', 'k3s'].includes(episode.cluster.system) ? first.term : first.term - 1;
  return (
    lastLedTerm <= ownTerm &&
    (start.some(is('quorumLost')) || (lost !== undefined && hasEnded(lost, episode.atMs)))
  );
}

/** Whether the lost leader closed its connections, and then restarted or refused new ones. */
function hasEnded({ member, peer, atMs }: LogEvent, wonMs: number): boolean {
  const reports = reportsIn(eventsBetween(member, atMs - NEARBY_MS, wonMs + NEARBY_MS), peer);
  const hasClosed = reports.some((one) => one.sign.how !== 'silent' && one.atMs <= atMs + NEARBY_MS);
  return hasClosed && (isRefused(reports) || (peer !== null && startsAfter(peer, atMs, wonMs)));
}

/** Returns the events before the first gap in the log or long silence. */
function firstRunOf(events: readonly LogEvent[]): readonly LogEvent[] {
  const last = events.findIndex((event, place) => endsRun(event, place, events[place + 1], event.atMs));
  return last < 0 ? events : events.slice(0, last + 1);
}

/** Whether no leader existed from `ms` until this election: the terms rule one out, or members kept timing out. */
export function isWithoutLeaderSince(episode: Episode, ms: number | undefined): ms is number {
  const { cluster, atMs, waits } = episode;
  if (ms === undefined || ms > atMs) return false;
  if (episode.isNextLeader) return true;
  const startsMs = cluster.members.flatMap(
    (member) => lastRunOf(episode.before(member).filter(isTimeout), atMs)[0]?.atMs ?? [],
  );
  return Math.min(atMs, ...startsMs) - ms <= (waits === null ? CAMPAIGN_GAP_MS : waits.longestMs + NEARBY_MS);
}

/** Returns the duration of the first or the last run of events without a long silence, whichever is longer. */
export function unbrokenMs(events: readonly LogEvent[]): number {
  const sorted = events.toSorted((a, b) => a.atMs - b.atMs);
  const endMs = sorted.at(-1)?.atMs ?? 0;
  const runs = [firstRunOf(sorted), lastRunOf(sorted, endMs)];
  return Math.max(...runs.map((run) => (run.at(-1)?.atMs ?? 0) - (run[0]?.atMs ?? 0)));
}

/**
 * Returns the events that lead up to `endMs` without a gap in the log or a long silence. Members without a leader keep
 * timing out, so a long silence separates two excerpts or two incidents.
 *
 * @param events in time order
 */
export function lastRunOf(events: readonly LogEvent[], endMs: number): readonly LogEvent[] {
  return events.slice(
    events.findLastIndex((event, place) => endsRun(event, place, events[place + 1], endMs)) + 1,
  );
}

function endsRun(
  { atMs, line, member }: LogEvent,
  place: number,
  next: LogEvent | undefined,
  endMs: number,
): boolean {
  if ((stretchAt(member, next?.atMs ?? endMs)?.fromMs ?? -Infinity) > atMs) return true;
  const silences = ((next?.atMs ?? endMs) - atMs) / CAMPAIGN_GAP_MS;
  // The log reader drops the middle of a long series of timeouts, which leaves a jump in the line numbers.
  const isThinned =
    place >= KEPT_OF_CAMPAIGNS / 2 && Math.abs((next?.line ?? line).line - line.line) > silences;
  return silences > 1 && !isThinned;
}
