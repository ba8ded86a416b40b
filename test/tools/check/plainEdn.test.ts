import { parseEDNString } from 'edn-data';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { plainEdn } from '../../../src/tools/check/jepsen/plainEdn';

it('plainEdn returns the same result as edn-data, or none', async () => {
  const atom = fc.oneof(
    fc.constantFrom('nil', '0', '-0', '007', '1.5', '2N', 'nils'),
    fc.integer().map(String),
  );
  const pair = (second: fc.Arbitrary<string>) => fc.tuple(atom, second).map(([a, b]) => `[${a} ${b}]`);
  const token = fc.oneof(
    atom,
    pair(atom),
    pair(pair(atom)),
    fc.constantFrom(':f', ':timed-out', ':a/b', '#_', ';'),
    fc.string().map((text) => `"${text}"`),
  );
  const texts = fc.array(fc.tuple(token, fc.constantFrom(' ', ', ', '')), { minLength: 1, maxLength: 4 });
  let accepted = 0;
  await fc.assert(
    fc.property(texts, (parts) => {
      const text = parts.flat().join('');
      const values = plainEdn(text);
      if (values === null) return;
      accepted += 1;
      expect(values).toEqual(parseEDNString(`[${text}]`));
    }),
    { numRuns: 5000 },
  );
  expect(accepted).toBeGreaterThan(500);
});
