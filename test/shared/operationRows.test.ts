import { expect, it } from 'vitest';
import type { ClientEvent } from '../../src/shared/safety/clientEvent';
import { operationRowsOf } from '../../src/shared/safety/operationRows';

const called = (client: string): ClientEvent => ({
  type: 'called',
  client,
  operation: { type: 'get', key: 'x' },
});
const answered = (client: string): ClientEvent => ({ type: 'answered', client, value: '1' });

it('operationRowsOf extends an unanswered operation to the end, and marks the last answered', () => {
  const { rows, columns } = operationRowsOf([
    { ...called('a'), file: 'f', line: 1 },
    { ...called('b'), file: 'f', line: 2 },
    { type: 'gaveUp', client: 'b', file: 'g', line: 1 },
    { ...answered('a'), file: 'f', line: 3 },
  ]);
  expect(columns).toBe(4);
  expect(rows).toMatchObject([
    { words: 'get x → "1"', origin: 'f, lines 1–3', from: 0, to: 2, isOpen: false, isOffending: true },
    {
      words: 'get x, no response yet',
      origin: 'f, line 2 to g, line 1',
      from: 1,
      to: 3,
      isOpen: true,
      isOffending: false,
    },
  ]);
});

it('operationRowsOf keeps the offending operation among its 12 rows, however early it began', () => {
  const between = Array.from({ length: 20 }, () => [called('b'), answered('b')]).flat();
  const { rows, omitted } = operationRowsOf([called('a'), ...between, answered('a')]);
  expect([rows.length, omitted]).toEqual([12, 9]);
  expect(rows[0]).toMatchObject({ client: 'a', from: 0, to: 23, isOffending: true });
});

it('operationRowsOf shows both ends of a long value', () => {
  const { rows } = operationRowsOf([
    called('a'),
    { type: 'answered', client: 'a', value: `A${'x'.repeat(99)}Z` },
  ]);
  expect(rows[0]?.words).toMatch(/^get x → "Ax{18}…x{19}Z"$/);
});
