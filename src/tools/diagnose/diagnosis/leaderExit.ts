import { NEARBY_MS, SLACK_MS, type Episode } from './episode';
import { factIn, is, isTimeout, leaderIn, namesLostLeader, showsLeading, termOf } from './events';
import { eventsBetween, placeAfter, stretchAt, type LogEvent, type Member } from './member';
import { jumpIn } from './termChurn';

const ENDINGS = ['stopping', 'died', 'started', 'quorumLost', 'higherTerm', 'leaderLost', 'deposed'];

/** The end of the old leader's term, as its own log shows it. */
export interface Exit {
  readonly leader: Member;
  /** The event that ended the leader's term, or undefined if its log ends first. */
  readonly event: LogEvent | undefined;
  /** The leader's events in the last `NEARBY_MS` of its term (or of its log, if that ends first), after its win. */
  readonly before: readonly LogEvent[];
  /** The old leader's events from the end of its term until it learns of the next leader, restarts, or its log ends. */
  readonly after: readonly LogEvent[];
  readonly handingOver: LogEvent | undefined;
  /** False if the log begins so late that the logged end of leadership may belong to a later term. */
  readonly isOfThisTerm: boolean;
  /** True if the member's own log shows that it was still running as leader when its term ended. */
  readonly wasLeading: boolean;
  /** True if the old leader's log begins before its last heartbeat, so that the absence of lines is evidence. */
  readonly coversLoss: boolean;
}

/** Finds the end of the old leader's term in its own log. Returns null if that log is missing or does not cover it. */
export function exitOf(episode: Episode): Exit | null {
  const { oldLeader: leader, previous } = episode;
  if (leader === null) return null;
  const events = leader.log?.events ?? [];
  const won = previous?.leader === leader ? previous.sightings.get(leader) : undefined;
  const from = won === undefined ? placeAfter(events, episode.sinceMs) : won.place + 1;
  const term = previous?.leader === leader ? previous.term : null;
  let place = from;
  while (!endsTerm(events[place], term)) place += 1;
  const event = events[place];
  // The term may have ended during a gap in the log, so use only the stretch after the gap.
  const span = stretchAt(leader, event?.atMs ?? episode.atMs);
  if (span === null) return null;
  const win = (won?.event.atMs ?? -Infinity) >= span.fromMs ? won : undefined;
  // A log that begins after the leader was lost is still useful if it opens with a stall report, but not a restart.
  const hasBegunInTime = win !== undefined || span.fromMs <= episode.troubleMs;
  const mayReportStall = event !== undefined && event.sign.type !== 'started';
  if (!hasBegunInTime && (!mayReportStall || span.fromMs > episode.atMs + 10 * NEARBY_MS)) return null;
  if (event?.sign.type === 'started' && event.atMs - span.fromMs < 1000 && win === undefined) return null;
  // After a log has ended, its member may have won and lost again.
  if (!episode.isNextLeader && span.toMs < episode.troubleMs - episode.patienceMs - NEARBY_MS) return null;
  const endMs = event?.atMs ?? span.toMs;
  const before = events.slice(Math.max(from, placeAfter(events, endMs - NEARBY_MS)), place);
  let end = place;
  while (!endsSearch(events[end]) && (events[end]?.atMs ?? 0) < episode.untilMs) end += 1;
  const after = events.slice(place, end + 1).filter(({ atMs }) => atMs <= span.toMs);
  // Lines that only a leader writes show that the term ended here, wherever the log begins.
  const atExit = after.filter(({ atMs }) => atMs <= Math.min(endMs + SLACK_MS, episode.untilMs));
  const ledTerm =
    event?.sign.type === 'quorumLost' ? atExit.map(termOf).find((one) => one !== null) : undefined;
  const isLaterTerm =
    (ledTerm ?? 0) >= (episode.won.term ?? Infinity) ||
    (!hasBegunInTime &&
      endMs > episode.atMs + (event?.sign.type === 'quorumLost' ? episode.patienceMs : 2 * NEARBY_MS));
  const wasLeading = !isLaterTerm && atExit.some(showsLeading);
  // A log that ends before the member is known to have led holds no evidence about this term.
  if (win === undefined && event !== undefined && !wasLeading && span.toMs < episode.earliestLossMs)
    return null;
  return {
    leader,
    event,
    before,
    after,
    handingOver: [
      ...before,
      ...eventsBetween(leader, episode.atMs - NEARBY_MS, Math.min(endMs, episode.atMs)),
    ].find((one) => is('handingOver')(one) && one.atMs >= episode.sinceMs),
    isOfThisTerm:
      (hasBegunInTime || wasLeading) &&
      !followsUnseenExit(event, episode.isNextLeader ? term : (win?.term ?? null)),
    wasLeading,
    coversLoss: win !== undefined || span.fromMs < episode.earliestLossMs,
  };
}

/** Whether the event ends its member's leadership. `term` is the term that the member led, or null if unknown. */
export function endsTerm(event: LogEvent | undefined, term: number | null): boolean {
  if (event === undefined) return true;
  const { sign, member } = event;
  if (ENDINGS.includes(sign.type)) return true;
  const leader = leaderIn(event);
  if (leader !== null) return leader !== member || (term !== null && (termOf(event) ?? term) > term);
  return isTimeout(event) || factIn(event, 'roleChanged') !== undefined;
}

/** Whether the leader of `term` had already become a follower when it logged the event, in lines that are missing. */
export function followsUnseenExit(event: LogEvent | undefined, term: number | null): boolean {
  if (event === undefined) return false;
  const { member, peer, atMs } = event;
  if (is('leaderLost')(event)) return peer !== null && peer !== member;
  if (is('higherTerm')(event)) return (termOf(event) ?? 0) - jumpIn(event) > (term ?? Infinity);
  const [next = 0] = eventsBetween(member, atMs - 1, atMs + SLACK_MS).flatMap((one) => termOf(one) ?? []);
  const isCandidacy = isTimeout(event) || factIn(event, 'roleChanged')?.role === 'candidate';
  return (isCandidacy || leaderIn(event) !== null) && next > (term ?? Infinity) + 1;
}

function endsSearch(event: LogEvent | undefined): boolean {
  if (event === undefined || event.sign.type === 'started' || leaderIn(event) !== null) return true;
  // Vault's followers name their leader only when they lose it, so such a line belongs to the next election.
  return namesLostLeader(event) && event.peer !== event.member;
}
