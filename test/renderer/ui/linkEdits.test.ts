import { describe, expect, it } from 'vitest';
import {
  latencyInASite,
  resizedPlaces,
  shownLinks,
  whyJitterIsOff,
  whyJitterIsRefused,
  withJitterOf,
  withShown,
} from '../../../src/renderer/widgets/ui/linkEdits';
import {
  draftOf,
  inRegion,
  placesOf,
  renamed,
  withAnotherSite,
  withoutSite,
} from '../../../src/renderer/widgets/ui/sitesDraft';
import { parseDistribution as delay } from '../../../src/shared/delays/distribution';
import { parsePlaces } from '../../../src/shared/delays/placesText';

const places = (text: string) => parsePlaces(text)!;
const cluster = (latency: string, sites?: string) => ({
  nodes: 5,
  latency: delay(latency),
  places: sites === undefined ? null : places(sites),
});

describe('jitter', () => {
  it('replaces the earlier jitter instead of adding to it', () => {
    expect(withJitterOf(cluster('uniform:12:18'), 5).latency).toEqual(delay('uniform:10:20'));
    expect(withJitterOf(cluster('uniform:12:18'), 0).latency).toEqual(delay('15'));
  });

  it('reaches the links between sites even if the latency within a site varies', () => {
    const servers = cluster('lognormal:0.5:0.3', 'a+b@80');
    expect(whyJitterIsOff(servers)).toBeNull();
    expect(shownLinks({ nodes: 5, ...withJitterOf(servers, 3) })).toEqual({
      latency: servers.latency,
      places: servers.places,
      jitterMs: 3,
    });
  });

  it('asks for a latency at 0 ms, and is off where it could not be read back', () => {
    expect(whyJitterIsOff(cluster('0'))).toBeNull();
    expect(whyJitterIsRefused(cluster('0'), 1)).toContain('set a latency too');
    expect(whyJitterIsOff(cluster('0.5', 'a+b+c@a:b=uniform:70:90@a:c=50@b:c=50'))).toContain(
      'uniform already',
    );
  });

  it.each([
    ['2', 'uniform:0:4', 'Jitter is now ± 2 ms: a jitter of 3 ms exceeds the latency, which is 2 ms.'],
    ['0', '0', 'Jitter is now off: jitter varies the latency, which is 0 ms: set a latency too.'],
    ['uniform:30:40', 'uniform:30:40', 'Jitter is now ± 5 ms: the new delay is uniform.'],
    ['exponential:5', 'exponential:5', expect.stringMatching(/^Jitter is now off: .* varies already\.$/)],
    ['uniform:27:33', 'uniform:27:33', null],
    ['3', 'uniform:0:6', null],
  ])('of 3 ms with a new latency of %s gives %s, and a note if the jitter changes', (typed, stored, note) => {
    expect(withShown(cluster('uniform:12:18'), { latency: delay(typed) })).toEqual({
      settings: { latency: delay(stored), places: null },
      note,
    });
  });

  it('shrinks to the latency when the sites are removed', () => {
    const servers = { nodes: 5, ...withJitterOf(cluster('0.5', 'us-east+london'), 3) };
    expect(withShown(servers, { places: null }).note).toContain('± 0.5 ms');
  });
});

it.each([
  [cluster('15'), '0.5'],
  [cluster('2'), '2'],
  [cluster('15', 'a+b@80'), '15'],
])('only an implausible latency of a single site is replaced within a site (%#)', (links, proposed) => {
  expect(latencyInASite(links)).toEqual(delay(proposed));
});

it.each([
  [9, 'a+a+b+b+c', null],
  [4, 'a+b+c', 'The nodes were reassigned in turn, so that every site keeps one.'],
  [2, 'a+b', 'No node is left for c.'],
])('five nodes in three sites that become %i nodes are in %s', (nodes, sites, note) => {
  const resized = resizedPlaces(places('a+a+b+b+c@1'), 5, nodes);
  expect([resized.settings.sites.join('+'), resized.note]).toEqual([sites, note]);
});

describe('the form of the Sites dialog', () => {
  it('stores the shortest pattern, so that a larger cluster stays balanced', () => {
    expect(placesOf(draftOf(places('a+b+c+a+b@1'), 5))).toEqual({ places: places('a+b+c@1') });
  });

  it('gives a new site its share of the nodes, and spreads those of a removed site', () => {
    const three = withAnotherSite(draftOf(places('us-east+london'), 9));
    const sizes = (draft: typeof three) =>
      draft.sites.map(({ key }) => draft.homes.filter((home) => home === key).length);
    expect(sizes(three)).toEqual([3, 3, 3]);
    expect(sizes(withoutSite(three, 0))).toEqual([5, 4]);
  });

  it('keeps an entered round trip for a renamed site, but not for another region', () => {
    const draft = draftOf(places('us-east+london@us-east:london=95'), 2);
    expect(placesOf(renamed(draft, 1, 'home'))).toEqual({ places: places('us-east+home@95') });
    expect(placesOf(inRegion(draft, 1, 'tokyo'))).toEqual({ places: places('us-east+tokyo') });
  });
});
