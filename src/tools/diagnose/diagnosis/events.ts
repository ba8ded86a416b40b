import type { Fact } from '../../../shared/cluster/facts';
import type { Sign } from '../logs/dialect';
import type { LogEvent, Member } from './member';

export type EventOf<T extends Sign['type']> = LogEvent<Extract<Sign, { type: T }>>;

export function is<T extends Sign['type']>(type: T): (event: LogEvent) => event is EventOf<T> {
  return (event): event is EventOf<T> => event.sign.type === type;
}

/** Returns the event's Raft fact if that is of the type, otherwise undefined. */
export function factIn<T extends Fact['type']>(
  { sign }: LogEvent,
  type: T,
): Extract<Fact, { type: T }> | undefined {
  const isWanted = (fact: Fact): fact is Extract<Fact, { type: T }> => fact.type === type;
  return sign.type === 'fact' && isWanted(sign.fact) ? sign.fact : undefined;
}

export const isTimeout = (event: LogEvent): boolean => factIn(event, 'timerFired') !== undefined;

export const isTransferCandidacy = (event: LogEvent): boolean =>
  factIn(event, 'roleChanged')?.reason === 'leadershipTransfer';

export const namesLostLeader = (event: LogEvent): boolean => is('leaderLost')(event) && event.peer !== null;

/** Whether the event is a vote, a vote request or a newer term from its peer, which was therefore running. */
export const isAnswer = ({ sign, member, peer }: LogEvent): boolean =>
  peer !== null && peer !== member && ['fact', 'refusedVote', 'higherTerm'].includes(sign.type);

/** Returns the reports among the events that `member` could not be reached. */
export function reportsIn(events: readonly LogEvent[], member: Member | null): EventOf<'peerLost'>[] {
  return events.filter(is('peerLost')).filter(({ peer }) => peer === member);
}

export function termOf({ sign }: LogEvent): number | null {
  if (sign.type === 'fact') return 'term' in sign.fact ? sign.fact.term : null;
  return 'term' in sign ? (sign.term ?? null) : null;
}

export function leaderIn(event: LogEvent): Member | null {
  const { sign, member, peer } = event;
  if (sign.type === 'won' || factIn(event, 'roleChanged')?.role === 'leader') return member;
  return sign.type === 'follows' || factIn(event, 'leaderRecognised') ? peer : null;
}

export const hasLeader = (event: LogEvent): boolean => leaderIn(event) !== null || is('led')(event);

/** Returns the events after the last one that shows that the member had a leader. */
export function sinceLastLeader(events: readonly LogEvent[]): readonly LogEvent[] {
  const named = events.findLastIndex(hasLeader);
  const lost = events.findLastIndex(
    (event) =>
      (event.sign.type === 'leaderLost' && event.sign.timedOut === true) || isTransferCandidacy(event),
  );
  return events.slice(Math.max(named + 1, lost));
}

/** Returns the events after the member's last start, or all of them if they show none. */
export function sinceLastStart(events: readonly LogEvent[]): readonly LogEvent[] {
  return events.slice(events.findLastIndex(is('started')) + 1);
}

/** Whether the event is one that only a current or just-deposed leader logs. */
export function showsLeading({ sign, member, peer }: LogEvent): boolean {
  if (sign.type === 'higherTerm') return sign.term === undefined;
  if (sign.type === 'leaderLost') return peer === member;
  return sign.type === 'quorumLost' || sign.type === 'handingOver' || sign.type === 'deposed';
}
