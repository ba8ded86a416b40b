import type { Role, StampedFact } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';

export interface Leadership {
  readonly leader: NodeId;
  readonly term: number;
}

/** A stable cluster: it has one leader, and every live follower has accepted a heartbeat of its term. */
export interface Stability extends Leadership {
  /** Time at which the leader was elected, in ms on the same clock as node events. */
  readonly electedMs: number;
  /** When the last live follower accepted the leader's first heartbeat (ms). */
  readonly sinceMs: number;
}

/** A node's role, term and known leader, as derived from its reported events. */
interface NodeView {
  role: Role;
  term: number;
  roleSinceMs: number;
  /** The leader whose heartbeat the node last accepted, or 0 if none. */
  leader: NodeId;
  leaderTerm: number;
  recognisedMs: number;
}

/**
 * Derives the leader, the term and the cluster's stability from node events. Each node's events must arrive in order.
 * Events of different nodes may be interleaved in any order, since nodes report in batches.
 */
export class LeadershipTracker {
  /** The last known state of each node, indexed by node id. */
  readonly #views: (NodeView | undefined)[] = [];

  observe({ atMs, node, fact }: StampedFact): void {
    const { type } = fact;
    if (type === 'roleChanged') {
      const view = this.#view(node);
      view.role = fact.role;
      view.term = fact.term;
      view.roleSinceMs = atMs;
    } else if (type === 'termAdvanced') {
      this.#view(node).term = fact.term;
    } else if (type === 'leaderRecognised') {
      const view = this.#view(node);
      view.term = fact.term;
      view.leader = fact.leader;
      view.leaderTerm = fact.term;
      view.recognisedMs = atMs;
    }
  }

  forget(node: NodeId): void {
    this.#views[node] = undefined;
  }

  /** The highest term reported by any node that has not crashed since, or 0 if there is none. */
  get term(): number {
    return this.#views.reduce((highest, view) => Math.max(highest, view?.term ?? 0), 0);
  }

  /** The leader of the highest term among `live`; null when none of them leads. */
  leaderAmong(live: readonly NodeId[]): Leadership | null {
    let found: Leadership | null = null;
    for (const node of live) {
      const view = this.#views[node];
      if (view?.role === 'leader' && view.term > (found?.term ?? -1))
        found = { leader: node, term: view.term };
    }
    return found;
  }

  /** Whether a node is this leader, or follows it in its term. */
  follows(node: NodeId, { leader, term }: Leadership): boolean {
    if (node === leader) return true;
    const view = this.#views[node];
    return (
      view?.role === 'follower' && view.term === term && view.leader === leader && view.leaderTerm === term
    );
  }

  /** Returns the leader and the time since which all `live` nodes have followed it, or null if they do not. */
  stability(live: readonly NodeId[]): Stability | null {
    const led = this.leaderAmong(live);
    if (led === null) return null;
    const electedMs = this.#view(led.leader).roleSinceMs;
    let sinceMs = electedMs;
    for (const node of live) {
      if (node === led.leader) continue;
      const view = this.#views[node];
      if (view?.role !== 'follower' || view.term !== led.term) return null;
      if (view.leader !== led.leader || view.leaderTerm !== led.term) return null;
      sinceMs = Math.max(sinceMs, view.recognisedMs, view.roleSinceMs);
    }
    return { leader: led.leader, term: led.term, electedMs, sinceMs };
  }

  #view(node: NodeId): NodeView {
    return (this.#views[node] ??= {
      role: 'follower',
      term: 0,
      roleSinceMs: -Infinity,
      leader: 0,
      leaderTerm: 0,
      recognisedMs: -Infinity,
    });
  }
}
