import { duration, inSeries } from '../../../shared/basics/format';
import type { Cluster } from './episode';
import { hasLeader, is, sinceLastStart } from './events';
import type { LogEvent } from './member';
import { LASTING_MS, outageOf } from './outage';
import type { Loss, Trouble } from './verdict';

/** This file covers a JetStream server without a metadata leader, which logs no election timeouts at level info. */

const isStart = (event: LogEvent): boolean => is('started')(event) || is('bootstrapping')(event);

/**
 * Returns a member's first report that it has no metadata leader, if that lasted longer than an ordinary election.
 *
 * @param events the member's events since it last had a leader
 */
export function lastingLackIn(events: readonly LogEvent[]): LogEvent | undefined {
  const report = sinceLastStart(events).find(is('leaderLost'));
  if (report === undefined) return undefined;
  const startMs = events.findLast(isStart)?.atMs ?? Infinity;
  const endMs = sinceLastStart(events).find(is('stopping'))?.atMs ?? report.member.log?.span?.toMs ?? 0;
  const hasWaited = report.atMs <= endMs && endMs - startMs >= LASTING_MS;
  return hasWaited || outageOf('nats', events) !== null ? report : undefined;
}

/** Whether these are JetStream logs that show no metadata leader at any time. */
export function lacksMetaLeader({ system, members }: Cluster): boolean {
  return system === 'nats' && !members.some(({ log }) => log?.events.some(hasLeader));
}

/** Describes members that started and found no metadata leader. Null if any log shows one, which was then lost. */
export function neverLed(cluster: Cluster, troubles: readonly Trouble[]): Loss | null {
  if (!lacksMetaLeader(cluster)) return null;
  const starts = troubles.flatMap(({ events }) => events.findLast(isStart) ?? []);
  if (starts.length === 0 || troubles.some(({ exit }) => exit !== undefined)) return null;
  const names = inSeries(starts.map(({ member }) => member.name));
  const outageMs = Math.max(...troubles.map(({ events }) => outageOf('nats', events)?.ms ?? 0));
  const length = outageMs === 0 ? '' : ` for at least ${duration(outageMs, 'rough')}`;
  return {
    summary: `the ${starts.length > 1 ? 'members' : 'member'} ${names} had no metadata leader${length}, and never logged one after starting`,
    what: 'a start without a metadata leader',
    candidates: ['startup', 'partition'],
    wouldDecide: `Check that a majority of the servers is running with JetStream enabled and the same cluster name, and that the routes of ${names} reach them.`,
    ...(outageMs > 0 && { outageMs }),
    evidence: [...starts, ...troubles.map(({ events }) => events.findLast(is('leaderLost')))],
  };
}
