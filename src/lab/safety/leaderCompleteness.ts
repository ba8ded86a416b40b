import type { LogIndex, Term } from '../../shared/basics/ids';
import type { RaftEventOf } from '../../shared/safety/raftEvent';
import { CommitFrontier } from './commitFrontier';
import { appliedUpTo, type AppliedEntry, type Commit, type CommittedLog } from './committedLog';
import { changeEvent, evidence, NO_ENTRIES, startAfter, writeOf, type Told } from './evidence';
import { isSameEntry, LogView, type LogChange, type LogEntry } from './nodeLog';
import type { ServerRecord } from './serverRecord';
import type { ViolationList } from './violationList';

/** Number of recent elections remembered for a live cluster. `MAX_TERMS` does the same for terms with a commit. */
const MAX_LEADERS = 1000;
const MAX_TERMS = 10_000;

/** An election, with the log that the leader had then. */
export interface Leader extends Told<RaftEventOf<'becameLeader'>> {
  log: LogView;
  /** The first index that changed since the node's previous election. */
  readonly changedFrom: LogIndex;
  readonly lastRemoval: LogChange | null;
  isChecked: boolean;
}

export function leadersByTerm(leaders: readonly Leader[]): ReadonlyMap<Term, readonly Leader[]> {
  return Map.groupBy(leaders, ({ event }) => event.term);
}

/** A committed entry that a leader lacks. */
interface Missing {
  readonly index: LogIndex;
  readonly commit: Commit;
  /** The committed entry, or null if the committing node has it only in a snapshot or the checker has discarded it. */
  readonly entry: LogEntry | null;
}

/**
 * Checks Leader Completeness: "If a log entry is committed in a given term, then that entry will be present in the logs
 * of the leaders for all higher-numbered terms."
 *
 * In a live cluster, a leader is checked when it is elected, and again when a commit of an earlier term arrives. In a
 * trace, leaders are checked at the end, and before old entries are discarded.
 */
export class LeaderCompleteness {
  checked = 0;
  /** True if a leader lacks an entry and the trace does not show whether it was committed before the leader's term. */
  isIncomplete = false;
  readonly #violations: ViolationList;
  readonly #committed: CommittedLog;
  readonly #isTrace: boolean;
  readonly #leaders: Leader[] = [];
  readonly #certain: CommitFrontier;
  readonly #possible: CommitFrontier;
  #highestLed: Term = 0;

  constructor(violations: ViolationList, committed: CommittedLog, isTrace: boolean) {
    this.#violations = violations;
    this.#committed = committed;
    this.#isTrace = isTrace;
    this.#certain = new CommitFrontier(isTrace ? Infinity : MAX_TERMS);
    this.#possible = new CommitFrontier(isTrace ? Infinity : MAX_TERMS);
  }

  /** The recorded elections. Those of any one node are in chronological order. */
  get leaders(): readonly Leader[] {
    return this.#leaders;
  }

