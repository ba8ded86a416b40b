import type { Findings } from '../../../shared/diagnosis/findings';
import type { Cluster } from './episode';
import { is, isTimeout, leaderIn, type LogEvent, type Member } from './member';

/** Timeouts that are further apart belong to different incidents. */
const LONGEST_WAIT_MS = 60_000;

/**
 * The shortest wait for an election timeout that the logs show, where they do not state the timeout. A stall can only
 * lengthen a wait, so the shortest one says the most.
 */
export function shortestWaitIn({ members, timing }: Cluster): Pick<Findings['settings'], 'shortestWaitMs'> {
  if (timing.waitsAt(Infinity) !== null) return {};
  const shortestWaitMs = members.flatMap(waitsOf).reduce((a, b) => Math.min(a, b), Infinity);
  return shortestWaitMs > LONGEST_WAIT_MS ? {} : { shortestWaitMs };
}

/** Of the member's last process: those that it states, and those from a closed connection or a timeout to the next timeout. */
function waitsOf({ log }: Member): number[] {
  if (log === null || log.span === null) return [];
  const events = log.events.slice(log.events.findLastIndex(is('started')) + 1);
  const stated = events.filter(is('waited')).map(({ sign }) => sign.ms);
  if (stated.length > 0 || log.isPartial) return stated;
  const waitsMs: number[] = [];
  let leader: Member | null = null;
  let since: LogEvent | undefined;
  for (const event of events) {
    if (leaderIn(event) !== null) [leader, since] = [leaderIn(event), undefined];
    else if (is('peerLost')(event) && event.sign.how === 'closed' && event.peer === leader) since ??= event;
    else if (isTimeout(event)) {
      if (since !== undefined) waitsMs.push(event.atMs - since.atMs);
      since = event;
    } else if (event.sign.type === 'fact' && event.sign.fact.type === 'voteAnswered') since = undefined;
  }
  return waitsMs;
}
