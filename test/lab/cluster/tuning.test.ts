import { expect, it } from 'vitest';
import { Tuning } from '../../../src/lab/cluster/tuning';
import { clusterSettingsSchema, DEFAULT_SETTINGS, type Retune } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { parsePlaces } from '../../../src/shared/delays/placesText';

it('a cluster that has lost a site’s last node can still be retuned', () => {
  const delay = { kind: 'fixed', ms: 70 } as const;
  const places = {
    sites: ['New York', 'London', 'Tokyo'],
    roundTrips: { London: { 'New York': delay, Tokyo: delay }, Tokyo: { 'New York': delay } },
  };
  const tuning = new Tuning(clusterSettingsSchema.parse({ ...DEFAULT_SETTINGS, nodes: 3, places }));
  tuning.setVoters([1, 3]);
  tuning.change({ heartbeatMs: 40 });
  expect(tuning.settings).toMatchObject({
    nodes: 2,
    heartbeatMs: 40,
    places: { sites: [places.sites[0], places.sites[2]] },
  });
  expect(tuning.placesById?.sites).toEqual(places.sites);
});

it('places that are set after a removal go to the voters in their order', () => {
  const tuning = new Tuning({ ...DEFAULT_SETTINGS, nodes: 4 });
  const places = parsePlaces('a+b+c@10');
  tuning.setVoters([1, 3, 4]);
  tuning.change({ places });
  expect(tuning.settings.places).toEqual(places);
  expect(tuning.placesById?.sites).toEqual(['a', 'b', 'b', 'c']);
});

const latency = (text: string): Retune => ({ latency: parseDistribution(text) });

it.each<[string, Retune, Retune]>([
  ['samples with the same median', latency('empirical:1/2/3'), latency('empirical:1/2/900')],
  ['the share of spikes', latency('5+1.001%:100'), latency('5+1.002%:100')],
  [
    'round trips',
    { places: parsePlaces('a+b@empirical:1/2/3') },
    { places: parsePlaces('a+b@empirical:1/2/9') },
  ],
  ['loss', { loss: 0.9991 }, { loss: 0.9994 }],
  ['reads', { reads: 0.9991 }, { reads: 0.9994 }],
])('a retune is a change even if both values are formatted alike: %s', (_, first, second) => {
  const tuning = new Tuning(DEFAULT_SETTINGS);
  tuning.change(first);
  expect(tuning.change(second)?.text).toContain('old and new differ');
  expect(tuning.change(second)).toBeNull();
});

it('the event of a retune marks the changed values that are formatted alike', () => {
  const tuning = new Tuning({ ...DEFAULT_SETTINGS, latency: parseDistribution('empirical:1/2/3') });
  expect(tuning.change({ ...latency('empirical:1/2/900'), preVote: true })).toEqual({
    text: 'Settings changed: latency (old and new differ, but both are summarised as 3 samples with median 2 ms), PreVote off → on',
    marker: 'latency 3 samples with median 2 ms …',
  });
});

/** The type demands a value for every setting that is added to `Retune`. */
const OTHER_VALUES: Required<Omit<Retune, 'nodes' | 'durability'>> = {
  electionTimeoutMinMs: 151,
  electionTimeoutMaxMs: 301,
  heartbeatMs: 76,
  preVote: true,
  checkQuorum: true,
  latency: parseDistribution('1'),
  places: parsePlaces('a+b@10'),
  loss: 0.1,
  clientLoadPerSecond: 1,
  arrivals: 'poisson',
  clients: 1,
  valueBytes: 1,
  reads: 0.1,
  leaseReads: true,
  keySkew: 1,
};

it.each(Object.entries(OTHER_VALUES))('a retune of %s alone is a change', (name, value) => {
  expect(new Tuning(DEFAULT_SETTINGS).change({ [name]: value })).not.toBeNull();
});

it('a retune that spells out absent settings is no change', () => {
  const spelled: Retune = {
    places: null,
    arrivals: 'even',
    clients: 0,
    valueBytes: null,
    reads: 0,
    leaseReads: false,
  };
  expect(new Tuning(DEFAULT_SETTINGS).change(spelled)).toBeNull();
});
