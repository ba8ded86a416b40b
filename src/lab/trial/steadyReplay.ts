import type { StampedFact } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';
import { connected, exchangesMessages, type FaultHistory } from './faultHistory';
import { SteadyObserver, type SteadyObservation, type ObservedCluster } from './steadyObserver';

/** Events and faults recorded while observing a cluster of real nodes. All times use the node events' clock. */
export interface RecordedObservation extends Pick<
  ObservedCluster,
  'causeOfMissedHeartbeat' | 'causeOfQuorumLoss'
> {
  readonly servers: readonly NodeId[];
  /** Node events in any order, starting from a known cluster state. */
  readonly facts: readonly StampedFact[];
  readonly faultHistory: FaultHistory;
  readonly fromMs: number;
  readonly untilMs: number;
}

/** Sorts recorded node events by time and replays them through a `SteadyObserver`. */
export function replayObservation(observed: RecordedObservation): {
  readonly observation: SteadyObservation;
  /** The final leader (null unless it counts) and the highest term. */
  readonly ledBy: { readonly leader: NodeId | null; readonly term: number };
} {
  const { servers, facts, faultHistory, fromMs, untilMs, causeOfMissedHeartbeat, causeOfQuorumLoss } =
    observed;
  let state = faultHistory.at(-Infinity);
  const observer = new SteadyObserver(servers, {
    voters: () => state.voters,
    lives: (node) => state.up.has(node),
    connected: (a, b) => connected(state, a, b),
    exchangesMessages: (a, b) => exchangesMessages(state, a, b),
    causeOfMissedHeartbeat,
    causeOfQuorumLoss,
  });
  observer.begin(fromMs);
  const later = faultHistory.states.slice(1);
  const advanceTo = (atMs: number): void => {
    for (let next = later[0]; next !== undefined && next.fromMs <= atMs; next = later[0]) {
      for (const node of state.up) if (!next.up.has(node)) observer.crashed(node, next.fromMs);
      state = next;
      observer.faultsChanged(next.fromMs);
      later.shift();
    }
  };
  for (const fact of facts.toSorted((a, b) => a.atMs - b.atMs)) {
    if (fact.atMs >= untilMs) break;
    advanceTo(fact.atMs);
    observer.observe(fact);
  }
  advanceTo(untilMs);
  return {
    observation: observer.end(untilMs),
    ledBy: { leader: observer.followed?.leader ?? null, term: observer.term },
  };
}
