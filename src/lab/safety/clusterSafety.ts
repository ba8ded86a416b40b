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
  /** The event's place in the node's own sequence. Fact number n has place n, and a write before it has n − 0.5. */
  readonly place: number;
  /** Shown in evidence only, and absent if unknown. Timestamps never decide the order. */
  readonly atMs: number | null;
  readonly happening: RaftHappening;
}

interface Report {
  /** Number of facts so far, including those that the checker does not need. */
  facts: number;
  readonly events: Reported[];
}

export class ClusterSafety {
  readonly #checker = new SafetyChecker();
  /** The highest current term that each node has reported. */
  readonly #terms = new Map<NodeId, Term>();
  /** Per node, the highest term up to which its votes are known to have been persisted. */
  readonly #votedUpTo = new Map<NodeId, Term>();
  /** Each node's current report. Facts and log writes arrive separately, and are merged once both are in. */
  readonly #reports = new Map<NodeId, Report>();

  constructor(feed: SafetyFeed) {
    feed.onFact(({ node, atMs, fact }) => {
      this.#terms.set(node, Math.max(this.#terms.get(node) ?? 0, termOf(fact)));
      const used = usedVoteOf(fact, node);
      if (used !== null && used.term > (this.#votedUpTo.get(used.voter) ?? 0))
        this.#votedUpTo.set(used.voter, used.term);
      const report = this.#reportOf(node);
      const happening = happeningOf(fact, node);
      if (happening !== null) report.events.push({ place: report.facts, atMs, happening });
      report.facts += 1;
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

  #reportOf(node: NodeId): Report {
    let report = this.#reports.get(node);
    if (report === undefined) this.#reports.set(node, (report = { facts: 0, events: [] }));
    return report;
  }

  #log({ node, started, writes, appliedIndex }: LogReport): void {
    if (started) {
      this.#take(node);
      this.#checker.forgetVotesAfter(nodeLetter(node), this.#votedUpTo.get(node) ?? 0);
    }
    for (const { fromIndex, afterSnapshot, terms, digests, durableMs: atMs, factsBefore } of writes) {
      const { events } = this.#reportOf(node);
      const place = factsBefore - 0.5;
      if (afterSnapshot && !started)
        events.push({ place, atMs, happening: { type: 'installedSnapshot', index: fromIndex - 1 } });
      const happening: RaftHappening = started
        ? { type: 'started', log: { afterIndex: fromIndex - 1, terms, digests } }
        : { type: 'wrote', fromIndex, terms, digests };
      events.push({ place, atMs, happening });
    }
    if (started) this.#take(node);
    if (appliedIndex === 0) return;
    const applied = { type: 'applied', index: appliedIndex } as const;
    // Pass no term at start-up: the node's snapshot may be from a term that its previous process never reported.
    if (started) this.#checker.take({ ...applied, node: nodeLetter(node) });
    else this.#reportOf(node).events.push({ place: Number.MAX_SAFE_INTEGER, atMs: null, happening: applied });
  }

  #take(node: NodeId): void {
    const reported = this.#reports.get(node)?.events;
    if (reported === undefined) return;
    this.#reports.delete(node);
    // The sort is stable, so writes between the same two facts keep their order.
    reported.sort((a, b) => a.place - b.place);
    const name = nodeLetter(node);
    // The node's term may have risen since it applied the entries. That weakens the check but causes no false alarm.
    const term = this.#terms.get(node) ?? 0;
    for (const { atMs, happening } of reported) {
      // The spread comes last, because V8 is slow to add fields to a spread copy.
      if (happening.type === 'applied') this.#checker.take({ node: name, term, ...happening });
      else if (atMs !== null) this.#checker.take({ node: name, atMs, ...happening });
      else this.#checker.take({ node: name, ...happening });
    }
  }
}
