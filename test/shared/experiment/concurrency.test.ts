import { describe, expect, it } from 'vitest';
import { crowdedRemark } from '../../../src/shared/experiment/concurrency';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { mostClientLoad } from '../../../src/shared/sweep/grid';

describe('the warning about parallel clusters with clients', () => {
  it('explains that the clusters compete for CPU and distort latencies', () => {
    expect(crowdedRemark({ engine: 'processes', concurrency: 2 }, 200)).toBe(
      '2 parallel clusters, each with 200 commands per second, compete for CPU, so their latencies and downtimes do not represent a single cluster. auto runs one.',
    );
  });

  it('uses the highest client load among a sweep’s cells', () => {
    const base = experimentSchema.parse({ cluster: { ...DEFAULT_SETTINGS, clientLoadPerSecond: 5 } });
    expect(mostClientLoad({ base, axes: [] })).toBe(5);
    expect(mostClientLoad({ base, axes: [{ parameter: 'load', values: ['10', '300', '20'] }] })).toBe(300);
  });

  it.each([
    ['auto decides', 'processes', 'auto', 200],
    ['there is one', 'processes', 1, 200],
    ['the load is light', 'processes', 2, 20],
    ['they are threads of a simulation', 'simulation', 2, 200],
  ] as const)('is omitted where %s', (_, engine, concurrency, load) => {
    expect(crowdedRemark({ engine, concurrency }, load)).toBeNull();
  });
});
