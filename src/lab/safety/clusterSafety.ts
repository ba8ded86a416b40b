import type { StampedFact } from '../../shared/cluster/facts';
import type { LogReport } from '../../shared/cluster/logReport';
import { nodeLetter, type NodeId, type Term } from '../../shared/basics/ids';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { RaftHappening } from '../../shared/safety/raftEvent';
import { countsOf, type SafetyCounts, type SafetyReport } from '../../shared/safety/safetyReport';
import { happeningOf, termOf, usedVoteOf } from './raftFacts';
import { SafetyChecker } from './safetyChecker';

/** What a cluster tells of itself. */
export interface SafetyFeed {
  onFact(listener: (fact: StampedFact) => void): void;
  onLog(listener: (report: LogReport) => void): void;
  /** Called when all that a node has reported together was told. */
  onChange(listener: (node: NodeId) => void): void;
  onClient(listener: (event: ClientEvent) => void): void;
}

interface Reported {
  readonly atMs: number;
  readonly happening: RaftHappening;
}

/** Checks a running cluster from its start on. */
export class ClusterSafety {
  readonly #checker = new SafetyChecker();
  /** Each node's own, as far as it has told of it. */
  readonly #terms = new Map<NodeId, Term>();
  /** Up to this term each node's votes are known to have been on its disk. */
  readonly #votedUpTo = new Map<NodeId, Term>();
  /** A node reports facts and writes apart from each other: they are put in order when both are there. */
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
    // The snapshot that it starts with may be of a term that its last process never reported.
    if (started) this.#checker.take({ ...applied, node: nodeLetter(node) });
    else this.#note(node, { atMs: Infinity, happening: applied });
  }

  #take(node: NodeId): void {
    const reported = this.#reported.get(node);
    if (reported === undefined) return;
    this.#reported.delete(node);
    // Sorting keeps the order of those with the same time: facts come before what they made a node write.
    reported.sort((a, b) => (a.atMs < b.atMs ? -1 : a.atMs > b.atMs ? 1 : 0));
    const name = nodeLetter(node);
    // Its term may have risen since it applied, which makes the check weaker and never wrong.
    const term = this.#terms.get(node) ?? 0;
    for (const { atMs, happening } of reported) {
      // V8 is slow to add fields to a copy, so the copied fields come last.
      if (happening.type === 'applied') this.#checker.take({ node: name, term, ...happening });
      else if (Number.isFinite(atMs)) this.#checker.take({ node: name, atMs, ...happening });
      else this.#checker.take({ node: name, ...happening });
    }
  }
}
