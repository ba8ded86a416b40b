import type { LogAnswer } from '../../shared/cluster/control/toLab';
import type { EntryView, LogRange, LogsView, NodeLog } from '../../shared/cluster/logView';
import type { LogIndex, NodeId } from '../../shared/basics/ids';
import { agree, firstDifference, type DiskLog, type DiskLogs } from './diskLogs';
import type { NodeHandle } from './nodeHandle';

export interface ComposerPort {
  readonly nodes: readonly Pick<NodeHandle, 'id' | 'process' | 'starts' | 'status'>[];
  readonly disks: DiskLogs;
}

interface Answered {
  readonly answer: LogAnswer;
  /** The node's start count when it answered, which identifies the process that answered. */
  readonly starts: number;
}

/**
 * Combines the nodes' answers into one view of all logs. A running node is shown as it answered. For other nodes the
 * lab knows the terms on disk but not the commands. It takes those from any answer with an entry of the same index and
 * term, which must be the same entry (Log Matching, §5.3).
 */
export class LogsComposer {
  readonly #port: ComposerPort;
  readonly #answers = new Map<NodeId, Answered>();

  constructor(port: ComposerPort) {
    this.#port = port;
  }

  answered(node: NodeId, answer: LogAnswer): void {
    const starts = this.#port.nodes.find(({ id }) => id === node)?.starts ?? 0;
    this.#answers.set(node, { answer, starts });
  }

  compose({ fromIndex, count }: LogRange): LogsView {
    const { nodes, disks } = this.#port;
    const committed = this.#committed();
    const logs = nodes.map((node) => {
      const live = this.#liveAnswer(node);
      return {
        node,
        live,
        disk: disks.of(node.id),
        lastIndex: live?.lastIndex ?? disks.of(node.id).lastIndex,
      };
    });
    const lastIndex = Math.max(0, ...logs.map((log) => log.lastIndex));
    const from = fromIndex ?? Math.max(1, lastIndex - count + 1);
    return {
      fromIndex: from,
      lastIndex,
      nodes: logs.map(({ node, live, disk, lastIndex: last }): NodeLog => {
        const length = Math.max(0, Math.min(count, last - from + 1));
        const entries = Array.from({ length }, (_, place) => this.#entry(node.id, live, from + place));
        const known = live ?? this.#answers.get(node.id)?.answer;
        return {
          id: node.id,
          atMs: known?.atMs ?? disk.toldMs,
          entries,
          lastIndex: last,
          durableIndex: live?.durableIndex ?? last,
          commitIndex: live?.commitIndex ?? node.status.commitIndex,
          appliedIndex: live?.appliedIndex ?? disk.appliedIndex,
          compactedIndex: live?.compactedIndex ?? disk.compactedIndex,
          replacedFrom: replacedFrom(entries, from, disk, last, committed),
          followers: live?.followers ?? null,
          values: known?.values ?? [],
          keys: known?.keys ?? 0,
        };
      }),
    };
  }

  /** Returns the latest answer from the node's current process, or null if there is none or the node is not running. */
  #liveAnswer({ id, process, starts }: ComposerPort['nodes'][number]): LogAnswer | null {
    const answered = this.#answers.get(id);
    return process === 'running' && answered?.starts === starts ? answered.answer : null;
  }

  #entry(node: NodeId, live: LogAnswer | null, index: LogIndex): EntryView {
    const own = live?.entries[index - live.fromIndex];
    if (own !== undefined && own.term !== 0) return own;
    const disk = this.#port.disks.of(node);
    const term = disk.termAt(index);
    if (own !== undefined || index <= disk.compactedIndex) return { term, command: { type: 'snapshot' } };
    for (const { answer } of this.#answers.values()) {
      const entry = answer.entries[index - answer.fromIndex];
      if (entry?.term === term && entry.command.type !== 'snapshot') return entry;
    }
    return { term, command: { type: disk.isNoOp(index) ? 'leader' : 'unknown' } };
  }

  /**
   * Returns the log of the node with the highest applied index. Prefers running nodes, as others may have been wiped.
   */
  #committed(): DiskLog | null {
    const { nodes, disks } = this.#port;
    const running = nodes.filter(({ process }) => process === 'running');
    const logs = (running.length > 0 ? running : nodes).map(({ id }) => disks.of(id));
    return logs.reduce<DiskLog | null>(
      (most, log) => (log.appliedIndex > (most?.appliedIndex ?? 0) ? log : most),
      null,
    );
  }
}

/**
 * Returns the first index at which a node's log conflicts with the committed log, or null if none does.
 *
 * @param entries the displayed entries, starting at `fromIndex`; they may be newer than `disk`
 */
function replacedFrom(
  entries: readonly EntryView[],
  fromIndex: LogIndex,
  disk: DiskLog,
  lastIndex: LogIndex,
  committed: DiskLog | null,
): LogIndex | null {
  if (committed === null) return null;
  const upTo = Math.min(lastIndex, committed.appliedIndex);
  const comparable = entries.slice(0, Math.max(0, upTo - fromIndex + 1));
  const place = comparable.findIndex(({ term }, at) => !agree(term, committed.termAt(fromIndex + at)));
  if (place > 0) return fromIndex + place;
  // Logs that agree at one entry also agree at all earlier entries (Log Matching).
  if (place < 0 && comparable.length > 0) return null;
  const before = firstDifference(disk, committed, Math.min(upTo, disk.lastIndex));
  return place === 0 ? Math.min(before ?? fromIndex, fromIndex) : before;
}
