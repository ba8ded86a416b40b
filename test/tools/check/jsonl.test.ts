import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { quickClientEvent } from '../../../src/tools/check/clientLine';
import { asTrace, traceLineSchema } from '../../../src/shared/safety/traceFormat';
import { jsonl, parsed, told } from './sources';

it('the JSONL reader accepts numbers as names, keys, values and commands', () => {
  const lines = (as: (n: number) => number | string): string =>
    jsonl(
      { type: 'started', node: as(0), members: [as(0), as(1)] },
      { type: 'voted', node: as(0), term: 1, candidate: as(1) },
      { type: 'wrote', node: as(0), fromIndex: 1, entries: [{ term: 0, command: as(7) }] },
      { type: 'applied', node: as(0), index: 1, term: 0 },
      { type: 'called', client: as(1), operation: { type: 'cas', key: as(3), from: null, to: as(0.5) } },
      { type: 'answered', client: as(1), value: as(-4) },
    );
  expect(parsed(lines(Number))).toEqual({ ...parsed(lines(String)), failure: null });
});

it('the JSONL reader keeps every digit of a long integer and rejects a rounded number', () => {
  const line = (id: string): string =>
    `{"type":"voted","node":${id},"term":1,"candidate":"a:${id}","atMs":1700000000000000000}\n`;
  expect(told(line('9007199254740993'))).toEqual([
    '1: 9007199254740993 votes for a:9007199254740993 in term 1',
  ]);
  expect(parsed(line('9007199254740993.0')).failure).toBe('BadLine 1: node: expected text');
});

it('client events survive a round trip through JSONL', () => {
  const text = jsonl(
    { type: 'called', client: 'a', operation: { type: 'cas', key: 'x', from: null, to: '1' }, atMs: 1 },
    { type: 'refused', client: 'a' },
  );
  expect(asTrace(parsed(text).events)).toBe(text);
});

it('the JSONL fast path accepts only what the schema accepts, with the same result', async () => {
  const odd = fc.constantFrom<unknown>(
    null,
    '',
    true,
    [],
    {},
    0.5,
    -0,
    2 ** 53,
    Infinity,
    'x'.repeat(101),
    'x'.repeat(1001),
    'x'.repeat(100_001),
  );
  const text = fc.oneof({ weight: 6, arbitrary: fc.oneof(fc.string(), fc.integer()) }, odd);
  const operation = fc.oneof(
    fc.record({ type: fc.constantFrom('get', 'delete', 'put'), key: text }),
    fc.record({ type: fc.constantFrom('put', 'append', 'get'), key: text, value: text }),
    fc.record({ type: fc.constantFrom('cas', 'put'), key: text, from: text, to: text }),
    fc.dictionary(
      fc.constantFrom('type', 'key', 'value', 'from', 'to', 'other'),
      fc.oneof(text, fc.constant('cas')),
    ),
  );
  const type = fc.constantFrom('called', 'answered', 'refused', 'gaveUp', 'crashed');
  const line = fc.oneof(
    fc.record(
      { type: fc.constant('called'), client: text, operation, atMs: text },
      { requiredKeys: ['type', 'client', 'operation'] },
    ),
    fc.record({ type, client: text, value: text, atMs: text }, { requiredKeys: ['type', 'client'] }),
    fc.record({ type, client: text, value: text, operation, node: text }, { requiredKeys: [] }),
  );
  let accepted = 0;
  await fc.assert(
    fc.property(line, (written) => {
      const quick = quickClientEvent(written, 'file', 1);
      if (quick === null) return;
      accepted += 1;
      expect(quick).toEqual({ ...traceLineSchema.parse(written), file: 'file', line: 1 });
    }),
    { numRuns: 10_000 },
  );
  expect(accepted).toBeGreaterThan(500);
});
