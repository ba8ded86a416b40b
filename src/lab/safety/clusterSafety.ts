import type { StampedFact } from '../../shared/cluster/facts';
import type { LogReport } from '../../shared/cluster/logReport';
import { nodeLetter, type NodeId, type Term } from '../../shared/basics/ids';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { RaftHappening } from '../../shared/safety/raftEvent';
import { countsOf, type SafetyCounts, type SafetyReport } from '../../shared/safety/safetyReport';
import { happeningOf, termOf, usedVoteOf } from './raftFacts';
import { SafetyChecker } from './safetyChecker';

export interface SafetyFeed {
  onFact(listener: (fact: StampedFact) => void): void;
  onLog(listener: (report: LogReport) => void): void;
  /** Subscribes to the end of each node report, after all its facts and log writes have been delivered. */
  onChange(listener: (node: NodeId) => void): void;
  onClient(listener: (event: ClientEvent) => void): void;
}

interface Reported {
  readonly atMs: number;
  readonly happening: RaftHappening;
}

export class ClusterSafety {
  readonly #checker = new SafetyChecker();
  /** The highest current term that each node has reported. */
  readonly #terms = new Map<NodeId, Term>();
  /** Per node, the highest term up to which its votes are known to have been persisted. */
  readonly #votedUpTo = new Map<NodeId, Term>();
  /** Buffered events per node. Facts and log writes arrive separately, and are sorted by time once both are in. */
  readonly #reported = new Map<NodeId, Reported[]>();

  constructor(feed: SafetyFeed) {
    feed.onFact(({ node, atMs, fact }) => {
      this.#terms.set(node, Math.max(this.#terms.get(node) ?? 0, termOf(fact)));
      const used = usedVoteOf(fact, node);
      if (used !== null && used.term > (this.#votedUpTo.get(used.voter) ?? 0))
        this.#votedUpTo.set(used.voter, used.term);
      const happening = happeningOf(fact, node);
      if (happening !== null) this.#note(node, { atMs, happening });
    });
    feed.onLog((report) => {
      this.#log(report);
    });
    feed.onChange((node) => {
      this.#take(node);
    });
    feed.onClient((event) => {
      this.#checker.take(event);
    });
  }

  get report(): SafetyReport {
    return this.#checker.report;
  }

  get counts(): SafetyCounts {
    return countsOf(this.report);
  }

  #note(node: NodeId, reported: Reported): void {
    const all = this.#reported.get(node);
    if (all === undefined) this.#reported.set(node, [reported]);
    else all.push(reported);
  }

  #log({ node, started, writes, appliedIndex }: LogReport): void {
    if (started) {
      this.#take(node);
      this.#checker.forgetVotesAfter(nodeLetter(node), this.#votedUpTo.get(node) ?? 0);
    }
    for (const { fromIndex, afterSnapshot, terms, digests, durableMs } of writes) {
      if (afterSnapshot && !started)
        this.#note(node, {
          atMs: durableMs ?? -Infinity,
          happening: { type: 'installedSnapshot', index: fromIndex - 1 },
        });
      const happening: RaftHappening = started
        ? { type: 'started', log: { afterIndex: fromIndex - 1, terms, digests } }
        : { type: 'wrote', fromIndex, terms, digests };
      this.#note(node, { atMs: durableMs ?? -Infinity, happening });
    }
    if (started) this.#take(node);
    if (appliedIndex === 0) return;
    const applied = { type: 'applied', index: appliedIndex } as const;
    // Pass no term at start-up: the node's snapshot may be from a term that its previous process never reported.
    if (started) this.#checker.take({ ...applied, node: nodeLetter(node) });
    else this.#note(node, { atMs: Infinity, happening: applied });
  }

  #take(node: NodeId): void {
    const reported = this.#reported.get(node);
    if (reported === undefined) return;
    this.#reported.delete(node);
    // The sort is stable, so at equal times facts stay before the writes they caused.
    reported.sort((a, b) => (a.atMs < b.atMs ? -1 : a.atMs > b.atMs ? 1 : 0));
    const name = nodeLetter(node);
    // The node's term may have risen since it applied the entries. That weakens the check but causes no false alarm.
    const term = this.#terms.get(node) ?? 0;
    for (const { atMs, happening } of reported) {
      // The spread comes last, because V8 is slow to add fields to a spread copy.
      if (happening.type === 'applied') this.#checker.take({ node: name, term, ...happening });
      else if (Number.isFinite(atMs)) this.#checker.take({ node: name, atMs, ...happening });
      else this.#checker.take({ node: name, ...happening });
    }
  }
}
