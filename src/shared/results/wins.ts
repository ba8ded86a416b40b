import type { Proportion } from '../basics/estimates';
import { nodeLetter, serverIds, type NodeId } from '../basics/ids';
import { wilson } from '../basics/proportion';
import type { Experiment } from '../experiment/experiment';
import type { RunSummary } from './runStatistics';

/**
 * This file counts who wins elections, as JSON and CSV state it. A node cannot win the election after its own crash,
 * so each node's wins are a share of the trials in which another node was the leader.
 */

type Wins = NonNullable<RunSummary['wins']>;

/** The settings and conditions that can give one node an advantage over another. */
export interface NodeDifferences {
  readonly cluster: Pick<Experiment['cluster'], 'places'>;
  readonly conditions: Pick<Experiment['conditions'], 'nodeTimeouts' | 'slowDisks' | 'links' | 'down'>;
}

export function nodesDiffer({ cluster, conditions }: NodeDifferences): boolean {
  const { nodeTimeouts, slowDisks, links } = conditions;
  return Boolean(cluster.places) || nodeTimeouts.length + slowDisks.length + links.length > 0;
}

export class WinTally {
  #trials = 0;
  // Both lists are indexed by node id − 1.
  readonly #led: number[] = [];
  readonly #won: number[] = [];

  /** @param newLeader null if the trial elected nobody, as `oldLeader` is in a cold start */
  add(nodes: number, oldLeader: NodeId | null, newLeader: NodeId | null): void {
    while (this.#won.length < nodes) this.#won.push(0);
    this.#trials += 1;
    if (oldLeader !== null) this.#led[oldLeader - 1] = (this.#led[oldLeader - 1] ?? 0) + 1;
    if (newLeader !== null && newLeader !== oldLeader && newLeader <= nodes)
      this.#won[newLeader - 1] = (this.#won[newLeader - 1] ?? 0) + 1;
  }

  statistics(): { readonly wins?: Wins } {
    if (this.#won.every((won) => won === 0)) return {};
    const wins = this.#won.map((won, at) => ({ won, trials: this.#trials - (this.#led[at] ?? 0) }));
    return { wins };
  }
}

export interface Winner {
  readonly node: NodeId;
  readonly share: Proportion;
}

/** Returns the share of each node that could win a trial. Empty if all nodes and links are alike. */
export function winnersOf(of: NodeDifferences, { wins = [] }: Pick<RunSummary, 'wins'>): Winner[] {
  if (!nodesDiffer(of)) return [];
  return wins
    .map(({ won, trials }, at) => ({ node: at + 1, share: wilson(won, trials) }))
    .filter(({ node, share }) => share.n > 0 && (share.successes > 0 || !of.conditions.down.includes(node)));
}

/** The inverse of `winnersOf`. A node that is not among the winners has no trials. */
export function winsOf(winners: readonly Winner[]): Wins {
  return serverIds(winners.at(-1)?.node ?? 0).map((id) => {
    const { successes = 0, n = 0 } = winners.find(({ node }) => node === id)?.share ?? {};
    return { won: successes, trials: n };
  });
}

/** Formats winners for a CSV field, as `A=1 B=0.125`. */
export function winnersInCsv(winners: readonly Winner[]): string | null {
  const shares = winners.map(
    ({ node, share }) => `${nodeLetter(node)}=${Number(share.value?.toPrecision(4))}`,
  );
  return shares.join(' ') || null;
}
