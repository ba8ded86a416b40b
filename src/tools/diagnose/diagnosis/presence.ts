import { SLACK_MS } from './episode';
import { is, isAnswer, type EventOf } from './events';
import { eventsBetween, stretchAt, type LogEvent, type Member } from './member';

/** Whether the report may concern an attempt from before its peer last answered, and nothing else has failed since. */
export function isOutdated({ sign, peer, atMs }: EventOf<'peerLost'>, members: readonly Member[]): boolean {
  const { lagMs } = sign;
  if (lagMs === undefined) return false;
  return members.some((member) => {
    const news = eventsBetween(member, atMs - lagMs - SLACK_MS, atMs).findLast(
      (event) =>
        event.peer === peer &&
        (isAnswer(event) ||
          is('peerBack')(event) ||
          (is('peerLost')(event) && event.sign.lagMs === undefined)),
    );
    return news !== undefined && !is('peerLost')(news);
  });
}

/** Returns the member's events at whose time their peer was reachable again. */
export function returnsIn({ log }: Member, members: readonly Member[]): LogEvent[] {
  return (log?.events ?? []).filter((event) =>
    is('peerLost')(event) ? isOutdated(event, members) : is('peerBack')(event),
  );
}

/** Whether the member's next event after `fromMs` is its start, so that it was down until then. */
export function startsAfter(member: Member, fromMs: number, untilMs: number): boolean {
  return eventsBetween(member, fromMs + SLACK_MS, untilMs)[0]?.sign.type === 'started';
}

/** Whether no log shows the peer running from `fromMs` until the report, so that only other members tell its state. */
export function isUnloggedUntil(
  report: EventOf<'peerLost'>,
  fromMs: number,
  members: readonly Member[],
): boolean {
  const { peer, atMs, sign } = report;
  const failedMs = Math.max(fromMs + SLACK_MS, atMs - (sign.lagMs ?? 0) - SLACK_MS);
  return members.every((member) => {
    if (peer === null || !member.mayBe(peer)) return true;
    const stretch = stretchAt(member, failedMs);
    return stretch === null || stretch.fromMs > failedMs || stretch.toMs < fromMs + SLACK_MS;
  });
}
