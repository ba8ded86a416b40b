import { unreachable } from '../../shared/basics/errors';
import type { LogIndex, Term } from '../../shared/basics/ids';
import type { EntryMarks, RaftEvent, RaftEventOf } from '../../shared/safety/raftEvent';
import type { SafetyReport } from '../../shared/safety/safetyReport';
import type { SafetyProperty, Violation } from '../../shared/safety/violation';
import { CommittedLog } from './committedLog';
import { Elections } from './elections';
import type { Told } from './evidence';
import { LeaderAppendOnly } from './leaderAppendOnly';
import { LeaderCompleteness } from './leaderCompleteness';
import { LogMatching } from './logMatching';
import { Quorums } from './quorums';
import { Retention, type RetentionOptions } from './retention';
import { ServerRecord } from './serverRecord';
import { UndatedCommits } from './undatedCommits';
import { ViolationList } from './violationList';

/** The safety properties whose checks need old log entries. */
const OF_ENTRIES = ['leaderAppendOnly', 'logMatching', 'leaderCompleteness', 'stateMachineSafety'] as const;

export interface RaftCheckerOptions extends RetentionOptions {
  /** Whether the events come from a recorded trace. If so, verdicts are complete only after `end`. */
  readonly isTrace?: boolean;
  /** All voters of the cluster. Implies `isTrace`. */
  readonly members?: readonly string[] | undefined;
}

/**
 * Checks the five properties of the Raft paper's Figure 3, One Vote and, if the members are known, quorums. Each
 * server's events must arrive in order, but servers may interleave freely: a server's state follows from its own
 * events, and each property compares what any two servers reported. A very long trace is checked only against recent
 * entries. For a live cluster, checks are limited to recent entries and terms, and to `applied` events with a `term`.
 */
export class RaftChecker {
  readonly #isTrace: boolean;
  readonly #retention: Retention;
  readonly #servers = new Map<string, ServerRecord>();
  readonly #violations = new ViolationList();
  readonly #matching = new LogMatching(this.#violations);
  readonly #committed = new CommittedLog(this.#violations);
  readonly #undated = new UndatedCommits();
  readonly #elections: Elections;
  readonly #appendOnly: LeaderAppendOnly;
  readonly #completeness: LeaderCompleteness;
  readonly #quorums: Quorums;
  readonly #truncated = new Set<string>();
  /** Every term that occurs in the trace. Empty for a live cluster. */
  readonly #terms = new Set<Term>();
  #hasStepDowns = false;
  #hasEnded = false;
  #order = 0;

  constructor({ isTrace = false, members, ...limits }: RaftCheckerOptions = {}) {
    this.#isTrace = isTrace || members !== undefined;
    this.#retention = new Retention(this.#isTrace, limits);
    this.#elections = new Elections(this.#violations, this.#isTrace);
    this.#appendOnly = new LeaderAppendOnly(this.#violations, this.#isTrace);
    this.#completeness = new LeaderCompleteness(this.#violations, this.#committed, this.#isTrace);
    this.#quorums = new Quorums(this.#violations, members ?? []);
  }

  /** A capped, append-only list of violations in order of discovery. It always has the first of each property. */
  get violations(): readonly Violation[] {
    return this.#violations.listed;
  }

  /** Number of distinct violations, including those omitted from the capped list. */
  get violationCount(): number {
    return this.#violations.count;
  }

  get occurrences(): SafetyReport['occurrences'] {
    return this.#violations.occurrences;
  }

