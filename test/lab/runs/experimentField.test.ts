// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { forecastOf } from '../../../src/lab/predict/forecast';
import { experimentField, experimentInField } from '../../../src/lab/runs/experimentField';
import { restoreSamples, thinBuckets, thinSamples } from '../../../src/lab/runs/thinnedDelays';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { delayQuantile, longerThan, normalQuantile } from '../../../src/shared/delays/delayTail';
import { delayOfSamples, distributionSchema, sampleCount } from '../../../src/shared/delays/distribution';
import { bucketsOfSamples } from '../../../src/shared/delays/histogram';
import { completedPlaces } from '../../../src/shared/delays/placesText';
import { experimentSchema, type Experiment } from '../../../src/shared/experiment/experiment';

/** Round trips of about 40 ms, of which 1% are spikes from 200 to 900 ms. */
function pings(count: number) {
  const shares = Array.from({ length: count }, (_, i) => ((i + 1) * 0.618_033_988_75) % 1);
  const times = shares.map((p, i) =>
    i % 100 === 0 ? 200 + 700 * p ** 3 : 36 + 4 * Math.exp(0.6 * normalQuantile(p)),
  );
  return delayOfSamples(times.map((ms) => Number(ms.toFixed(3))));
}

function across(nodes: number, count: number): Experiment {
  const sites = Array.from({ length: nodes }, (_, i) => `site${i}`);
  return experimentSchema.parse({
    cluster: { ...DEFAULT_SETTINGS, nodes, places: completedPlaces(sites, pings(count)) },
  });
}

function copyOf(experiment: Experiment): Experiment {
  const copy = experimentInField(JSON.parse(experimentField({ experiment })));
  return 'problem' in copy ? expect.unreachable(copy.problem) : copy.experiment;
}

it('an experiment that fits a cell is neither thinned nor marked', () => {
  const experiment = across(4, 600);
  expect(experimentField({ experiment })).not.toContain('thinned');
  expect(copyOf(experiment)).toEqual(experiment);
});

describe.each([
  [6, 600],
  [3, 2000],
  [9, 2000],
  [14, 600],
  [6, 20_000],
  [9, 20_000],
])('the copy of %i sites with %i pings per pair', (nodes, count) => {
  const experiment = across(nodes, count);

  it('fits a cell', () => {
    expect(experimentField({ experiment }).length).toBeLessThanOrEqual(32_767);
  });

  it('keeps the count, the extremes, the quantiles and the share of spikes', () => {
    const exact = pings(count);
    const copy = copyOf(experiment).cluster.places!.roundTrips['site0']['site1'];
    expect(sampleCount(copy)).toBe(count);
    for (const p of [0, 1]) expect(delayQuantile(p, copy)).toBeCloseTo(delayQuantile(p, exact), 9);
    for (const p of [0.01, 0.1, 0.5, 0.9, 0.98, 0.995, 0.999])
      expect(Math.abs(delayQuantile(p, copy) / delayQuantile(p, exact) - 1)).toBeLessThan(0.03);
    expect(longerThan(150, copy)).toBeCloseTo(0.01, 4);
  });
});

it.each([600, 20_000])('a thinned copy of %i pings predicts the same elections', (count) => {
  const experiment = across(6, count);
  const [exact, copy] = [experiment, copyOf(experiment)].map((each) => forecastOf(each).usual!);
  expect(Math.abs(copy.splitVotes - exact.splitVotes)).toBeLessThan(0.01);
  expect(copy.p50DowntimeMs! / exact.p50DowntimeMs!).toBeCloseTo(1, 1);
  expect(copy.p99DowntimeMs! / exact.p99DowntimeMs!).toBeCloseTo(1, 1);
});

it('an experiment that no thinning fits into a cell is still one JSON value', () => {
  expect(copyOf(across(25, 100)).cluster.places?.sites).toHaveLength(25);
});

it('any thinned samples or buckets are a valid delay of the same size and range', async () => {
  const sample = fc.oneof(fc.nat(5), fc.double({ min: 0, max: 60_000, noNaN: true }));
  await fc.assert(
    fc.property(fc.array(sample, { minLength: 40, maxLength: 300, size: 'max' }), (samples) => {
      const sorted = samples.toSorted((a, b) => a - b);
      const restored = restoreSamples(thinSamples(sorted, 16));
      expect(restored).toEqual(restored.toSorted((a, b) => a - b));
      expect([restored.length, restored[0], restored.at(-1)]).toEqual([
        sorted.length,
        sorted[0],
        sorted.at(-1),
      ]);
      const buckets = thinBuckets(bucketsOfSamples(sorted), 16);
      expect(sampleCount(distributionSchema.parse({ kind: 'histogram', buckets }))).toBe(sorted.length);
    }),
  );
});

it('a thinned delay is refused if its ranks exceed its count, or if there are too many samples', () => {
  const persist = { kind: 'empirical', samplesMs: [1, 2], thinnedFrom: 2000, ranked: [] };
  const environment = { persist: { ...persist, ranked: [[1e9, 3]] } };
  expect(experimentInField({ thinned: true, environment })).toHaveProperty('problem');
  expect(() => experimentInField({ thinned: true, many: Array(700).fill(persist) })).toThrow('the limit');
});
