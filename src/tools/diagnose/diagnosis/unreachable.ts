import { inSeries } from '../../../shared/basics/format';
import type { UnreachableMember } from '../../../shared/diagnosis/findings';
import { REJECTION } from '../logs/errorWordings';
import { RETRY_MS } from './complaints';
import { is, isTimeout, leaderIn, termOf, type EventOf } from './events';
import { quoted, type LogEvent, type Member } from './member';
import { isOutdated } from './presence';

type Report = EventOf<'peerLost'>;
export type PeerReports = readonly [name: string, reports: readonly Report[]];

/** Time after a member's start in which connection failures are ignored, since its peers may be starting too. */
const STARTING_MS = 30_000;
const ADDRESS = /dial tcp (?:\S+->)?(\S+:\d+)/;

/** Groups the `peerLost` events by the peer's name. Of two peers that may be one server, only one is kept. */
export function byPeer(events: readonly LogEvent[]): Map<string, Report[]> {
  const groups = [...Map.groupBy(events.filter(is('peerLost')), ({ peer }) => peer)];
  const kept: Member[] = [];
  for (const [peer] of groups.toSorted(([, a], [, b]) => Number(isRefused(b)) - Number(isRefused(a))))
    if (peer !== null && !kept.some(peer.mayBe)) kept.push(peer);
  return new Map(
    groups.flatMap(([peer, own]) => (peer !== null && kept.includes(peer) ? [[peer.name, own]] : [])),
  );
}

export const isRefused = (reports: readonly Report[]): boolean =>
  reports.some(({ sign }) => sign.how === 'refused');

export const isSilent = (reports: readonly Report[]): boolean =>
  reports.length > 0 && reports.every(({ sign }) => sign.how === 'silent');

/** Whether the peer rejected a call, and has not gone since. */
export function isRejected(reports: readonly Report[]): boolean {
  const place = reports.findLastIndex(({ line }) => REJECTION.test(line.text));
  return place >= 0 && !isRefused(reports.slice(place));
}

/** Says how each peer failed, such as "m2 refused connections and m3 did not respond". */
export function failuresInWords(reports: readonly PeerReports[]): string {
  const byFailure = Map.groupBy(reports, ([, own]) => {
    if (isRejected(own)) return 'answered only with errors';
    return isRefused(own) ? 'refused connections' : 'did not respond';
  });
  return inSeries([...byFailure].map(([how, own]) => `${inSeries(own.map(([name]) => name).sort())} ${how}`));
}

/** The peers that members were still failing to reach when their logs ended. */
export function unreachableIn(members: readonly Member[]): UnreachableMember[] {
  const recent = members.flatMap(({ log }) => {
    const events = log?.events ?? [];
    const start = events.findLast(({ sign }) => ['started', 'bootstrapping'].includes(sign.type));
    const startMs = start?.atMs ?? -Infinity;
    const endMs = log?.span?.toMs ?? 0;
    if (events.some((event) => is('stopping')(event) && event.atMs > startMs)) return [];
    return events.filter(({ atMs }) => atMs > startMs + STARTING_MS && atMs >= endMs - RETRY_MS);
  });
  return [...byPeer(recent)].flatMap(([name, reports]) => {
    const last = reports.reduce((a, b) => (b.atMs > a.atMs ? b : a));
    const { peer, sign, line } = last;
    const answers = ({ sign: later }: LogEvent): boolean =>
      later.type === 'peerBack' && later.isPortOnly ? sign.how === 'refused' : later.type !== 'peerLost';
    const isBack =
      isOutdated(last, members) ||
      (peer?.log?.span?.toMs ?? -Infinity) >= last.atMs ||
      // The peer is back if the reporting leader won again later without reporting it again.
      (sign.forMs !== undefined &&
        recent.some((event) => event.atMs > last.atMs && leaderIn(event) === last.member)) ||
      recent.some((event) => event.atMs >= last.atMs && event.peer === peer && answers(event));
    // A single closed connection or a failed inactivity probe does not show that a member is down.
    const isLasting =
      isRefused(reports) || (sign.how === 'silent' && !line.text.includes('inactivity probe'));
    if (isBack || !isLasting || isRejected(reports) || peer?.isRemoved === true) return [];
    const address = ADDRESS.exec(line.text)?.[1];
    const member = address === undefined || address === name ? name : `${name} (${address})`;
    return [{ member, isRefused: isRefused(reports), evidence: quoted([last]) }];
  });
}

/** Returns the names of members that timed out repeatedly and then rejoined their previous leader in the same term. */
export function cutOffIn(members: readonly Member[]): string[] {
  const foundAgain = ({ log }: Member): boolean => {
    let [known, timeouts]: [LogEvent | undefined, number] = [undefined, 0];
    for (const event of log?.events ?? []) {
      if (isTimeout(event)) timeouts += 1;
      else if (is('started')(event)) known = undefined;
      else if (leaderIn(event) !== null) {
        if (timeouts > 1 && known && termOf(event) !== null && termOf(event) === termOf(known)) return true;
        [known, timeouts] = [event, 0];
      }
    }
    return false;
  };
  return members.filter(foundAgain).map(({ name }) => name);
}
