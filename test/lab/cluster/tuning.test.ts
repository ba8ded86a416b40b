import { expect, it } from 'vitest';
import { Tuning } from '../../../src/lab/cluster/tuning';
import { clusterSettingsSchema, DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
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
