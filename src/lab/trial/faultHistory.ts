import type { NodeId } from '../../shared/basics/ids';
import { connectedToMajority } from '../../shared/experiment/participants';
import { isCut } from '../cluster/linkFaults';
import type { RuledCluster } from '../faults/rules';

/** Which processes and links have faults, from one moment on. */
export interface FaultState {
  /** On the facts' axis. */
  readonly fromMs: number;
  /** Servers that have a process, paused ones included. */
  readonly up: ReadonlySet<NodeId>;
  readonly paused: ReadonlySet<NodeId>;
  /** Majorities are counted among these. */
  readonly voters: readonly NodeId[];
  /** Voters whose removal is pending. */
  readonly leaving: readonly NodeId[];
  readonly isCut: (from: NodeId, to: NodeId) => boolean;
}

/** The fault states of a trial, one after another. */
export class FaultHistory {
  readonly #states: [FaultState, ...FaultState[]];

  /** @param first holds until the first change */
  constructor(first: Omit<FaultState, 'fromMs'>) {
    this.#states = [{ ...first, fromMs: -Infinity }];
  }

  /** States are added in order of time. One that claims to be earlier than the last begins with it. */
  add(state: FaultState): void {
    this.#states.push({ ...state, fromMs: Math.max(state.fromMs, this.latest.fromMs) });
  }

  /** In order of time. The first begins at −Infinity. */
  get states(): readonly FaultState[] {
    return this.#states;
  }

  get latest(): FaultState {
    return this.#states.at(-1) ?? this.#states[0];
  }

  at(atMs: number): FaultState {
    return this.#states.findLast(({ fromMs }) => fromMs <= atMs) ?? this.#states[0];
  }

  /** All states that held at some time of the span, both ends included. */
  during(fromMs: number, untilMs: number): readonly FaultState[] {
    const first = this.#states.indexOf(this.at(fromMs));
    return this.#states.filter((state, i) => i >= first && state.fromMs <= untilMs);
  }
}

/** The present faults of a cluster. */
export function faultStateOf(cluster: RuledCluster): Omit<FaultState, 'fromMs'> {
  const { servers, processOf, links } = cluster;
  const { voters, pending } = cluster.membership;
  const serversThatAre = (...states: string[]): ReadonlySet<NodeId> =>
    new Set(servers.filter((id) => states.includes(processOf(id))));
  return {
    up: serversThatAre('running', 'paused'),
    paused: serversThatAre('paused'),
    voters,
    leaving: voters.filter((id) => pending.get(id) === 'remove'),
    isCut: (from, to) => isCut(links, from, to),
  };
}

/** Do messages pass between the two, both ways? */
export function connected({ isCut }: Pick<FaultState, 'isCut'>, a: NodeId, b: NodeId): boolean {
  return a === b || (!isCut(a, b) && !isCut(b, a));
}

/** Do both run, with messages passing between them both ways? */
export function canCommunicate(state: FaultState, a: NodeId, b: NodeId): boolean {
  return runs(state, a) && runs(state, b) && connected(state, a, b);
}

/** The servers for which recovery waits: the voters that run, are connected to a majority, and are to stay. */
export function liveServers(state: FaultState): readonly NodeId[] {
  const reaching = connectedToMajority(state.voters, (a, b) => canCommunicate(state, a, b));
  return reaching.filter((node) => !state.leaving.includes(node));
}

function runs({ up, paused }: FaultState, node: NodeId): boolean {
  return up.has(node) && !paused.has(node);
}
