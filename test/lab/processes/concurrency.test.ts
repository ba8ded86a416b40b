import { describe, expect, it } from 'vitest';
import { ConcurrencyGovernor, startingClusters } from '../../../src/lab/processes/concurrency';

describe('the number of concurrent clusters', () => {
  it.each([
    [1, 5, 1],
    [2, 5, 2],
    [2, 3, 2],
    [2, 25, 1],
    [8, 5, 4],
    [8, 25, 1],
    [16, 10, 4],
  ])('on auto, for %i processors and %i nodes, is %i', (cores, nodes, clusters) => {
    expect(startingClusters(cores, { nodes, clientLoadPerSecond: 20 })).toBe(clusters);
  });

  it('on auto is 1 if client commands are measured, so that no other cluster shares the CPUs', () => {
    expect(startingClusters(8, { nodes: 5, clientLoadPerSecond: 200 })).toBe(1);
  });

  it('stays the same as long as few trials are contaminated', () => {
    const governor = new ConcurrencyGovernor(2);
    for (let trial = 0; trial < 1000; trial += 1)
      expect(governor.observe({ clean: trial % 14 !== 0 })).toBeNull();
    expect(governor.clusters).toBe(2);
  });

  it('drops by one when a tenth of the last forty trials are contaminated, and the count restarts', () => {
    const governor = new ConcurrencyGovernor(3);
    const verdicts = [false, false, false, false, false, false, false].map(
      (clean) => governor.observe({ clean }) !== null,
    );
    expect(verdicts).toEqual([false, false, false, true, false, false, false]);
    expect(governor.clusters).toBe(2);
    expect(governor.observe({ clean: false })).toMatch(/parallel clusters to 1$/);
    expect(governor.clusters).toBe(1);
  });

  it('never drops below one', () => {
    const governor = new ConcurrencyGovernor(1);
    for (let trial = 0; trial < 100; trial += 1) expect(governor.observe({ clean: false })).toBeNull();
    expect(governor.clusters).toBe(1);
  });
});
