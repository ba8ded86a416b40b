import { duration, inSeries } from '../../../shared/basics/format';
import type { LoggedSystem } from '../../../shared/diagnosis/findings';
import { KEPT_OF_CAMPAIGNS } from '../logs/dialect';
import { CAMPAIGN_GAP_MS, NEARBY_MS, SLACK_MS, type Episode } from './episode';
import { factIn, is, isTimeout, reportsIn, sinceLastLeader, sinceLastStart } from './events';
import { eventsBetween, stretchAt, type LogEvent, type Member } from './member';
import { isRefused } from './unreachable';

/** A period in which no election could succeed. */
export interface Outage {
  /** The first sign that a running member had no leader. */
  readonly since: LogEvent;
  readonly ms: number;
  /** False if the logs show only that one member had no leader. */
  readonly isOfCluster: boolean;
  /** A clause with the length. It does not begin with a member's name, so it can be capitalized. */
  readonly summary: string;
}

const FEWEST_SIGNS = 3;
/** JetStream reports a missing leader only once in several failed elections. */
const FEWEST_NATS_REPORTS = 2;
/** Shortest time without a leader that counts as an outage if no member is known to be down. */
export const LASTING_MS = 10_000;

/** Returns the loss of quorum that this election ended, or null if the logs show none. */
export function outageBefore(episode: Episode): Outage | null {
  const { members, system, size } = episode.cluster;
  for (const witness of members) {
    const alone = sinceLastStart(sinceLastLeader(episode.before(witness)));
    const timeouts = lastRunOf(alone.filter(isTimeout), episode.atMs);
    const [since] = timeouts;
    if (since === undefined || timeouts.length < FEWEST_SIGNS) continue;
    const wasDown = (member: Member): boolean =>
      member.log === null
        ? isRefused(reportsIn(alone, member))
        : eventsBetween(member, since.atMs + SLACK_MS, episode.atMs)[0]?.sign.type === 'started';
    const down = members.filter(
      (one) => one !== witness && one.isCounted && !one.isLearnerAt(since.atMs) && wasDown(one),
    );
    if (episode.voters - down.length >= episode.majority) continue;
    const names = inSeries(down.map(({ name }) => name));
    const ms = Math.round(episode.atMs - since.atMs);
    const summary = `there was no quorum for at least ${duration(ms, 'rough')}, while ${names} ${down.length > 1 ? 'were' : 'was'} down${size.conditionAt(episode.atMs, episode.voters)}`;
    return { since, ms, isOfCluster: true, summary };
  }
  // The witness is the only member with a log, or else the winner, which is unlikely to have been cut off.
  const logged = members.filter(({ log }) => log !== null);
  const witness = logged.length === 1 ? logged[0] : episode.won.leader;
  if (witness === undefined) return null;
  const end = episode.won.sightings.get(witness)?.event;
  return end === undefined ? null : outageOf(system, sinceLastLeader(episode.before(witness)), end);
}

/**
 * Returns the time for which a member kept logging that it had no leader, or null if that was brief.
 *
 * @param events the member's events since it last had a leader
 * @param end the event in which the member learned of the next leader
 */
export function outageOf(system: LoggedSystem, events: readonly LogEvent[], end?: LogEvent): Outage | null {
  // The time in which the member was down is no time without a leader.
  const all = sinceLastStart(events).filter(
    (event) =>
      isTimeout(event) || is('quorumLost')(event) || (is('leaderLost')(event) && event.peer === null),
  );
  const last = end ?? all.at(-1);
  const signs = lastRunOf(all, last?.atMs ?? 0);
  const [since] = signs;
  const fewest = system === 'nats' && !signs.some(isTimeout) ? FEWEST_NATS_REPORTS : FEWEST_SIGNS;
  if (since === undefined || last === undefined || signs.length < fewest) return null;
  const ms = Math.round(last.atMs - since.atMs);
  const { member } = since;
  const votes = events.filter((event) => factIn(event, 'voteCounted'));
  const isUnanswered = end === undefined && votes.length > 0 && votes.every(({ peer }) => peer === member);
  if (ms < LASTING_MS && !isUnanswered) return null;
  const lack = system === 'nats' ? 'no metadata leader' : 'no leader and won no majority';
  const silence = isUnanswered ? ': no other member answered its vote requests' : '';
  const summary = `the member ${member.name} had ${lack} for at least ${duration(ms, 'rough')}${silence}`;
  return { since, ms, isOfCluster: false, summary };
}

/** Whether no leader existed from `ms` until this election: no term was skipped, or members kept timing out. */
export function isWithoutLeaderSince(episode: Episode, ms: number | undefined): ms is number {
  const { cluster, atMs, waits } = episode;
  if (ms === undefined || ms > atMs) return false;
  if (episode.isNextTerm) return true;
  const startsMs = cluster.members.flatMap(
    (member) => lastRunOf(episode.before(member).filter(isTimeout), atMs)[0]?.atMs ?? [],
  );
  return Math.min(atMs, ...startsMs) - ms <= (waits === null ? CAMPAIGN_GAP_MS : waits.longestMs + NEARBY_MS);
}

/** Returns the duration of the last run of events that has no long silence in it. */
export function unbrokenMs(events: readonly LogEvent[]): number {
  const sorted = events.toSorted((a, b) => a.atMs - b.atMs);
  const endMs = sorted.at(-1)?.atMs ?? 0;
  return endMs - (lastRunOf(sorted, endMs)[0]?.atMs ?? endMs);
}

/**
 * Returns the events that lead up to `endMs` without a gap in the log or a long silence. Members without a leader keep
 * timing out, so a long silence separates two excerpts or two incidents.
 *
 * @param events in time order
 */
function lastRunOf(events: readonly LogEvent[], endMs: number): readonly LogEvent[] {
  const before = events.findLastIndex(({ atMs, line, member }, place) => {
    const next = events[place + 1];
    if ((stretchAt(member, next?.atMs ?? endMs)?.fromMs ?? -Infinity) > atMs) return true;
    const silences = ((next?.atMs ?? endMs) - atMs) / CAMPAIGN_GAP_MS;
    // The log reader drops the middle of a long series of timeouts, which leaves a jump in the line numbers.
    const isThinned =
      place >= KEPT_OF_CAMPAIGNS / 2 && Math.abs((next?.line ?? line).line - line.line) > silences;
    return silences > 1 && !isThinned;
  });
  return events.slice(before + 1);
}
