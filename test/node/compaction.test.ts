import { expect, it } from 'vitest';
import { Compaction } from '../../src/node/compaction';
import type { Input, Snapshot } from '../../src/node/raft/types';
import { newCore, stepDurably } from './raft/support';

/** A leader alone, whose log is compacted once 2,000 bytes were applied. */
function start(step?: (input: Input) => void) {
  const core = newCore({ servers: [1] });
  stepDurably(core, { type: 'campaign' }, 0);
  const saved: { readonly snapshot: Snapshot; readonly done: () => void }[] = [];
  const compactedTo: number[] = [];
  const compaction = new Compaction({
    core,
    store: { encode: () => Buffer.from(`state ${saved.length}`) },
    storage: {
      append: () => undefined,
      saveSnapshot: (snapshot) => new Promise((done) => saved.push({ snapshot, done })),
      compact: ({ base }) => void compactedTo.push(base.index),
      close: () => Promise.resolve(),
    },
    step: step ?? ((input) => void core.step(input, 0)),
    proceed: (action) => {
      action();
    },
    onError: (error) => {
      throw error;
    },
    logBytes: 2000,
  });
  const apply = (count: number) => {
    for (let i = 0; i < count; i += 1) stepDurably(core, { type: 'propose', command: Buffer.alloc(10) }, 0);
    compaction.applied(core.commitIndex, count, 19 * count);
  };
  return { core, saved, compactedTo, apply };
}

it('a large log drops the entries in a durable snapshot, but keeps the newest quarter in memory', async () => {
  const { core, saved, compactedTo, apply } = start();
  apply(7);
  expect(saved).toEqual([]);
  apply(5);
  expect(saved).toMatchObject([{ snapshot: { index: 13, term: 1, data: Buffer.from('state 0') } }]);
  expect(core.compactedIndex).toBe(0);
  saved[0]?.done();
  await Promise.resolve();
  expect(core.compactedIndex).toBe(10);
  expect(compactedTo).toEqual([13]);
  expect(core.entryAt(11).term).toBe(1);
  expect(() => core.entryAt(10)).toThrow('no entry 10: the log has 11 to 13');
});

it('the file is compacted even when the core keeps all entries in memory', async () => {
  const { core, saved, compactedTo, apply } = start(() => undefined);
  apply(12);
  saved[0]?.done();
  await Promise.resolve();
  expect(core.compactedIndex).toBe(0);
  expect(compactedTo).toEqual([13]);
});

it('one snapshot is written at a time', async () => {
  const { saved, apply } = start();
  apply(12);
  apply(12);
  expect(saved).toHaveLength(1);
  saved[0]?.done();
  await Promise.resolve();
  apply(1);
  expect(saved).toHaveLength(2);
});
