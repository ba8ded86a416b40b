import { describe, expect, it } from 'vitest';
import { NO_DELAY } from '../../../src/shared/delays/distribution';
import {
  linkDelay,
  placesFor,
  placesSchema,
  siteOf,
  slowestLink,
  typicalLink,
} from '../../../src/shared/delays/places';
import {
  formatPlaces,
  parsePlaces,
  placesGiven,
  placesInShort,
  placesInWords,
} from '../../../src/shared/delays/placesText';
import { knownRoundTripMs, REGIONS } from '../../../src/shared/delays/regions';

const fixed = (ms: number) => ({ kind: 'fixed', ms }) as const;

describe('places in text', () => {
  it.each([
    [
      'us-east+us-east+london',
      'us-east+us-east+london@us-east:london=80',
      'us-east, us-east, london (80 ms apart)',
    ],
    ['a, a, b@b:a=70', 'a+a+b@a:b=70', 'a, a, b (70 ms apart)'],
    ['a+b+c@1', 'a+b+c@a:b=1@a:c=1@b:c=1', 'a, b, c (1 ms apart)'],
    [
      'London+Paris+x@London:x=5@x:Paris=6',
      'London+Paris+x@London:Paris=11@London:x=5@Paris:x=6',
      'London, Paris, x (London–Paris 11 ms, London–x 5 ms, Paris–x 6 ms)',
    ],
  ])('parse from %s with the round trips that their sites need', (text, canonical, words) => {
    const places = parsePlaces(text);
    expect(placesSchema.parse(places)).toEqual(places);
    expect(formatPlaces(places!)).toBe(canonical);
    expect(parsePlaces(canonical)).toEqual(places);
    expect(placesInWords(places!)).toBe(words);
  });

  it('omit known round trips in their short form', () => {
    expect(placesInShort(parsePlaces('us-east+us-east+london')!)).toBe('us-east+us-east+london');
    expect(placesInShort(parsePlaces('us-east+london@us-east:london=70')!)).toBe(
      'us-east+london@us-east:london=70',
    );
  });

  it('may have any name', () => {
    const places = parsePlaces('constructor+toString+b@constructor:b=5@toString:b=6@constructor:toString=7')!;
    expect(placesSchema.safeParse(places).success).toBe(true);
    expect(linkDelay({ latency: NO_DELAY, places }, 2, 1)).toEqual(fixed(3.5));
    parsePlaces('__proto__+b@__proto__:b=5');
    expect('b' in {}).toBe(false);
  });

  it.each(['', 'london', 'a++b', 'a:b+c@5', 'a+b@a=5', 'a+b@5@6'])(
    'are rejected if written as "%s"',
    (text) => {
      expect(parsePlaces(text)).toBeNull();
    },
  );
});

describe('places in a file', () => {
  it.each([
    [{ sites: ['a', 'a', 'b'], roundTrips: 70 }],
    [{ sites: ['a', 'a', 'b'], roundTrips: { b: { a: '70ms' } } }],
    [{ sites: 'a, a, b', roundTrips: { a: { b: 70, elsewhere: 200 } } }],
  ])('written as %j equal their text form', (given) => {
    expect(placesGiven(given)).toEqual(parsePlaces('a+a+b@a:b=70'));
  });

  it('keep each direction of a whole table', () => {
    const roundTrips = { a: { a: 1, b: 70 }, b: { a: 72, b: 2 } };
    const places = placesSchema.parse(placesGiven({ sites: ['a', 'b'], roundTrips }));
    expect(linkDelay({ latency: NO_DELAY, places }, 1, 2)).toEqual(fixed(35));
    expect(linkDelay({ latency: NO_DELAY, places }, 2, 1)).toEqual(fixed(36));
    expect(linkDelay({ latency: NO_DELAY, places }, 2, 4)).toEqual(fixed(1));
  });

  it('need a round trip between every two sites', () => {
    const [issue] = placesSchema.safeParse(placesGiven({ sites: ['london', 'mars'] })).error!.issues;
    expect(issue).toMatchObject({
      path: ['roundTrips'],
      message: expect.stringContaining('no round trip between london and mars') as string,
    });
  });
});

describe('the sites of a cluster', () => {
  const cluster = { nodes: 5, latency: fixed(0.2), places: parsePlaces('us-east+us-east+london') };

  it('repeat from the start if there are more nodes than sites', () => {
    expect([1, 2, 3, 4, 5].map((node) => siteOf(cluster.places!, node))).toEqual([
      'us-east',
      'us-east',
      'london',
      'us-east',
      'us-east',
    ]);
  });

  it('are dropped if they have no node, and entirely for a single node', () => {
    expect(placesFor(cluster.places!, 2)?.sites).toEqual(['us-east', 'us-east']);
    expect(placesFor(cluster.places!, 1)).toBeNull();
  });

  it('are linked with half their round trip, and with the latency within a site', () => {
    expect(linkDelay(cluster, 1, 3)).toEqual(fixed(40));
    expect(linkDelay(cluster, 3, 5)).toEqual(fixed(40));
    expect(linkDelay(cluster, 1, 2)).toEqual(fixed(0.2));
    expect(slowestLink(cluster)).toEqual(fixed(40));
    // 12 of 20 directed links are within us-east.
    expect(typicalLink(cluster)).toEqual(fixed(0.2));
  });
});

it('every two known regions have a round trip, the same both ways', () => {
  for (const { site: a } of REGIONS) {
    for (const { site: b } of REGIONS) {
      if (a !== b) expect(knownRoundTripMs(a, b)).toBeGreaterThan(10);
      expect(knownRoundTripMs(a, b)).toBe(knownRoundTripMs(b, a));
    }
  }
  expect(knownRoundTripMs('US East', 'London')).toBe(80);
  expect(knownRoundTripMs('mars', 'london')).toBeNull();
});
