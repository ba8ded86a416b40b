// @module-tag slow
import { describe, expect, it } from 'vitest';
import {
  cornersOf,
  distance,
  distanceTo,
  overlap,
  type Point,
} from '../../../src/renderer/widgets/ring/geometry';
import { siteLayout, type Sited } from '../../../src/renderer/widgets/ring/siteLayout';
import { pairsBetween, shortName } from '../../../src/renderer/widgets/ring/sites';
import { serverIds } from '../../../src/shared/basics/ids';
import { NO_DELAY } from '../../../src/shared/delays/distribution';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { REGIONS } from '../../../src/shared/delays/regions';

/** The ring's room in windows of 1280 × 800, 1280 × 640 and 1024 × 700 px. */
const STAGES = [
  [338, 284],
  [338, 188],
  [248, 211],
] as const;

/** Deals the nodes to the sites in turn. */
function dealt(nodes: number, count: number, long = false): Sited {
  const sites = REGIONS.slice(0, count).map(({ site }, at) => ({
    name: long ? `${'w'.repeat(39)}${at}` : site,
    nodes: serverIds(nodes).filter((id) => (id - 1) % count === at),
  }));
  const pairs = sites.flatMap((a, at) =>
    sites.slice(at + 1).map((b) => ({ a: a.name, b: b.name, roundTripMs: 236 })),
  );
  return { sites, pairs };
}

function isInside({ x, y }: Point, outline: readonly Point[]): boolean {
  return outline.every((a, at) => {
    const b = outline[(at + 1) % outline.length]!;
    return (b.x - a.x) * (y - a.y) >= (b.y - a.y) * (x - a.x);
  });
}

const CLUSTERS = [3, 5, 6, 7, 9, 15, 25].flatMap((nodes) =>
  [2, 3, 4, 5, 9].filter((sites) => sites <= nodes).map((sites) => [nodes, sites] as const),
);

describe.each(STAGES)('in %i × %i px', (width, height) => {
  it.each(CLUSTERS)(
    '%i nodes in %i sites lie on their own backgrounds, and nothing overlaps',
    (nodes, count) => {
      for (const long of [false, true]) {
        const sited = dealt(nodes, count, long);
        const { places, radius, areas, roundTrips } = siteLayout(sited, width, height);
        expect(places.map(({ id }) => id)).toEqual(serverIds(nodes));
        expect(
          areas.map(({ outline }) => places.filter((place) => isInside(place, outline)).map(({ id }) => id)),
        ).toEqual(sited.sites.map((site) => site.nodes));
        const boxes = [...areas.flatMap(({ label }) => label ?? []), ...roundTrips].map(({ box }) => box);
        const outside = [...areas.flatMap(({ outline }) => outline), ...boxes.flatMap(cornersOf)].filter(
          ({ x, y }) => x < 0 || x > width || y < 0 || y > height,
        );
        expect(outside).toEqual([]);
        expect(places.filter((a) => places.some((b) => a !== b && distance(a, b) < 2 * radius))).toEqual([]);
        expect(boxes.filter((a) => boxes.some((b) => a !== b && overlap(a, b)))).toEqual([]);
        expect(boxes.filter((box) => places.some((place) => distanceTo(box, place) < radius + 5))).toEqual(
          [],
        );
      }
    },
  );

  it.each(CLUSTERS.filter(([nodes, sites]) => nodes <= 9 && sites <= 3))(
    '%i nodes in %i sites show every name in full, and every round trip once',
    (nodes, count) => {
      const sited = dealt(nodes, count);
      const { areas, roundTrips } = siteLayout(sited, width, height);
      expect(areas.map(({ label }) => label?.text)).toEqual(sited.sites.map(({ name }) => name));
      expect(roundTrips).toMatchObject(sited.pairs);
    },
  );
});

it('a ring that has no size yet still places every node', () => {
  const { places } = siteLayout(dealt(5, 3), 0, 0);
  expect(places.filter(({ x, y }) => Number.isFinite(x + y))).toHaveLength(5);
});

it('a round trip is the sum of the medians of both directions', () => {
  const sites = [
    { name: 'a', nodes: [1] },
    { name: 'b', nodes: [2] },
  ];
  const places = parsePlaces('a+b@a:b=uniform:60:80@b:a=20');
  expect(pairsBetween(sites, { latency: NO_DELAY, places })[0]!.roundTripMs).toBeCloseTo(45);
});

it('a shortened name keeps its end, where the names of sites differ', () => {
  expect(shortName('datacenter-frankfurt-2', 12)).toBe('datacen…rt-2');
});
