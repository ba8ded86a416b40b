// @module-tag slow
import { describe, expect, it } from 'vitest';
import { thesisWanCsv } from '../../../src/shared/reference/referenceRows';
import { reproduceThesisWan } from '../../../src/tools/reproduce/thesisWan';
import { THESIS_WAN_SETTINGS } from '../../../src/shared/reference/reference';

describe("Ongaro's thesis, wide-area setting: one-way latency uniform 30–40 ms, timeouts 300–600 ms", async () => {
  const comparisons = await reproduceThesisWan({
    trials: 10_000,
    seed: 1,
    signal: new AbortController().signal,
  });

  it.each(THESIS_WAN_SETTINGS.map(({ failed, publishedMeanMs }, i) => [failed, publishedMeanMs, i] as const))(
    'with %i of five failed an election takes %i ms on average, within 4 percent',
    (failed, publishedMeanMs, i) => {
      const { simulated, meanDifference, verdict, elections } = comparisons[i]!;
      expect(comparisons[i]).toMatchObject({ failed, publishedMeanMs });
      expect(elections).toBe(10_000);
      expect(Math.abs(simulated.mean / publishedMeanMs - 1)).toBeLessThan(0.04);
      expect(meanDifference).toBeCloseTo(simulated.mean / publishedMeanMs - 1, 12);
      expect(verdict).toBe('reproduced');
    },
  );

  it('the CSV has a row per setting, with the confidence interval of the mean', () => {
    const { columns: header, rows } = thesisWanCsv(comparisons);
    expect(header.slice(0, 3)).toEqual(['failed_servers', 'statistic', 'published_ms']);
    expect(rows.map(([failed, , publishedMs]) => [failed, publishedMs])).toEqual([
      [0, 430],
      [1, 469],
      [2, 632],
    ]);
    for (const [, , , , mean, low, high] of rows) {
      expect(low).toBeLessThan(mean!);
      expect(high).toBeGreaterThan(mean!);
    }
  });

  it('a stopped reproduction compares the completed part', async () => {
    expect(await reproduceThesisWan({ trials: 100, seed: 1, signal: AbortSignal.abort() })).toEqual([]);
  });
});
