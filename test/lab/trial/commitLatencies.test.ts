import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CommitLatencies, commitMsCounts } from '../../../src/lab/trial/commitLatencies';
import { ascending, quantile } from '../../../src/shared/basics/quantile';
import { trialRecordSchema } from '../../../src/shared/results/trialColumns';

const sorted = (latenciesMs: readonly number[]) => Float64Array.from(latenciesMs).sort();

describe('the latencies of many trials', () => {
  it('are stored as a readable, ascending list of counts per latency', () => {
    expect(commitMsCounts(sorted([10, 10.000001, 10.21, 300, 9.999]))).toBe('3x10 1x10.2 1x300');
    expect(commitMsCounts(sorted([]))).toBeNull();
  });

  it('give pooled quantiles accurate to about 1%', async () => {
    const latency = fc.double({ min: 0, max: 3_600_000, noNaN: true });
    const trials = fc.array(fc.array(latency, { minLength: 1 }), { minLength: 1, maxLength: 5 });
    await fc.assert(
      fc.property(trials, fc.constantFrom(0, 0.5, 0.99, 1), (latenciesMs, p) => {
        const pooled = new CommitLatencies();
        for (const ofOne of latenciesMs) {
          const counts = commitMsCounts(sorted(ofOne));
          expect(trialRecordSchema.shape.commitMsCounts.parse(counts)).toBe(counts);
          pooled.add(counts!);
        }
        const exact = quantile(ascending(sorted(latenciesMs.flat())), p)!;
        expect(pooled.size).toBe(latenciesMs.flat().length);
        expect(Math.abs(quantile(pooled, p)! - exact)).toBeLessThanOrEqual(0.0126 * exact + 0.0051);
      }),
    );
  });
});
