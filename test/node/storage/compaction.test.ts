import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Entry, LoggedState, Persist, Snapshot } from '../../../src/node/raft/types';
import { openWal, type RecoveredWal } from '../../../src/node/storage/wal';
import { folderForTest } from '../../folders';

let folder: string;
let path: string;
const open: RecoveredWal['wal'][] = [];

beforeEach(() => {
  folder = folderForTest();
  path = join(folder, 'node.wal');
});
afterEach(async () => {
  await Promise.all(open.splice(0).map((wal) => wal.close()));
});

const entry = (term: number, byte: number): Entry => ({ term, command: Buffer.of(byte) });
const write = (sequence: number, fromIndex: number, ...entries: Entry[]): Persist => ({
  sequence,
  hardState: sequence === 1 ? { currentTerm: 2, votedFor: 1 } : null,
  log: { fromIndex, entries },
});
const snapshot: Snapshot = { index: 3, term: 2, data: Buffer.from('all that three entries did') };
const compacted: LoggedState = {
  currentTerm: 2,
  votedFor: 1,
  base: { index: 2, term: 1 },
  entries: [entry(2, 3), entry(2, 4)],
};

/** Opens the log; `durable` waits for a sequence. */
function start(): RecoveredWal & { durable: (sequence: number) => Promise<void> } {
  let reached = 0;
  const waiting = new Map<number, () => void>();
  const recovered = openWal({
    path,
    durability: 'fsync',
    onDurable: (sequence) => {
      reached = sequence;
      for (const [wanted, resolve] of waiting) if (wanted <= reached) resolve();
    },
    onError: (error) => {
      throw error;
    },
  });
  open.push(recovered.wal);
  const durable = (sequence: number) =>
    new Promise<void>((resolve) => {
      if (sequence <= reached) resolve();
      else waiting.set(sequence, resolve);
    });
  return { ...recovered, durable };
}

/** Four entries, of which two are given up for a snapshot of three. */
async function compact(): Promise<void> {
  const { wal, durable } = start();
  wal.append(write(1, 1, entry(1, 1), entry(1, 2), entry(2, 3)));
  await wal.saveSnapshot(snapshot);
  wal.append(write(2, 4, entry(2, 4)));
  wal.compact(compacted);
  wal.append(write(3, 5, entry(2, 5)));
  await durable(3);
  await wal.close();
}

const restoredCompacted = {
  currentTerm: 2,
  votedFor: 1,
  entries: [entry(2, 3), entry(2, 4), entry(2, 5)],
  compacted: { base: compacted.base, snapshot },
};

describe('a log that is compacted', () => {
  it('keeps the lease that the server may owe', async () => {
    const { wal } = start();
    await wal.saveSnapshot(snapshot);
    wal.compact({ ...compacted, leaseMs: 1500.5 });
    await wal.close();
    expect(start().restored).toMatchObject({ currentTerm: 2, leaseMs: 1500.5 });
  });

  it('is restored from the snapshot and the entries that are left, those written meanwhile included', async () => {
    await compact();
    expect(start().restored).toEqual(restoredCompacted);
  });

  it('continues in its new file', async () => {
    await compact();
    const again = start();
    again.wal.append(write(1, 5, entry(3, 9)));
    await again.durable(1);
    expect(start().restored?.entries).toEqual([entry(2, 3), entry(2, 4), entry(3, 9)]);
  });

  it('takes no more space than its remaining entries', async () => {
    const { wal, durable } = start();
    wal.append(write(1, 1, ...Array.from({ length: 5000 }, (_, i) => entry(1, i % 256))));
    await durable(1);
    const before = statSync(path).size;
    await wal.saveSnapshot({ index: 5000, term: 1, data: Buffer.of(1) });
    wal.compact({ currentTerm: 2, votedFor: 1, base: { index: 5000, term: 1 }, entries: [] });
    wal.append(write(2, 5001, entry(1, 1)));
    await durable(2);
    expect(statSync(path).size).toBeLessThan(before / 100);
  });

  it('is refused without its snapshot, or with an older one', async () => {
    await compact();
    const whole = readFileSync(`${path}.snapshot`);
    rmSync(`${path}.snapshot`);
    expect(start).toThrow(/node\.wal\.snapshot, which has the rest, is missing or older/);
    whole[whole.length - 1]! ^= 1;
    writeFileSync(`${path}.snapshot`, whole);
    expect(start).toThrow(/this snapshot does not match its checksums/);
  });
});

describe("a leader's snapshot", () => {
  const install: Persist = {
    sequence: 2,
    hardState: { currentTerm: 7, votedFor: null },
    log: { fromIndex: 10, entries: [] },
    snapshot: { index: 9, term: 6, data: Buffer.from('nine') },
  };

  it('takes the place of the log', async () => {
    const { wal, durable } = start();
    wal.append(write(1, 1, entry(1, 1), entry(1, 2)));
    wal.append(install);
    wal.append(write(3, 10, entry(7, 10)));
    await durable(3);
    expect(start().restored).toEqual({
      ...install.hardState,
      entries: [entry(7, 10)],
      compacted: { base: { index: 9, term: 6 }, snapshot: install.snapshot },
    });
  });

  it('takes effect once written, even if the node stops before the log is updated', async () => {
    const { wal, durable } = start();
    wal.append(write(1, 1, entry(1, 1), entry(1, 2)));
    await durable(1);
    await wal.saveSnapshot(install.snapshot!);
    await wal.close();
    const again = start();
    // It has not voted in term 6, which it never heard of.
    const atSnapshot = { currentTerm: 6, votedFor: null, entries: [] };
    expect(again.restored).toMatchObject(atSnapshot);
    again.wal.append(write(2, 10, entry(7, 10)));
    await again.durable(2);
    expect(start().restored).toMatchObject({ ...atSnapshot, entries: [entry(7, 10)] });
  });

  it('is not replaced by an older one that was begun before', async () => {
    const { wal } = start();
    await Promise.all([wal.saveSnapshot(install.snapshot!), wal.saveSnapshot(snapshot)]);
    expect(existsSync(`${path}.snapshot.next`)).toBe(false);
    expect(start().restored?.compacted?.snapshot.index).toBe(9);
  });
});
