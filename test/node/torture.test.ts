import { expect, it } from 'vitest';
import { virtualOrdeal } from '../torture/virtualOrdeal';

// These seeds find every mutant that is marked `torture`. Run `npm run mutants` after a change that alters their histories.
it.each(Array.from({ length: 8 }, (_, i) => i + 1))(
  'nothing acknowledged is lost and a majority makes progress, whatever the faults: seed %i',
  async (seed) => {
    const { problems, report } = await virtualOrdeal(seed);
    expect(problems).toEqual([]);
    expect(report.checked.linearizability).toBeGreaterThan(100);
  },
);