  elect({ log, changedFrom, lastRemoval }: ServerRecord, election: Told<RaftEventOf<'becameLeader'>>): void {
    const leader = { ...election, log: log.view(), changedFrom, lastRemoval, isChecked: false };
    this.#leaders.push(leader);
    this.#highestLed = Math.max(this.#highestLed, election.event.term);
    if (this.#isTrace) return;
    if (this.#leaders.length > MAX_LEADERS) this.#leaders.shift();
    this.#check(leader, this.#rivals(leader.log, 1, Infinity));
  }

  /** Corrects a leader's recorded log after learning that it discarded the entries following an installed snapshot. */
  endLogAt({ order }: Told, snapshotIndex: LogIndex): void {
    const leader = this.#leaders.findLast((each) => each.order === order);
    if (leader?.log.afterIndex === snapshotIndex) leader.log = new LogView(snapshotIndex, null);
  }

  /** Records a commit. Call after adding the entries from `fromIndex` to `toIndex` to the committed log. */
  commit(commit: Commit, fromIndex: LogIndex, toIndex: LogIndex): void {
    const { earliestTerm, latestTerm } = commit;
    if (earliestTerm < latestTerm) {
      // Look up the entry's term in the committed log: the node may have it only in a snapshot, which has no term.
      const earliest = Math.max(earliestTerm, this.#committed.lowestTermAt(toIndex));
      this.#possible.add(earliest, toIndex, commit);
    }
    if (latestTerm < Infinity) this.#certain.add(latestTerm, toIndex, commit);
    if (this.#isTrace || latestTerm >= this.#highestLed) return;
    for (const leader of this.#leaders)
      if (leader.event.term > latestTerm) this.#check(leader, this.#rivals(leader.log, fromIndex, toIndex));
  }

  /** Checks all recorded leaders. For a re-elected node, compares only the entries that changed or differed before. */
  checkAll(): void {
    const previous = new Map<
      string,
      { readonly lastIndex: LogIndex; readonly rivals: readonly AppliedEntry[] }
    >();
    for (const leader of this.#leaders) {
      const { log, event, changedFrom } = leader;
      const { lastIndex = 0, rivals: earlier = [] } = previous.get(event.node) ?? {};
      const fromIndex = Math.min(lastIndex + 1, changedFrom);
      const rivals = earlier
        .filter(
          ({ entry }) => entry.index > log.afterIndex && entry.index < Math.min(fromIndex, log.lastIndex + 1),
        )
        .concat(this.#rivals(log, fromIndex, Infinity));
      this.#check(leader, rivals);
      const unreported = rivals.filter(({ commit }) => commit.latestTerm >= event.term);
      previous.set(event.node, { lastIndex: log.lastIndex, rivals: unreported });
    }
  }

  forgetTo(index: LogIndex): void {
    for (const leader of this.#leaders) {
      const { afterIndex, lastIndex } = leader.log;
      if (lastIndex <= index && afterIndex < lastIndex) leader.log = new LogView(lastIndex, null);
    }
  }

  /** Returns the applied entries that conflict with the log's entry at the same index, in index order. */
  #rivals(log: LogView, fromIndex: LogIndex, toIndex: LogIndex): AppliedEntry[] {
    const rivals: AppliedEntry[] = [];
    const first = Math.max(fromIndex, this.#committed.forgottenTo + 1);
    for (
      let own = log.at(Math.min(toIndex, log.lastIndex));
      own !== null && own.index >= first;
      own = log.at(own.index - 1)
    )
      for (let applied = this.#committed.at(own.index); applied !== undefined; applied = applied.next)
        if (!isSameEntry(own, applied.entry)) rivals.push(applied);
    return rivals.reverse();
  }

  #check(leader: Leader, rivals: readonly AppliedEntry[]): void {
    const { lastIndex } = leader.log;
    const { term } = leader.event;
    const certain = this.#certain.before(term);
    const possible = this.#possible.before(term);
    if (certain === undefined && possible === undefined) return;
    if (!leader.isChecked) this.checked += 1;
    leader.isChecked = true;
    const lost = rivals.find(({ commit }) => commit.latestTerm < term);
    if (lost !== undefined)
      this.#report(leader, { index: lost.entry.index, commit: lost.commit, entry: lost.entry });
    else if (certain !== undefined && certain.index > lastIndex)
      this.#report(leader, this.#beyondLog(lastIndex + 1, term, certain.commit));
    else if ((possible?.index ?? 0) > lastIndex || rivals.some(({ earliestTerm }) => earliestTerm < term))
      this.isIncomplete = this.#isTrace;
  }

  #beyondLog(index: LogIndex, term: Term, furthest: Commit): Missing {
    let applied: AppliedEntry | undefined = this.#committed.at(index);
    while (applied !== undefined && applied.commit.latestTerm >= term) applied = applied.next;
    return { index, commit: applied?.commit ?? furthest, entry: applied?.entry ?? null };
  }

  #report(leader: Leader, missing: Missing): void {
    const { node, term } = leader.event;
    const { index } = missing;
    const by = missing.commit.event.node;
    this.#violations.add('leaderCompleteness', `${node} ${term}`, () => ({
      text: `${node} became leader of term ${term} without the committed entry ${index}, which ${by} had applied`,
      nodes: [...new Set([node, by])],
      term,
      index,
      events: evidence(eventsOf(leader, missing), index),
    }));
  }
}

function eventsOf(leader: Leader, { index, commit, entry }: Missing): Told[] {
  const { order, event } = appliedUpTo(commit, index);
  // Make a derived term explicit, because the events it was derived from are not part of the evidence.
  const term = event.term ?? Math.max(commit.latestTerm, 1);
  const applied = { order, event: term < leader.event.term ? { ...event, term } : event };
  const had = entry === null ? { order: order - 0.5, event: startAfter(event.node, index) } : writeOf(entry);
  const own = leader.log.at(index);
  if (own !== null) return [had, applied, writeOf(own), leader];
  if (event.node !== leader.event.node || had.order > leader.order) return [had, applied, leader];
  const { lastRemoval } = leader;
  const loss =
    lastRemoval !== null && lastRemoval.order > order
      ? changeEvent(lastRemoval, index, NO_ENTRIES)
      : { order: leader.order - 0.5, event: startAfter(event.node, index - 1) };
  return [had, applied, loss, leader];
}
