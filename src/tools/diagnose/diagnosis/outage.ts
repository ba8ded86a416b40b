import { duration, inSeries } from '../../../shared/basics/format';
import { KEPT_OF_CAMPAIGNS } from '../logs/dialect';
import { CAMPAIGN_GAP_MS, NEARBY_MS, SLACK_MS, type Episode } from './episode';
import { eventsBetween, is, isTimeout, leaderIn, type LogEvent, type Member } from './member';
import { isRefused } from './unreachable';

/** A period in which too many members were down for any election to succeed. */
export interface Outage {
  /** The event that marks the outage's start: the first timeout of a member that kept running. */
  readonly since: LogEvent;
  readonly sentence: string;
}

const FEWEST_TIMEOUTS = 3;

/** Returns the loss of quorum that this election ended, or null if the logs show none. */
export function outageBefore(episode: Episode): Outage | null {
  const { members } = episode.cluster;
  for (const witness of members) {
    const before = episode.before(witness);
    const alone = before.slice(
      before.findLastIndex((event) => is('started')(event) || leaderIn(event) !== null) + 1,
    );
    const timeouts = lastRunOf(alone.filter(isTimeout), episode.atMs);
    const [since] = timeouts;
    if (since === undefined || timeouts.length < FEWEST_TIMEOUTS) continue;
    const wasDown = (member: Member): boolean =>
      member.log === null
        ? isRefused(alone.filter(is('peerLost')).filter(({ peer }) => peer === member))
        : eventsBetween(member, since.atMs + SLACK_MS, episode.atMs)[0]?.sign.type === 'started';
    const down = members.filter((member) => member !== witness && wasDown(member));
    if ((episode.voters ?? Math.max(3, members.length)) - down.length >= episode.majority) continue;
    const names = inSeries(down.map(({ name }) => name));
    return {
      since,
      sentence: `There was no quorum for at least ${duration(episode.atMs - since.atMs, 'rough')}, while ${names} were down.`,
    };
  }
  return null;
}

/** Whether no leader existed from `ms` until this election: no term was skipped, or members kept timing out. */
export function isWithoutLeaderSince(episode: Episode, ms: number | undefined): ms is number {
  const { won, previous, cluster, atMs, waits } = episode;
  if (ms === undefined || ms > atMs) return false;
  if (won.term !== null && previous?.term === won.term - 1) return true;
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
 * Returns the events that lead up to `endMs` without a long silence. Members without a leader keep timing out, so a
 * long silence separates two excerpts or two incidents.
 *
 * @param events in time order
 */
function lastRunOf(events: readonly LogEvent[], endMs: number): readonly LogEvent[] {
  const before = events.findLastIndex(({ atMs, line }, place) => {
    const next = events[place + 1];
    const silences = ((next?.atMs ?? endMs) - atMs) / CAMPAIGN_GAP_MS;
    // The log reader drops the middle of a long series of timeouts, which leaves a jump in the line numbers.
    const isThinned =
      place >= KEPT_OF_CAMPAIGNS / 2 && Math.abs((next?.line ?? line).line - line.line) > silences;
    return silences > 1 && !isThinned;
  });
  return events.slice(before + 1);
}
