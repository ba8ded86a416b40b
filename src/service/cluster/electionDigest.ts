import { count, plural } from '../../shared/basics/format';
import { nodeLetter, type NodeId, type Term } from '../../shared/basics/ids';
import type { StampedFact } from '../../shared/cluster/facts';
import type { LabEvent } from '../../shared/cluster/labEvent';

const nothingYet = () => ({ started: 0, won: 0, fromTerm: Infinity, toTerm: 0, atMs: -Infinity });

/** Sums up the elections of a hectic cluster, whose single events would push all others out of the event log. */
export class ElectionDigest {
  #sums = nothingYet();
  #winner: { readonly node: NodeId; readonly term: Term } | null = null;

  add({ atMs, node, fact }: StampedFact): void {
    if (fact.type !== 'roleChanged' || (fact.role !== 'candidate' && fact.role !== 'leader')) return;
    const [sums, { term }] = [this.#sums, fact];
    sums[fact.role === 'leader' ? 'won' : 'started'] += 1;
    sums.fromTerm = Math.min(sums.fromTerm, term);
    sums.toTerm = Math.max(sums.toTerm, term);
    sums.atMs = Math.max(sums.atMs, atMs);
    if (fact.role === 'leader' && term > (this.#winner?.term ?? 0)) this.#winner = { node, term };
  }

  /** Returns one event for the elections since the last call, or null if there were none. */
  take(): Omit<LabEvent, 'sequence'> | null {
    const [{ started, won, fromTerm, toTerm, atMs }, winner] = [this.#sums, this.#winner];
    this.#sums = nothingYet();
    this.#winner = null;
    if (started + won === 0) return null;
    const terms = fromTerm === toTerm ? `Term ${toTerm}` : `Terms ${fromTerm}–${toTerm}`;
    const outcome =
      winner === null
        ? 'none won'
        : `${count(won)} won; ${nodeLetter(winner.node)} elected in term ${winner.term}`;
    const text = `${terms}: ${plural(started, 'election')} started, ${outcome}`;
    return { atMs, kind: 'election', node: null, text, marker: null };
  }
}
