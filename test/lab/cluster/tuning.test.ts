import { expect, it } from 'vitest';
import { Tuning } from '../../../src/lab/cluster/tuning';
import { clusterSettingsSchema, DEFAULT_SETTINGS, type Retune } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { PRESETS, SYSTEM_PRESETS } from '../../../src/shared/systems/presets';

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
  ['samples with the same median', latency('empirical:1/2/3'), latency('empirical:0.5/2/3')],
  ['the share of spikes', latency('5+1.001%:100'), latency('5+1.002%:100')],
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
  expect(tuning.change({ ...latency('empirical:0.5/2/3'), preVote: true })).toEqual({
    text: 'Settings changed: latency (old and new differ, but both are summarised as 3 samples with median 2 ms (p99 3)), PreVote off → on',
    marker: 'latency 3 samples with median 2 ms (p99 3) …',
  });
});

it.each([
  ['us-east+london+singapore', 'a+b+a@10', 'sites us-east, london, singapore → a, b'],
  ['a+b@empirical:1/2/3', 'a+b@empirical:1/2/9', 'round trips (a, b)'],
  ['a+b+a@10', 'a+b+b@10', 'placement of the nodes (a, b)'],
  ['a+b@10', `${'x'.repeat(30)}+${'y'.repeat(30)}+z@10`, `sites a, b → ${'x'.repeat(30)} and 2 more`],
])('the event of a change from %s to %s names sites and lists no round trips', (from, to, words) => {
  const tuning = new Tuning({ ...DEFAULT_SETTINGS, places: parsePlaces(from) });
  expect(tuning.change({ places: parsePlaces(to) })?.text).toBe(`Settings changed: ${words}`);
});

it('the event of a large change leaves out the old values, so that it fits the status line', () => {
  const change = {
    ...latency('0.5'),
    electionTimeoutMinMs: 650,
    electionTimeoutMaxMs: 1300,
    heartbeatMs: 125,
    places: parsePlaces('us-east+london+singapore'),
    nodeTimeouts: [1, 4].map((node) => ({ node, range: { minMs: 250, maxMs: 400 } })),
  };
  expect(new Tuning(DEFAULT_SETTINGS).change(change)?.text).toBe(
    'Settings changed: timeout 650–1300 ms, ranges per node A, D 250–400 ms, heartbeat 125 ms, latency 0.5 ms, sites us-east, london, singapore',
  );
  expect(new Tuning(DEFAULT_SETTINGS).change({ ...change, loss: 0.1 })?.text).toBe(
    'Settings changed: election timeout, ranges per node, heartbeat, latency, sites, loss',
  );
});

it('the event of a change between any two presets has values and at most 140 characters', () => {
  const presets = [...PRESETS, ...SYSTEM_PRESETS];
  const texts = presets.flatMap((from) =>
    presets.flatMap(
      (to) => new Tuning({ ...DEFAULT_SETTINGS, ...from.change }).change(to.change)?.text ?? [],
    ),
  );
  expect(texts.length).toBeGreaterThan(100);
  expect(texts.filter((text) => text.length > 140 || !/\d/.test(text))).toEqual([]);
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
  transport: 'udp',
  blockingWrites: false,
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
