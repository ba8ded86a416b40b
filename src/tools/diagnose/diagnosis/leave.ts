import { NEARBY_MS, type Cluster, type Episode } from './episode';
import { hasLeader, is } from './events';
import type { Exit } from './leaderExit';
import { eventsBetween, timeOf, type LogEvent, type Member } from './member';
import type { Verdict } from './verdict';

export const leftInWords = ({ name }: Member): string => `leader ${name} left the cluster in a planned stop`;

/**
 * Finds the line in which the writer of `loss` learned that its leader was leaving the gossip pool. A leaving server
 * drains its requests for some seconds, and may send heartbeats meanwhile.
 *
 * @param loss a follower's first timeout, or the line in which it names the next leader
 */
export function leaveBefore({ timing }: Cluster, loss: LogEvent, leader: Member): LogEvent | undefined {
  const { longestMs } = timing.waitsAt(loss.atMs) ?? timing.defaultWaits;
  const nearby = eventsBetween(loss.member, loss.atMs - longestMs - NEARBY_MS, loss.atMs);
  const last = nearby
    .slice(0, nearby.indexOf(loss))
    .findLast((event) => hasLeader(event) || (is('gossip')(event) && event.peer === leader));
  if (last === undefined || !is('gossip')(last) || !last.sign.hasLeft) return undefined;
  return timeOf(loss) !== null || last.line.excerpt === loss.line.excerpt ? last : undefined;
}

/** Returns `shutdown` if a follower saw the leader leave and the leader's own log shows no other end, otherwise null. */
export function leaveVerdict(episode: Episode, exit: Exit | null): Verdict | null {
  const { cluster, oldLeader: leader, won, firstTimeout } = episode;
  const ending = exit?.isOfThisTerm === true ? exit.event?.sign.type : undefined;
  if (leader === null || leader === won.leader || (ending ?? 'started') !== 'started') return null;
  const leave = episode.followers
    .flatMap((member) => {
      const seen = member.log?.span ? won.sightings.get(member)?.event : undefined;
      const loss = episode.timeouts(member)[0] ?? seen;
      return (loss && leaveBefore(cluster, loss, leader)) ?? [];
    })
    .find(({ atMs }) => atMs >= episode.sinceMs && atMs <= episode.troubleMs);
  if (leave === undefined) return null;
  const explanation = `The ${leftInWords(leader)}.`;
  return { cause: 'shutdown', member: leader, explanation, evidence: [leave, firstTimeout] };
}
