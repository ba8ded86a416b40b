import { describe, expect, it } from 'vitest';
import { DiskLog, firstDifference } from '../../../src/lab/cluster/diskLogs';
import type { LogWrite } from '../../../src/shared/cluster/logReport';
import { REAL_TIME } from '../../clusterClock';

function write(fromIndex: number, terms: readonly number[], more: Partial<LogWrite> = {}): LogWrite {
  return {
    fromIndex,
    afterSnapshot: false,
    terms,
    digests: terms.map(() => 0),
    durableMs: 1000 + fromIndex,
    ...more,
  };
}

/** Writes of one process after each other. */
function logOf(...writes: readonly LogWrite[]): DiskLog {
  const log = new DiskLog(REAL_TIME);
  log.take({ started: false, writes: [...writes], appliedIndex: 0, compactedIndex: 0 });
  return log;
}

const termsOf = (log: DiskLog) => Array.from({ length: log.lastIndex }, (_, place) => log.termAt(place + 1));

describe('a log on disk', () => {
  it('has the most recently written entries and their write times', () => {
    const log = logOf(write(1, [1, 1, 1]), write(4, [1, 2]), write(3, [3, 3]));
    expect(termsOf(log)).toEqual([1, 1, 3, 3]);
    expect([1, 2, 3, 4].map((index) => log.sinceMs(index))).toEqual([1001, 1001, 1003, 1003]);
    expect(log.termAt(5)).toBe(0);
    expect(log.sinceMs(5)).toBeNull();
  });

  it('keeps its write times over a restart, except for lost or unreported entries', () => {
    const log = logOf(write(1, [1, 1]), write(3, [2, 2]));
    const found = { started: true, appliedIndex: 0, compactedIndex: 0 };
    log.take({ ...found, writes: [write(1, [1, 1, 2], { durableMs: null })] });
    expect([1, 2, 3, 4].map((index) => log.sinceMs(index))).toEqual([1001, 1001, 1003, null]);
    log.take({ ...found, writes: [write(1, [1, 3], { durableMs: null })] });
    expect(termsOf(log)).toEqual([1, 3]);
    expect(log.sinceMs(2)).toBeNull();
    log.take({ ...found, writes: [write(1, [], { durableMs: null })] });
    expect(log.lastIndex).toBe(0);
  });

  it('drops all earlier entries after a snapshot from the leader', () => {
    const log = logOf(write(1, [1, 1, 1, 1]), write(4, [], { afterSnapshot: true }), write(4, [5]));
    expect(termsOf(log)).toEqual([0, 0, 0, 5]);
  });

  it('keeps the known terms of compacted entries after a restart', () => {
    const log = logOf(write(1, [1, 2, 2, 2]));
    const writes = [write(3, [2, 2], { afterSnapshot: true, durableMs: null })];
    log.take({ started: true, writes, appliedIndex: 3, compactedIndex: 2 });
    expect(termsOf(log)).toEqual([1, 2, 2, 2]);
    expect(log.compactedIndex).toBe(2);
  });
});

describe('two logs', () => {
  it('differ from the first index at which their terms differ', () => {
    const log = logOf(write(1, [1, 1, 2, 2, 2]));
    expect(firstDifference(log, logOf(write(1, [1, 1, 3, 3, 3])), 5)).toBe(3);
    expect(firstDifference(log, logOf(write(1, [1, 1, 3, 3, 3])), 2)).toBeNull();
    expect(firstDifference(log, logOf(write(1, [1, 1, 2, 2, 2])), 5)).toBeNull();
  });

  it('agree on compacted entries, as those were committed', () => {
    const log = logOf(write(1, [1, 1, 2, 2]));
    const compacted = logOf(write(3, [2, 3], { afterSnapshot: true }));
    expect(firstDifference(log, compacted, 4)).toBe(4);
    expect(firstDifference(log, compacted, 3)).toBeNull();
  });
});