  get checked(): Omit<SafetyReport['checked'], 'linearizability'> {
    return {
      electionSafety: this.#elections.checked.electionSafety,
      leaderAppendOnly: this.#appendOnly.checked,
      logMatching: this.#matching.checked,
      leaderCompleteness: this.#completeness.checked,
      stateMachineSafety: this.#committed.checked,
      oneVote: this.#elections.checked.oneVote,
      ...(this.#quorums.hasMembers && this.#quorums.checked),
    };
  }

  get incomplete(): readonly SafetyProperty[] {
    const incomplete = new Set<SafetyProperty>(this.#quorums.incomplete);
    const { hasForgotten, hasMissed } = this.#retention;
    if (this.#completeness.isIncomplete || (hasForgotten && !this.#undated.isEmpty))
      incomplete.add('leaderCompleteness');
    if (hasForgotten && this.#quorums.hasMembers) incomplete.add('commitQuorum');
    if (hasMissed && this.#isTrace) for (const property of OF_ENTRIES) incomplete.add(property);
    return [...incomplete];
  }

  /** Returns why this event is inconsistent with the earlier events, or null if it is consistent. */
  contradiction(event: RaftEvent): string | null {
    const lastIndex = this.#servers.get(event.node)?.log.lastIndex ?? 0;
    if (event.type === 'wrote' && event.fromIndex > lastIndex + 1)
      return `${event.node} writes entry ${event.fromIndex}, but its log ends at ${lastIndex}`;
    if (event.type === 'applied' && event.index > lastIndex)
      return `${event.node} applies entry ${event.index}, but its log ends at ${lastIndex}`;
    return this.#quorums.contradiction(event);
  }

  take(event: RaftEvent): void {
    this.#order += 1;
    const order = this.#order;
    const server = this.#serverOf(event);
    if (this.#isTrace) this.#quorums.take(event);
    switch (event.type) {
      case 'started':
        server.leads = null;
        server.lastStart = { order, event };
        if (event.log === undefined) return;
        this.#noteEntryTerms(server, event.log);
        this.#replaceLog(server, { order, event }, event.log.afterIndex + 1, event.log);
        this.#compact(server, event.log.afterIndex);
        return;
      case 'crashed':
        server.leads = null;
        return;
      case 'steppedDown':
        server.leads = null;
        this.#hasStepDowns = true;
        return;
      case 'voted':
        this.#noteCurrentTerm(server, event.term);
        this.#elections.vote(server, { order, event });
        return;
      case 'becameLeader':
        this.#noteCurrentTerm(server, event.term);
        server.leads = { order, event };
        this.#retention.needs(Math.max(server.appliedIndex, server.highestSnapshot) + 1);
        this.#elections.elect(server.leads, this.#servers);
        this.#completeness.elect(server, server.leads);
        server.changedFrom = Infinity;
        return;
      case 'wrote':
        this.#write(server, { order, event });
        return;
      case 'applied':
        this.#apply(server, { order, event });
        return;
      case 'installedSnapshot':
        // A snapshot beyond the node's applied index must come from another leader, so the node no longer leads.
        if (event.index > server.highestApplied) server.leads = null;
        this.#compact(server, event.index);
        server.mayEndAt = event.index;
        return;
      default:
        unreachable(event);
    }
  }

  forgetVotesAfter(node: string, term: Term): void {
    const votes = this.#servers.get(node)?.votes;
    for (const later of votes?.keys() ?? []) if (later > term) votes?.delete(later);
  }

  /** Marks a node's trace as cut off, so that its later events are treated as missing. */
  truncated(node: string): void {
    this.#truncated.add(node);
  }

  /** Runs the checks that need the whole trace. Does nothing for a live cluster. */
  end(): void {
    if (!this.#isTrace || this.#hasEnded) return;
    this.#hasEnded = true;
    const terms = this.#truncated.size === 0 ? this.#terms : null;
    const highestTerm = terms === null ? Infinity : [...terms].reduce((a, b) => Math.max(a, b), 0);
    const hasStepDowns = this.#hasStepDowns;
    this.#appendOnly.end((term) => !hasStepDowns && term < highestTerm);
    const { leaders } = this.#completeness;
    for (const { commit, fromIndex, toIndex, last } of this.#undated.dated({
      leaders,
      terms,
      hasStepDowns,
    })) {
      for (let entry = last; entry !== null && entry.index >= fromIndex; entry = entry.previous)
        this.#committed.date(entry, commit);
      this.#completeness.commit(commit, fromIndex, toIndex);
    }
    this.#completeness.checkAll();
    this.#quorums.end({
      servers: this.#servers,
      truncated: this.#truncated,
      elections: leaders,
      applied: this.#committed.all(),
      copiesOf: (entry) => this.#matching.copiesOf(entry),
    });
  }

  #serverOf(event: RaftEvent): ServerRecord {
    const known = this.#servers.get(event.node);
    if (known !== undefined) return known;
    const server = new ServerRecord(event.node);
    this.#servers.set(event.node, server);
    // A snapshot or an entry above term 0 (the initial state) shows that the node may have voted before the trace.
    const log = event.type === 'started' ? event.log : undefined;
    if (log !== undefined && (log.afterIndex > 0 || log.terms.some((term) => term > 0)))
      server.unrecordedVotesTo = Infinity;
    return server;
  }

  #noteCurrentTerm(server: ServerRecord, term: Term): void {
    if (this.#isTrace) {
      this.#terms.add(term);
      this.#undated.inTerm(server, term);
      this.#appendOnly.inTerm(server, term);
      if (server.unrecordedVotesTo === Infinity) server.unrecordedVotesTo = term;
    }
    server.reach(term);
  }

  #noteEntryTerms(server: ServerRecord, { terms }: EntryMarks): void {
    let previous: Term | null = null;
    for (const term of terms) {
      if (term === previous) continue;
      previous = term;
      if (this.#isTrace) this.#terms.add(term);
      server.reach(term);
    }
  }

  #write(server: ServerRecord, write: Told<RaftEventOf<'wrote'>>): void {
    const { event } = write;
    this.#noteEntryTerms(server, event);
    this.#appendOnly.write(server, write);
    const { leads, mayEndAt } = server;
    if (this.#isTrace && leads !== null) {
      const { term } = leads.event;
      if (this.#appendOnly.isOwnAppend(server, event)) this.#undated.inTerm(server, term);
      if (mayEndAt === event.fromIndex - 1 && event.terms[0] === term)
        this.#completeness.endLogAt(leads, mayEndAt);
    }
    this.#replaceLog(server, write, event.fromIndex, event);
  }

  #replaceLog(
    server: ServerRecord,
    { order, event }: Told<RaftEventOf<'started' | 'wrote'>>,
    fromIndex: LogIndex,
    marks: EntryMarks,
  ): void {
    const { log, name } = server;
    const { lastIndex } = log;
    const { type, atMs, file, line } = event;
    const change = { type, node: name, order, term: server.term, atMs, file, line };
    if (type === 'started') log.compactTo(fromIndex - 1);
    const changedFrom = log.replaceFrom(fromIndex, marks, change);
    if (log.lastIndex < lastIndex) server.lastRemoval = change;
    server.changedFrom = Math.min(server.changedFrom, changedFrom);
    server.appliedIndex = Math.min(server.appliedIndex, changedFrom - 1);
    server.mayEndAt = null;
    this.#retention.needs(fromIndex);
    this.#retention.wrote(marks.terms.length);
    for (let entry = log.at(changedFrom); entry !== null; entry = log.at(entry.index + 1))
      this.#matching.add(entry);
  }

