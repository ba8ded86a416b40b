import type { Answer } from '../shared/cluster/control/toLab';
import type { LogIndex, NodeId } from '../shared/basics/ids';
import type { Clock } from './clock';
import type { Compaction } from './compaction';
import type { KeyValueStore } from './kv/store';
import { Reader } from './reader';
import type { RaftCore } from './raft/core';
import { entryBytes } from './raft/log';
import type { Snapshot } from './raft/types';

export interface ApplierParts {
  readonly core: Pick<RaftCore, 'entryAt' | 'currentTerm'>;
  readonly clock: Pick<Clock, 'nowMs' | 'runAt'>;
  readonly store: KeyValueStore;
  readonly answer: (answers: readonly Answer[]) => void;
  /** Log compaction, notified of applied entries. If omitted, the log keeps all entries. */
  readonly compaction?: Pick<Compaction, 'applied'>;
}

/** Time limit for one slice of applying entries, ms. Between slices a node with a long backlog reads its datagrams. */
const APPLY_SLICE_MS = 5;

export class Applier {
  appliedIndex: LogIndex;
  private committedIndex: LogIndex = 0;
  /** True while applying is suspended until the next scheduled slice. */
  private isResting = false;
  /** Pending client request IDs, by the log index of their entry. Empty unless the server is the leader. */
  private readonly waiting = new Map<LogIndex, number>();
  readonly reader: Reader;

  constructor(
    private readonly parts: ApplierParts,
    appliedIndex: LogIndex = 0,
  ) {
    this.appliedIndex = appliedIndex;
    this.reader = new Reader(parts);
  }

  expect(index: LogIndex, requestId: number): void {
    this.waiting.set(index, requestId);
  }

  /** Fails all pending client requests after a loss of leadership. The next leader may still commit their commands. */
  loseClients(leader: NodeId | null): void {
    this.reader.loseClients(leader);
    if (this.waiting.size === 0) return;
    const lost = Array.from(this.waiting.values(), (requestId): Answer => {
      return { requestId, outcome: { ok: false, reason: 'lost', leader } };
    });
    this.waiting.clear();
    this.parts.answer(lost);
  }

  /** Applies committed entries up to `index`, in time slices so that the event loop is not blocked. */
  applyTo(index: LogIndex): void {
    this.committedIndex = index;
    if (!this.isResting) this.applySlice();
  }

  install({ index, data }: Snapshot): void {
    this.parts.store.restore(data);
    this.appliedIndex = index;
  }

  private applySlice(): void {
    const { core, clock, store, answer, compaction } = this.parts;
    const untilMs = clock.nowMs() + APPLY_SLICE_MS;
    const answers: Answer[] = [];
    const from = this.appliedIndex;
    let bytes = 0;
    while (this.appliedIndex < this.committedIndex && !this.isResting) {
      this.appliedIndex += 1;
      const index = this.appliedIndex;
      const entry = core.entryAt(index);
      const { term, command } = entry;
      bytes += entryBytes(entry);
      const result = command === null ? null : store.apply(command);
      const requestId = this.waiting.get(index);
      if (requestId !== undefined && result !== null) {
        this.waiting.delete(index);
        answers.push({ requestId, outcome: { ok: true, index, term, result } });
      }
      if (index % 64 === 0 && clock.nowMs() > untilMs) this.isResting = index < this.committedIndex;
    }
    if (this.isResting) clock.runAt(untilMs, this.resume);
    if (answers.length > 0) answer(answers);
    this.reader.applied(this.appliedIndex);
    if (bytes > 0) compaction?.applied(this.appliedIndex, this.appliedIndex - from, bytes);
  }

  private readonly resume = (): void => {
    this.isResting = false;
    this.applySlice();
  };
}
