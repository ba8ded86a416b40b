// @module-tag slow
import { expect, it } from 'vitest';
import { virtualOrdeal } from '../torture/virtualOrdeal';

it.each(Array.from({ length: 10 }, (_, i) => i + 1))(
  'nothing acknowledged is lost, whatever happens to servers, disks and links: seed %i',
  async (seed) => {
    const { problems, report } = await virtualOrdeal(seed);
    expect(problems).toEqual([]);
    expect(report.checked.linearizability).toBeGreaterThan(100);
  },
);
