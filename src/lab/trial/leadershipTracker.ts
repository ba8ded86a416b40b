import type { Role, StampedFact } from '../../shared/cluster/facts';
import { majorityOf, type NodeId } from '../../shared/basics/ids';

/** Who leads, and in which term. */
export interface Leadership {
  readonly leader: NodeId;
  readonly term: number;
}

/** A stable cluster: it has one leader, and every live follower has accepted a heartbeat of its term. */
export interface Stability extends Leadership {
  /** When the leader was elected, on the facts' axis (ms). */
  readonly electedMs: number;
  /** When the last live follower accepted the leader's first heartbeat (ms). */
  readonly sinceMs: number;
}

/** What is known of one node. */
interface NodeView {
  role: Role;
  term: number;
  /** Since when it has this role. */
  roleSinceMs: number;
  /** The leader that it last accepted a heartbeat of; 0 for none. */
  leader: NodeId;
  leaderTerm: number;
  recognisedMs: number;
}

/**
 * Works out from the nodes' facts who leads, in which term, and whether the cluster is stable. The facts of one node
 * must come in order. Those of different nodes may come in any order, as nodes report in batches.
 */
export class LeadershipTracker {
  /** Indexed by node id. */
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

  /** The node has crashed: its facts no longer hold. */
  forget(node: NodeId): void {
    this.#views[node] = undefined;
  }

  /** The highest term that any node has reported, 0 at first. */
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

  /**
   * The leader of the highest term, if a majority of the voters follows it; else null.
   * @param servers who may lead. A leader whose removal is committed is no voter.
   */
  followedBy(voters: readonly NodeId[], servers: readonly NodeId[]): Leadership | null {
    const led = this.leaderAmong(servers);
    if (led === null) return null;
    const following = voters.filter((node) => {
      if (node === led.leader) return true;
      const view = this.#views[node];
      if (view?.role !== 'follower' || view.term !== led.term) return false;
      return view.leader === led.leader && view.leaderTerm === led.term;
    });
    return following.length >= majorityOf(voters.length) ? led : null;
  }

  /** The stability of the cluster that consists of these nodes; null while it is not stable. */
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
