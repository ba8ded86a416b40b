import { MAX_NODES, nodeLetter, type NodeId } from '../../src/shared/basics/ids';
import type { Fact } from '../../src/shared/cluster/facts';
import type { Message } from '../../src/node/raft/types';
import type { VirtualServer } from './virtualServer';

/** A leader may send one window of 16 parts, and repeat it once on the strength of an earlier answer. */
const MAX_UNANSWERED_PARTS = 32;
/** No server in these tests has a longer minimum election timeout, ms. */
const MAX_SILENCE_MS = 1000;
/** Two timeouts that are drawn at random are practically never this close, ms. */
const SAME_TIMEOUT_MS = 1e-9;

/** Checks of single servers, for mistakes that waste time or traffic without losing data. */
export class Conduct {
  readonly problems = new Set<string>();
  /** By link, within the sender's term: parts of snapshots since the sender last heard from the recipient. */
  readonly #unanswered = new Map<number, { readonly term: number; readonly parts: number }>();
  /** By link: when its last message arrived. */
  readonly #arrivedMs = new Map<number, number>();
  /** When each server last heard a leader; absent once it has been told to campaign. */
  readonly #heardMs = new Map<NodeId, number>();
  /** How long servers have waited for a leader before they stood for election. */
  readonly #waits: { readonly id: NodeId; readonly ms: number }[] = [];

  sent({ type, from, to, term }: Message): void {
    if (type !== 'InstallSnapshot') return;
    const before = this.#unanswered.get(link(from, to));
    const parts = before?.term === term ? before.parts + 1 : 1;
    this.#unanswered.set(link(from, to), { term, parts });
    if (parts > MAX_UNANSWERED_PARTS)
      this.problems.add(
        `${nodeLetter(from)} keeps sending a snapshot to ${nodeLetter(to)}, which is silent.`,
      );
  }

  delivered({ type, from, to }: Message, atMs: number): void {
    this.#arrivedMs.set(link(from, to), atMs);
    if (type === 'AppendEntries' || type === 'InstallSnapshot') this.#heardMs.set(to, atMs);
    else this.#unanswered.delete(link(to, from));
  }

  promoted(leader: NodeId, learner: NodeId, atMs: number): void {
    if (atMs - (this.#arrivedMs.get(link(learner, leader)) ?? -Infinity) > MAX_SILENCE_MS)
      this.problems.add(`${nodeLetter(leader)} gives a vote to ${nodeLetter(learner)}, which is silent.`);
  }

  /** Its next election is no timeout of its own. */
  toldToCampaign(id: NodeId): void {
    this.#heardMs.delete(id);
  }

  observed({ id, knowsItHasNoVote }: VirtualServer, fact: Fact, atMs: number): void {
    if (fact.type !== 'roleChanged' || (fact.role !== 'candidate' && fact.role !== 'preCandidate')) return;
    if (knowsItHasNoVote) this.problems.add(`${nodeLetter(id)} stands for election without a vote.`);
    const heardMs = this.#heardMs.get(id);
    if (fact.reason !== 'electionTimeout' || heardMs === undefined) return;
    const ms = atMs - heardMs;
    if (this.#waits.some((wait) => wait.id !== id && Math.abs(wait.ms - ms) < SAME_TIMEOUT_MS))
      this.problems.add('Election timeouts are not random: two servers have waited equally long.');
    this.#waits.push({ id, ms });
  }
}

function link(from: NodeId, to: NodeId): number {
  return from * MAX_NODES + to;
}
