import { expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { nameResults } from '../../../src/shared/results/naming';
import { LISTED_PATHS } from '../../../src/shared/results/runs/listing';
import { SETTING_IDS } from '../../../src/shared/settings/setting';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { SETTINGS } from '../../../src/shared/settings/settings';
import { expandValues } from '../../../src/shared/sweep/values';

const result = (cluster = {}, persist = 'lognormal:4:0.866') => ({
  experiment: experimentSchema.parse({
    cluster: {
      ...DEFAULT_SETTINGS,
      nodes: 3,
      latency: parseDistribution('lognormal:0.6:0.5175'),
      ...cluster,
    },
    environment: { persist: parseDistribution(persist) },
  }),
});

it('shared settings are said once, and each result is labelled with the rest', () => {
  expect(nameResults([result(), result({ preVote: true }), result({ nodes: 5 })])).toEqual({
    shared: ['Leader crash', '150–300 ms', 'disk 4 ms (p99 30)', 'latency 0.6 ms (p99 2)'],
    labels: [['3 nodes'], ['3 nodes', 'PreVote'], ['5 nodes']],
    differing: ['nodes', 'PreVote'],
  });
});

it('values that round to the same words get different labels', () => {
  expect(nameResults([result({}, '4.001'), result({}, '4.002')]).labels).toEqual([
    ['disk 4 ms (variant 1)'],
    ['disk 4 ms (variant 2)'],
  ]);
});

it('sites are named with the range of their round trips', () => {
  const inSites = (text) => result({ nodes: 4, places: parsePlaces(text) });
  expect(nameResults([inSites('a+a+b+c@a:b=80@a:c=95@b:c=17'), inSites('a+a+b+c@70')]).labels).toEqual([
    ['a ×2, b, c (17–95 ms apart)'],
    ['a, a, b, c (70 ms apart)'],
  ]);
});

it('a setting that the caller shows is left out, unless its values look the same there', () => {
  const labelsAt = (...latencies) =>
    nameResults(
      latencies.map((ms) => result({ latency: parseDistribution(ms) })),
      LISTED_PATHS,
    ).labels;
  expect(labelsAt('10', '15')).toEqual([[], []]);
  expect(labelsAt('10.01', '10.02')).toEqual([['latency 10 ms (variant 1)'], ['latency 10 ms (variant 2)']]);
});

it('a setting that is unknown is not named with its placeholder', () => {
  const { labels } = nameResults([result(), { ...result(), unknownSettings: ['environment'] }]);
  expect(labels).toEqual([['disk 4 ms (p99 30)'], ['durable write unknown']]);
});

it.each(SETTING_IDS.filter((id) => SETTINGS[id].listed !== 'never'))(
  'results that differ only in %s have different labels',
  (id) => {
    const base = experimentSchema.parse({});
    const results = expandValues(SETTINGS[id].example, SETTINGS[id].accepts).map((value) => ({
      experiment: SETTINGS[id].apply(value, base),
    }));
    const { labels } = nameResults(results);
    expect(new Set(labels.map(String)).size).toBe(results.length);
    expect(results.length).toBeGreaterThan(1);
  },
);
