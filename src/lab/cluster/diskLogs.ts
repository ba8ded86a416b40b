import type { LogIndex, NodeId, Term } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import type { LogReport, LogWrite } from '../../shared/cluster/logReport';

/** So many writes of each node are kept with their times: a few minutes of a busy cluster. */
const KEPT_WRITES = 20_000;

/** Something that holds from an index on, up to where the next of its kind begins. */
interface Run {
  readonly fromIndex: LogIndex;
}

interface TermRun extends Run {
  readonly term: Term;
  /** Its first entry is the no-op with which its leader began (§8). */
  readonly hasNoOp: boolean;
}

interface WriteRun extends Run {
  readonly sinceMs: number | null;
}

/**
 * The terms in one node's log on disk, and since when the newest entries are there. It takes little memory however long the
 * log is: terms are kept for each leader, not for each entry. Terms of entries that are gone are kept as well.
 */
export class DiskLog {
  readonly #terms: TermRun[] = [];
  readonly #writes: WriteRun[] = [];
  #lastIndex: LogIndex = 0;
  #appliedIndex: LogIndex = 0;
  #compactedIndex: LogIndex = 0;
  #toldMs = 0;

  get lastIndex(): LogIndex {
    return this.#lastIndex;
  }

  get appliedIndex(): LogIndex {
    return this.#appliedIndex;
  }

  /** Entries up to here are gone, and a snapshot has what they did. */
  get compactedIndex(): LogIndex {
    return this.#compactedIndex;
  }

  /** When the lab last heard of it, monotonic ms. */
  get toldMs(): number {
    return this.#toldMs;
  }

  /** 0 where there is no entry, or where it was gone before the lab heard of it. */
  termAt(index: LogIndex): Term {
    return index > this.#lastIndex ? 0 : (runAt(this.#terms, index)?.term ?? 0);
  }

  /** Is it the no-op with which a leader began? */
  isNoOp(index: LogIndex): boolean {
    const run = index > this.#lastIndex ? undefined : runAt(this.#terms, index);
    return run?.fromIndex === index && run.hasNoOp;
  }

  /** When the entry was durable, monotonic ms; null where that is not known. */
  sinceMs(index: LogIndex): number | null {
    return index > this.#lastIndex ? null : (runAt(this.#writes, index)?.sinceMs ?? null);
  }

  take({ started, writes, appliedIndex, compactedIndex }: Omit<LogReport, 'node'>): void {
    for (const write of writes) {
      if (started) this.#recovered(write);
      else this.#written(write);
    }
    this.#appliedIndex = appliedIndex;
    this.#compactedIndex = compactedIndex;
    this.#toldMs = monotonicMs();
  }

  /** What a node finds on its disk was mostly there before, and keeps its times. */
  #recovered(write: LogWrite): void {
    const { fromIndex, terms, digests } = write;
    let same = 0;
    while (same < terms.length && this.termAt(fromIndex + same) === terms[same]) same += 1;
    // What is gone was committed. Where the lab has heard of it, it is as the lab has heard.
    const afterSnapshot = write.afterSnapshot && same === 0;
    this.#written({
      ...write,
      afterSnapshot,
      fromIndex: fromIndex + same,
      terms: terms.slice(same),
      digests: digests.slice(same),
    });
  }

  #written({ fromIndex, afterSnapshot, terms, digests, durableMs }: LogWrite): void {
    const cutIndex = afterSnapshot ? 1 : fromIndex;
    cutFrom(this.#terms, cutIndex);
    cutFrom(this.#writes, cutIndex);
    if (terms.length > 0) this.#writes.push({ fromIndex, sinceMs: durableMs });
    // In halves, as removing the oldest moves all others.
    if (this.#writes.length > 2 * KEPT_WRITES) this.#writes.splice(0, KEPT_WRITES);
    terms.forEach((term, place) => {
      if (term !== this.#terms.at(-1)?.term)
        this.#terms.push({ fromIndex: fromIndex + place, term, hasNoOp: digests[place] === 0 });
    });
    this.#lastIndex = fromIndex + terms.length - 1;
  }
}

/** The run that an index is in. */
function runAt<R extends Run>(runs: readonly R[], index: LogIndex): R | undefined {
  let [low, high] = [0, runs.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((runs[middle]?.fromIndex ?? Infinity) <= index) low = middle + 1;
    else high = middle;
  }
  return runs[low - 1];
}

function cutFrom(runs: Run[], index: LogIndex): void {
  while ((runs.at(-1)?.fromIndex ?? 0) >= index) runs.pop();
}

/**
 * The first index at which two logs differ; null when they agree. Once they differ, they differ to their ends (§5.3).
 * Entries that are gone agree: they were committed.
 *
 * @param lastIndex both have entries up to there
 */
export function firstDifference(
  one: Pick<DiskLog, 'termAt'>,
  other: Pick<DiskLog, 'termAt'>,
  lastIndex: LogIndex,
): LogIndex | null {
  let [low, high] = [1, lastIndex + 1];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (agree(one.termAt(middle), other.termAt(middle))) low = middle + 1;
    else high = middle;
  }
  return low > lastIndex ? null : low;
}

/** Are these terms of entries at one index those of one entry? 0 is that of an entry that is gone. */
export function agree(one: Term, other: Term): boolean {
  return one === other || one === 0 || other === 0;
}

/** What all nodes of a cluster have on their disks. */
export class DiskLogs {
  readonly #logs = new Map<NodeId, DiskLog>();

  take(report: LogReport): void {
    this.of(report.node).take(report);
  }

  /** An empty one for a node that has told nothing. */
  of(node: NodeId): DiskLog {
    let log = this.#logs.get(node);
    if (log === undefined) this.#logs.set(node, (log = new DiskLog()));
    return log;
  }
}
