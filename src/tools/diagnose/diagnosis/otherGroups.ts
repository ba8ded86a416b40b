import type { GroupElections } from '../../../shared/diagnosis/findings';
import { NEARBY_MS, type Cluster } from './episode';
import { is } from './events';
import { placeAfter, type LogEvent } from './member';

/** Time after a server's start in which a Raft group's first election counts as startup and is not reported. */
const STARTING_MS = 60_000;

/**
 * Counts the elections of NATS streams and consumers. Their logs name only the winner, so no cause is given.
 * @param events all members' events, in time order
 */
export function otherGroupsIn({ stalls }: Cluster, events: readonly LogEvent[]): GroupElections[] {
  const starts = events.filter(is('started'));
  const allStalls = [...stalls.values()].flat().sort((a, b) => a.atMs - b.atMs);
  const follows = (earlier: readonly { readonly atMs: number }[], atMs: number, withinMs: number): boolean =>
    atMs - (earlier[placeAfter(earlier, atMs) - 1]?.atMs ?? -Infinity) <= withinMs;
  const groups = new Map<string, GroupElections>();
  for (const { atMs, sign } of events.filter(is('leadsGroup'))) {
    const { group } = sign;
    const { elections = 0, afterStall = 0 } = groups.get(group) ?? {};
    const added = Number(groups.has(group) || !follows(starts, atMs, STARTING_MS));
    const stalled = follows(allStalls, atMs, NEARBY_MS) ? added : 0;
    groups.set(group, { group, elections: elections + added, afterStall: afterStall + stalled });
  }
  return [...groups.values()]
    .filter(({ elections }) => elections > 0)
    .sort((a, b) => b.elections - a.elections);
}
