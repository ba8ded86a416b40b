import type { LogIndex, NodeId, Term } from '../../shared/basics/ids';
import { firstIndex } from '../../shared/delays/histogram';
import type { ClusterClock } from '../basics/clusterClock';
import type { LogReport, LogWrite } from '../../shared/cluster/logReport';

/** Number of a node's most recent writes whose times are kept. Older ones are dropped in batches. */
const KEPT_WRITES = 20_000;

/** A run of consecutive log entries that share a property, from `fromIndex` up to the start of the next run. */
interface Run {
  readonly fromIndex: LogIndex;
}

interface TermRun extends Run {
  readonly term: Term;
  /** True if the run's first entry is the no-op with which its leader began the term (§8). */
  readonly hasNoOp: boolean;
}

interface WriteRun extends Run {
  readonly sinceMs: number | null;
}

/**
 * The lab's record of one node's log on disk: the entries' terms, and when the newest entries became durable. Terms are
 * run-length encoded, so a long log takes little memory. Terms of compacted entries are kept too.
 */
export class DiskLog {
  readonly #terms: TermRun[] = [];
  readonly #writes: WriteRun[] = [];
  #lastIndex: LogIndex = 0;
  #appliedIndex: LogIndex = 0;
  #compactedIndex: LogIndex = 0;
  #toldMs = 0;

  constructor(private readonly clock: ClusterClock) {}

  get lastIndex(): LogIndex {
    return this.#lastIndex;
  }

  get appliedIndex(): LogIndex {
    return this.#appliedIndex;
  }

  /** Index of the last entry removed by compaction. */
  get compactedIndex(): LogIndex {
    return this.#compactedIndex;
  }

  /** When the lab last received a report of this log, cluster ms. */
  get toldMs(): number {
    return this.#toldMs;
  }

  /** Returns the entry's term, or 0 if there is no entry or it was compacted before the lab learned its term. */
  termAt(index: LogIndex): Term {
    return index > this.#lastIndex ? 0 : (runAt(this.#terms, index)?.term ?? 0);
  }

  isNoOp(index: LogIndex): boolean {
    const run = index > this.#lastIndex ? undefined : runAt(this.#terms, index);
    return run?.fromIndex === index && run.hasNoOp;
  }

  /** Returns when the entry became durable, cluster ms, or null if that is unknown. */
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
    this.#toldMs = this.clock.nowMs();
  }

  /** Records the log that a restarted node recovered. Entries that were already known keep their write times. */
  #recovered(write: LogWrite): void {
    const { fromIndex, terms, digests } = write;
    let same = 0;
    while (same < terms.length && this.termAt(fromIndex + same) === terms[same]) same += 1;
    // If the recovered log continues the known one, keep the known terms of compacted entries: they were committed.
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
    // Trim many writes at a time, because removing from the front shifts the whole array.
    if (this.#writes.length > 2 * KEPT_WRITES) this.#writes.splice(0, KEPT_WRITES);
    terms.forEach((term, place) => {
      if (term !== this.#terms.at(-1)?.term)
        this.#terms.push({ fromIndex: fromIndex + place, term, hasNoOp: digests[place] === 0 });
    });
    this.#lastIndex = fromIndex + terms.length - 1;
  }
}

function runAt<R extends Run>(runs: readonly R[], index: LogIndex): R | undefined {
  return runs[firstIndex(runs.length, (at) => (runs[at]?.fromIndex ?? Infinity) > index) - 1];
}

function cutFrom(runs: Run[], index: LogIndex): void {
  while ((runs.at(-1)?.fromIndex ?? 0) >= index) runs.pop();
}

/**
 * Returns the first index at which two logs differ, or null if they agree. Binary search works because logs that differ
 * at one index differ at all later ones (§5.3). Compacted entries of unknown term count as equal: they were committed.
 *
 * @param lastIndex the last index to compare; both logs must reach it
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

/** True if two terms at the same index can belong to the same entry. 0, for a compacted entry, matches any term. */
export function agree(one: Term, other: Term): boolean {
  return one === other || one === 0 || other === 0;
}

export class DiskLogs {
  readonly #logs = new Map<NodeId, DiskLog>();

  constructor(private readonly clock: ClusterClock) {}

  take(report: LogReport): void {
    this.of(report.node).take(report);
  }

  /** Returns a node's log record, which is empty if the node has not reported yet. */
  of(node: NodeId): DiskLog {
    let log = this.#logs.get(node);
    if (log === undefined) this.#logs.set(node, (log = new DiskLog(this.clock)));
    return log;
  }
}
