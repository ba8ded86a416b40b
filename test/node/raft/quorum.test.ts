import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { majorityReached } from '../../../src/node/raft/quorum';

it('a majority has reached the middle one of the sorted values, or the least value if that is higher', async () => {
  const value = fc.constantFrom(-Infinity, 0, 1, 2, 2.5, 7, 10, Infinity);
  await fc.assert(
    fc.property(fc.array(value, { minLength: 1, maxLength: 25, size: 'max' }), value, (values, least) => {
      const middle = values.toSorted((a, b) => b - a || 0)[Math.floor(values.length / 2)]!;
      expect(majorityReached(values)).toBe(middle);
      expect(majorityReached(values, least)).toBe(Math.max(middle, least));
    }),
  );
});
