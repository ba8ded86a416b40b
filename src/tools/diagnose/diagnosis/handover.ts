import type { Cluster, Episode } from './episode';
import type { Exit } from './leaderExit';
import { is, isTimeout, isTransferCandidacy } from './events';
import { stretchAt, type LogEvent } from './member';

export function handoverIn(episode: Episode): LogEvent | undefined {
  const { leader } = episode.won;
  const events = episode.campaign(leader);
  const explicit = events.findLast(is('handedOver'));
  if (explicit !== undefined) return explicit;
  // A hashicorp/raft winner's log shows a leadership transfer only as a candidacy without a preceding timeout.
  const last = events.findLast((event) => isTimeout(event) || isTransferCandidacy(event));
  return last !== undefined && !isTimeout(last) && leader.log?.isPartial === false ? last : undefined;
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
