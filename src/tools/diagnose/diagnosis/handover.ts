import type { Cluster, Episode } from './episode';
import type { Exit } from './leaderExit';
import { is, isTimeout, isTransferCandidacy } from './events';
import { stretchAt, timeOf, type LogEvent } from './member';

export function handoverIn(episode: Episode): LogEvent | undefined {
  return handoverAmong(episode.campaign(episode.won.leader));
}

/** Finds the line of one member's campaign that shows that the leader asked it to take over. */
export function handoverAmong(campaign: readonly LogEvent[]): LogEvent | undefined {
  const explicit = campaign.findLast(is('handedOver'));
  if (explicit !== undefined) return explicit;
  // A hashicorp/raft log shows a leadership transfer only as a candidacy without a preceding timeout.
  const last = campaign.findLast((event) => isTimeout(event) || isTransferCandidacy(event));
  if (last === undefined || isTimeout(last) || last.member.log?.isPartial !== false) return undefined;
  if (timeOf(last) !== null) return last;
  // Without timestamps, only a mark of omission shows that the timeout may be missing.
  const before = last.member.log.events.findLast(({ line }) => line.line < last.line.line);
  return (before?.line.excerpt ?? 0) === last.line.excerpt ? last : undefined;
}

/**
 * Finds the transfer that a leader began right at `exit`, the end of its term, by the order of its events. An earlier
 * transfer may have failed.
 */
export function handingOverAt(events: readonly LogEvent[], exit: LogEvent): LogEvent | undefined {
  const { type } = exit.sign;
  if (type === 'died' || type === 'started' || type === 'quorumLost') return undefined;
  const place = events.indexOf(exit);
  const next = type === 'stopping' ? events.slice(place).find((event) => !is('stopping')(event)) : undefined;
  return [events[place - 1], next].find(
    (event) => event?.sign.type === 'handingOver' && event.line.excerpt === exit.line.excerpt,
  );
}

/** Time before a leader's last act in which it logs a stop signal or a handover that leads to that act. */
export const HANDOVER_LEAD_MS = 1000;

/** Whether the logs of the old leader and the winner both begin too late to show a handover. */
export function mayHideHandover(episode: Episode, { event }: Exit): boolean {
  const timeouts = episode.timeouts(episode.won.leader);
  const covers = (one: LogEvent | undefined): boolean =>
    one !== undefined && (stretchAt(one.member, one.atMs)?.fromMs ?? Infinity) <= one.atMs - HANDOVER_LEAD_MS;
  return timeouts.length <= 1 && !covers(event) && !covers(timeouts[0]) && !hasJumped(episode);
}

/** Whether a member really timed out. etcd logs the same line after a handover, so the preceding line must be there. */
export function hasTimedOut({ traits }: Cluster, [first, second]: readonly LogEvent[]): boolean {
  if (first === undefined || second !== undefined || !traits.runsEtcd) return first !== undefined;
  return (stretchAt(first.member, first.atMs)?.fromMs ?? Infinity) < first.atMs;
}

/** Whether the election skipped a term, which a handover does not. */
const hasJumped = ({ won, previous }: Episode): boolean => (won.term ?? 0) > (previous?.term ?? Infinity) + 1;
