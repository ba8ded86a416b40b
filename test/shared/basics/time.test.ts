import { getHeapSpaceStatistics } from 'node:v8';
import { describe, expect, it } from 'vitest';
import { monotonicMs, watchUntil } from '../../../src/shared/basics/time';

const youngBytes = (): number =>
  getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space')!.space_used_size;

describe('watchUntil', () => {
  it('returns the current time, at or after the deadline', () => {
    const atMs = monotonicMs() + 1;
    const endedMs = watchUntil(atMs);
    expect(endedMs).toBeGreaterThanOrEqual(atMs);
    expect(monotonicMs()).toBeGreaterThanOrEqual(endedMs);
  });

  it('reads the clock at least once if the deadline has passed', () => {
    const beforeMs = monotonicMs();
    expect(watchUntil(-Infinity)).toBeGreaterThanOrEqual(beforeMs);
  });

  it('allocates little, because garbage collection would make the next deadline late', () => {
    const leftBytes = Array.from({ length: 21 }, () => {
      const before = youngBytes();
      watchUntil(monotonicMs() + 2);
      return youngBytes() - before;
    });
    // Looking without a pause leaves 400 kB, compiled, and more before that.
    expect(leftBytes.sort((a, b) => a - b)[10]).toBeLessThan(100_000);
  });
});
