import type { NodeId } from '../../shared/basics/ids';
import { connectedToMajority } from '../../shared/experiment/participants';
import { conditionsOf, isCut } from '../cluster/linkFaults';
import type { RuledCluster } from '../faults/rules';

/** The state of a cluster's processes, links and membership from a given time until the next change. */
export interface FaultState {
  /** Time at which this fault state began, in ms on the same clock as node events. */
  readonly fromMs: number;
  /** Servers that are running or paused. */
  readonly up: ReadonlySet<NodeId>;
  readonly paused: ReadonlySet<NodeId>;
  /** The voting members, among which majorities are counted. */
  readonly voters: readonly NodeId[];
  /** Voters whose removal is pending. */
  readonly leaving: readonly NodeId[];
  readonly isCut: (from: NodeId, to: NodeId) => boolean;
  /** Whether nothing gets through a link, even if it is not cut: it loses everything, or its sender's disk silences it. */
  readonly isSilent: (from: NodeId, to: NodeId) => boolean;
}

/** The chronological sequence of a cluster's fault states during a trial. */
export class FaultHistory {
  readonly #states: [FaultState, ...FaultState[]];

  /** @param first the initial fault state, which holds until the first change */
  constructor(first: Omit<FaultState, 'fromMs'>) {
    this.#states = [{ ...first, fromMs: -Infinity }];
  }

  /** Appends a fault state. A `fromMs` earlier than the previous state's is raised to that state's start. */
  add(state: FaultState): void {
    this.#states.push({ ...state, fromMs: Math.max(state.fromMs, this.latest.fromMs) });
  }

  /** All fault states in chronological order. The first begins at −Infinity. */
  get states(): readonly FaultState[] {
    return this.#states;
  }

  get latest(): FaultState {
    return this.#states.at(-1) ?? this.#states[0];
  }

  at(atMs: number): FaultState {
    return this.#states.findLast(({ fromMs }) => fromMs <= atMs) ?? this.#states[0];
  }

  /** Returns the fault states in effect at any time from `fromMs` to `untilMs`, inclusive. */
  during(fromMs: number, untilMs: number): readonly FaultState[] {
    const first = this.#states.indexOf(this.at(fromMs));
    return this.#states.filter((state, i) => i >= first && state.fromMs <= untilMs);
  }
}

/** @param isSilenced whether a node's disk keeps it from sending now; see `isSilencedByDisk` */
export function faultStateOf(
  cluster: RuledCluster,
  isSilenced: (node: NodeId) => boolean = () => false,
): Omit<FaultState, 'fromMs'> {
  const { servers, processOf, links } = cluster;
  const { voters, pending } = cluster.membership;
  const serversThatAre = (...states: string[]): ReadonlySet<NodeId> =>
    new Set(servers.filter((id) => states.includes(processOf(id))));
  const silenced = servers.filter(isSilenced);
  return {
    up: serversThatAre('running', 'paused'),
    paused: serversThatAre('paused'),
    voters,
    leaving: voters.filter((id) => pending.get(id) === 'remove'),
    isCut: (from, to) => isCut(links, from, to),
    isSilent: (from, to) => silenced.includes(from) || conditionsOf(links, from, to)?.loss === 1,
  };
}

/** Returns true if neither direction of the link between two nodes is cut. */
export function connected({ isCut }: Pick<FaultState, 'isCut'>, a: NodeId, b: NodeId): boolean {
  return a === b || (!isCut(a, b) && !isCut(b, a));
}

/** Returns true if both nodes are running and the link between them works in both directions. */
export function canCommunicate(state: FaultState, a: NodeId, b: NodeId): boolean {
  return runs(state, a) && runs(state, b) && connected(state, a, b);
}

/** Like `canCommunicate`, but false also if the link is silent in either direction. */
export function exchangesMessages(state: FaultState, a: NodeId, b: NodeId): boolean {
  return canCommunicate(state, a, b) && !state.isSilent(a, b) && !state.isSilent(b, a);
}

/** Returns the voters that recovery waits for: running, connected to a majority, and not being removed. */
export function liveServers(state: FaultState): readonly NodeId[] {
  const reaching = connectedToMajority(state.voters, (a, b) => canCommunicate(state, a, b));
  return reaching.filter((node) => !state.leaving.includes(node));
}

function runs({ up, paused }: FaultState, node: NodeId): boolean {
  return up.has(node) && !paused.has(node);
}
