import { inSeries } from '../../../shared/basics/format';
import { lengthInWords } from '../../../shared/diagnosis/words';
import { SLACK_MS, type Episode } from './episode';
import { eventsBetween, is, isTimeout, leaderIn, type LogEvent, type Member } from './member';
import { isRefused } from './unreachable';

/** A time in which too many members were down for any election to succeed. */
export interface Outage {
  /** The first timeout of a member that kept running. */
  readonly since: LogEvent;
  readonly sentence: string;
}

const FEWEST_TIMEOUTS = 3;

/** The loss of quorum that this election ended; null if there was none, or the logs do not show it. */
export function outageBefore(episode: Episode): Outage | null {
  const { members } = episode.cluster;
  for (const witness of members) {
    const before = episode.before(witness);
    const alone = before.slice(
      before.findLastIndex((event) => is('started')(event) || leaderIn(event) !== null) + 1,
    );
    const timeouts = alone.filter(isTimeout);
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
      sentence: `There was no quorum for at least ${lengthInWords(episode.atMs - since.atMs)}, while ${names} were down.`,
    };
  }
  return null;
}