  #compact(server: ServerRecord, index: LogIndex): void {
    server.log.compactTo(index);
    server.highestSnapshot = Math.max(server.highestSnapshot, index);
  }

  #apply(server: ServerRecord, { order, event }: Told<RaftEventOf<'applied'>>): void {
    const { log } = server;
    const { term } = event;
    if (term !== undefined) {
      this.#noteCurrentTerm(server, term);
      // The node's term has decreased, so process all its applied entries again with the lower term.
      if (term < server.appliedTerm) server.appliedIndex = 0;
      server.appliedTerm = term;
    }
    const toIndex = Math.min(event.index, log.lastIndex);
    if (toIndex > (server.mayEndAt ?? Infinity)) server.mayEndAt = null;
    if (toIndex <= server.appliedIndex) return;
    const fromIndex = Math.max(server.appliedIndex, log.afterIndex) + 1;
    this.#retention.needs(Math.max(server.appliedIndex, server.highestSnapshot) + 1);
    const last = log.at(toIndex);
    const earliestTerm = Math.max(term ?? server.term, last?.term ?? 0);
    const commit = { order, event, earliestTerm, latestTerm: term === undefined ? Infinity : earliestTerm };
    for (let index = fromIndex; index <= toIndex; index += 1) {
      const entry = log.at(index);
      if (entry !== null) this.#committed.apply(entry, commit, index <= server.highestApplied);
    }
    server.appliedIndex = toIndex;
    server.highestApplied = Math.max(server.highestApplied, toIndex);
    if (term !== undefined) this.#completeness.commit(commit, fromIndex, toIndex);
    else if (this.#isTrace)
      this.#undated.add({ commit, fromIndex, toIndex, last, ledTerm: server.leads?.event.term ?? null });
    this.#forgetOld();
  }

  #forgetOld(): void {
    const index = this.#retention.due(this.#servers.values());
    if (index === null) return;
    if (this.#isTrace) this.#completeness.checkAll();
    for (const { log } of this.#servers.values()) log.forgetTo(index);
    this.#matching.forgetTo(index);
    this.#committed.forgetTo(index);
    this.#completeness.forgetTo(index);
  }
}
