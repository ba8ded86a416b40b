import { crc32 } from 'node:zlib';
import type { LogIndex } from '../shared/basics/ids';
import type { LogNews, LogWrite } from '../shared/cluster/logReport';
import { configurationBytes } from './configurationBytes';
import type { Entry, Persist, RestoredState } from './raft/types';

/** Describes the log that a node restored from disk, for its report to the lab. `restored` is null on a first start. */
export function foundLog(restored: RestoredState | null): LogNews {
  const { entries = [], compacted } = restored ?? {};
  const compactedIndex = compacted?.base.index ?? 0;
  return {
    writes: [
      { ...writeOf(compactedIndex + 1, entries, compacted !== undefined), durableMs: null, factsBefore: 0 },
    ],
    appliedIndex: compacted?.snapshot.index ?? 0,
    compactedIndex,
  };
}

/** Collects a node's durable log writes until its next report. Entry digests are computed only when reporting. */
export class LogWrites {
  private writes: { readonly persist: Persist; readonly atMs: number; readonly factsBefore: number }[] = [];

  /** @param reported the applied and compacted indexes last reported to the lab */
  constructor(private reported: Pick<LogNews, 'appliedIndex' | 'compactedIndex'>) {}

  /** @param factsBefore the number of facts that the next report holds so far */
  add(persist: Persist, atMs: number, factsBefore: number): void {
    if (persist.log !== null) this.writes.push({ persist, atMs, factsBefore });
  }

  /** Returns and clears the log changes since the last call, or undefined if there are none. */
  take(appliedIndex: LogIndex, compactedIndex: LogIndex): LogNews | undefined {
    const { reported } = this;
    const isKnown = appliedIndex === reported.appliedIndex && compactedIndex === reported.compactedIndex;
    if (this.writes.length === 0 && isKnown) return undefined;
    this.reported = { appliedIndex, compactedIndex };
    const writes = this.writes.flatMap(({ persist: { log, snapshot }, atMs, factsBefore }) =>
      log === null
        ? []
        : [{ ...writeOf(log.fromIndex, log.entries, snapshot !== undefined), durableMs: atMs, factsBefore }],
    );
    this.writes = [];
    return { writes, appliedIndex, compactedIndex };
  }
}

function writeOf(
  fromIndex: LogIndex,
  entries: readonly Entry[],
  afterSnapshot: boolean,
): Omit<LogWrite, 'durableMs' | 'factsBefore'> {
  const terms = entries.map(({ term }) => term);
  const digests = entries.map(({ command, configuration }) => {
    const content = configuration === undefined ? command : configurationBytes(configuration);
    return content === null ? 0 : crc32(content);
  });
  return { fromIndex, afterSnapshot, terms, digests };
}
