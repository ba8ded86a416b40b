import { describe, expect, it } from 'vitest';
import { formatDistribution, parseDistribution } from '../../../src/shared/delays/distribution';
import { splitJitter, whyNoJitter, withJitter, withUsualJitter } from '../../../src/shared/delays/jitter';
import { linkDelay } from '../../../src/shared/delays/places';
import { parsePlaces } from '../../../src/shared/delays/placesText';

const links = (latency, places = '') => ({
  nodes: 3,
  latency: parseDistribution(latency),
  ...(places !== '' && { places: parsePlaces(places) }),
});
const link = (servers, from, to) => formatDistribution(linkDelay(servers, from, to));

describe('jitter', () => {
  it('turns a constant 15 ms into uniform:12:18', () => {
    expect(link(withJitter(links('15'), 3), 1, 2)).toBe('uniform:12:18');
    expect(link(withJitter(links('0.3'), 0.1), 1, 2)).toBe('uniform:0.2:0.4');
  });

  it('applies one way between sites, and varies a shorter link from 0 to twice its length', () => {
    const servers = withJitter(links('0.5', 'a+a+b@a:b=30'), 3);
    expect([link(servers, 1, 3), link(servers, 3, 1), link(servers, 1, 2)]).toEqual([
      'uniform:12:18',
      'uniform:12:18',
      'uniform:0:1',
    ]);
  });

  it('leaves a link that varies already', () => {
    expect(link(withJitter(links('lognormal:1:0.5', 'a+a+b@30'), 3), 1, 2)).toBe('lognormal:1:0.5');
  });

  it('is a fifth of each link by default', () => {
    const servers = withUsualJitter(links('1', 'a+a+b@100'));
    expect([link(servers, 1, 2), link(servers, 1, 3)]).toEqual(['uniform:0.8:1.2', 'uniform:40:60']);
  });

  it.each([
    [links('2'), 5, /5 ms exceeds the latency, which is 2 ms/],
    [links('1', 'a+a+b@8'), 5, /between the sites, which is 4 ms/],
    [links('0'), 1, /0 ms: set a latency/],
    [links('uniform:10:20'), 1, /varies already/],
    [links('15', 'a+b+c@uniform:20:40'), 1, /varies already/],
  ])('is refused if no link can take it: case %#', (servers, jitterMs, why) => {
    expect(whyNoJitter(servers, jitterMs)).toMatch(why);
    expect(whyNoJitter(servers, 0)).toBeNull();
  });

  it('can be read back from the delays', () => {
    for (const constant of [links('15'), links('0.5', 'us-east+us-east+london'), links('0', 'a+a+b@70')])
      expect(splitJitter(withJitter(constant, 2.5))).toEqual({ constant, jitterMs: 2.5 });
  });

  it('is 0 for delays that no single jitter explains', () => {
    const mixed = links('uniform:10:20', 'a+a+b@70');
    expect(splitJitter(mixed)).toEqual({ constant: mixed, jitterMs: 0 });
  });
});

it('the usual jitter is a floor: it widens a smaller jitter, and leaves a larger one', () => {
  const usualAround = (minMs, maxMs) =>
    withUsualJitter({ latency: { kind: 'uniform', minMs, maxMs } }).latency;
  expect(usualAround(39, 41)).toEqual({ kind: 'uniform', minMs: 32, maxMs: 48 });
  expect(usualAround(20, 60)).toEqual({ kind: 'uniform', minMs: 20, maxMs: 60 });
});
