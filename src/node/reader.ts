import type { Answer } from '../shared/cluster/control/toLab';
import type { LogIndex, NodeId } from '../shared/basics/ids';
import type { KeyValueStore } from './kv/store';
import type { RaftCore } from './raft/core';
import type { ConfirmedReads } from './raft/types';

export interface ReaderParts {
  readonly core: Pick<RaftCore, 'currentTerm'>;
  readonly store: Pick<KeyValueStore, 'apply'>;
  readonly answer: (answers: readonly Answer[]) => void;
}

/** Answers clients' reads from the store, without an entry in the log (thesis §6.4). */
export class Reader {
  private readonly commands = new Map<number, Uint8Array>();
  /** Reads that the core has confirmed and that wait for their read index to be applied, oldest first. */
  private readonly confirmed: ConfirmedReads[] = [];

  constructor(private readonly parts: ReaderParts) {}

  expect(requestId: number, command: Uint8Array): void {
    this.commands.set(requestId, command);
  }

  confirm(reads: ConfirmedReads): void {
    this.confirmed.push(reads);
  }

  /** Answers the confirmed reads whose read index is at most `appliedIndex`. */
  applied(appliedIndex: LogIndex): void {
    for (
      let reads = this.confirmed[0];
      reads !== undefined && reads.readIndex <= appliedIndex;
      reads = this.confirmed[0]
    ) {
      this.confirmed.shift();
      this.answer(reads);
    }
  }

  /** Refuses all pending reads after a loss of leadership, because a new leader may have committed newer writes. */
  loseClients(leader: NodeId | null): void {
    if (this.commands.size === 0) return;
    const answers = [...this.commands.keys()].map((requestId): Answer => ({
      requestId,
      outcome: { ok: false, reason: 'notLeader', leader },
    }));
    this.commands.clear();
    this.confirmed.length = 0;
    this.parts.answer(answers);
  }

  private answer({ ids, readIndex: index }: ConfirmedReads): void {
    const { core, store, answer } = this.parts;
    // The entry at the read index has the current term: a leader confirms reads only after committing one in its term.
    const { currentTerm: term } = core;
    const answers: Answer[] = [];
    for (const requestId of ids) {
      const command = this.commands.get(requestId);
      if (command === undefined) continue;
      this.commands.delete(requestId);
      answers.push({ requestId, outcome: { ok: true, index, term, result: store.apply(command) } });
    }
    answer(answers);
  }
}
