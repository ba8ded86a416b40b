import { boundsOf, distance, distanceToSegment, grown, type Box } from './geometry';
import { ARC_GAP_PX, reachOf, type Place, type RingLayout } from './layout';
import { ALL_PAIRS_UP_TO, roundTripLabels, type RoundTripLabel } from './roundTripLabels';
import {
  bareAreas,
  labelled,
  nameForms,
  type LabelRules,
  SITE_LABEL_HEIGHT_PX,
  type Shape,
  type SiteArea,
} from './siteAreas';
import { arranged } from './sitePlaces';
import type { Site, SitePair } from './sites';

/** This file lays out a ring whose nodes are grouped by site, with the largest nodes that leave room for the labels. */

export interface SiteLayout extends RingLayout {
  readonly areas: readonly SiteArea[];
  readonly roundTrips: readonly RoundTripLabel[];
}

export interface Sited {
  readonly sites: readonly Site[];
  readonly pairs: readonly SitePair[];
}

type Drawing = Pick<SiteLayout, 'places' | 'radius' | 'areas' | 'roundTrips'>;

/** One way to draw the sites. */
interface Attempt {
  readonly shape: Shape;
  readonly radius: number;
  /** Distance from a node's centre to the edge of its site's background, px. */
  readonly padPx: number;
  readonly turn: number;
  readonly aligned: boolean;
  /** Whether there is room for a label above the ring, and below it. */
  readonly labelRoom: readonly [above: boolean, below: boolean];
}

const RADII = [46, 42, 38, 34, 30, 28, 26, 24, 22, 20, 18, 17, 15, 13];
/** The radius and padding of a cluster so crowded that its timer arcs overlap, px. */
const CRAMPED = [
  [11, 18],
  [11, 15],
  [9, 14],
  [9, 11],
] as const;
const LABEL_ROOMS = [
  [true, true],
  [true, false],
  [false, false],
] as const;
const MARGIN = { x: 8, y: 4 };
/** Largest node count that leaves room for wide gaps. */
const FEW = 9;
/** Largest node count for which no link may pass behind a node. */
const CLEAR_LINKS_UP_TO = 6;
/** Largest number of sites for which the nodes shrink to show the round trips between neighbours. */
const NEIGHBOURS_UP_TO = 6;
/** Fewest characters that a name keeps, unless the nodes are cramped. */
const LEGIBLE_NAME = 12;

/** Returns the first drawing that has all its labels, or else the one with most, or else a ring without backgrounds. */
export function siteLayout(sited: Sited, width: number, height: number): SiteLayout {
  const { sites, pairs } = sited;
  const frame = {
    left: MARGIN.x,
    right: width - MARGIN.x,
    top: MARGIN.y,
    bottom: height - MARGIN.y,
  };
  const wanted =
    sites.length <= ALL_PAIRS_UP_TO ? pairs.length : sites.length <= NEIGHBOURS_UP_TO ? sites.length : 0;
  const missing = ({ areas, roundTrips }: Drawing): number =>
    (wanted + 1) * areas.filter(({ label }) => label === null).length +
    Math.max(0, wanted - roundTrips.length);
  const [legibleNames, anyNames] = [nameForms(sites, LEGIBLE_NAME), nameForms(sites, 0)];
  let best: Drawing | null = null;
  for (const attempt of attempts(sites)) {
    // Round trips are in the tooltips too, so only a missing name justifies smaller nodes than the usual ones.
    if (isCramped(attempt) && best !== null && RADII.includes(best.radius) && missing(best) <= wanted) break;
    const drawing = drawn(sited, frame, attempt, isCramped(attempt) ? anyNames : legibleNames);
    if (drawing !== null && (best === null || missing(drawing) < missing(best))) best = drawing;
    if (best !== null && missing(best) === 0) break;
  }
  const drawing = best ?? bareRing(sites, frame);
  return { ...drawing, places: drawing.places.toSorted((a, b) => a.id - b.id), width, height, words: false };
}

/** Lists the ways to draw the sites, best first. */
function attempts(sites: readonly Site[]): readonly Attempt[] {
  const roomy = RADII.map((radius) => [radius, reachOf(radius) + 2] as const);
  const turns = sites.length === 2 ? [0.75, 0] : [0.75, 0, 0.5];
  const mayAlign = hasFewNodes(sites) && sites.some(({ nodes }) => nodes.length === 2);
  const of = (shape: Shape, sizes: readonly (readonly [number, number])[]): Attempt[] =>
    sizes.flatMap(([radius, padPx]) =>
      (shape === 'box' && mayAlign ? [true, false] : [false]).flatMap((aligned) =>
        LABEL_ROOMS.flatMap((labelRoom) =>
          turns.map((turn) => ({ shape, radius, padPx, turn, aligned, labelRoom })),
        ),
      ),
    );
  return [
    ...of('box', roomy),
    ...of('hull', roomy),
    ...CRAMPED.flatMap((size) => [...of('box', [size]), ...of('hull', [size])]),
  ];
}

/** Returns null if nodes or backgrounds would collide. Labels without room are left out. */
function drawn(
  { sites, pairs }: Sited,
  frame: Box,
  { shape, radius, padPx, turn, aligned, labelRoom }: Attempt,
  names: LabelRules['names'],
): Drawing | null {
  const nearestPx = Math.max(padPx - 3, radius + ARC_GAP_PX);
  const [above = 0, below = 0] = labelRoom.map((has) => (has ? nearestPx + SITE_LABEL_HEIGHT_PX - padPx : 0));
  const room = grown({ ...frame, top: frame.top + above, bottom: frame.bottom - below }, -padPx);
  if (room.right < room.left || room.bottom < room.top) return null;
  const isFew = hasFewNodes(sites);
  const cramped = isCramped({ radius, padPx });
  const placed = arranged(sites, room, {
    turn,
    step: isFew ? 1.35 : 1.6,
    aligned,
    stretched: cramped || !isFew,
  });
  const places = placed.flatMap((site) => site.places);
  if (!(cramped ? areSpaced(places, 2 * radius + 1) : fits(places, radius))) return null;
  const bare = bareAreas(placed, { shape, padPx });
  if (bare === null) return null;
  const areas = labelled(bare, placed, { shape, nearestPx, frame, names });
  const boxes = shape === 'box' && isFew ? areas.map(({ outline }) => boundsOf(outline)) : [];
  const taken = [...boxes, ...areas.flatMap(({ label }) => label?.box ?? [])];
  const roundTrips = roundTripLabels(placed, pairs, { frame, padPx: reachOf(radius) - 1, taken });
  return { places, radius, areas, roundTrips };
}

function hasFewNodes(sites: readonly Site[]): boolean {
  return sites.flatMap(({ nodes }) => nodes).length <= FEW;
}

function isCramped({ radius, padPx }: Pick<Attempt, 'radius' | 'padPx'>): boolean {
  return padPx < reachOf(radius);
}

function bareRing(sites: readonly Site[], frame: Box): Drawing {
  const [radius, padPx] = CRAMPED[3];
  const placed = arranged(sites, grown(frame, -padPx), {
    turn: 0,
    step: 1.6,
    aligned: false,
    stretched: true,
  });
  return { places: placed.flatMap(({ places }) => places), radius, areas: [], roundTrips: [] };
}

/** Whether the timer arcs are apart, and a few nodes leave room for messages and hide no link. */
function fits(places: readonly Place[], radius: number): boolean {
  const { length } = places;
  if (!areSpaced(places, 2 * reachOf(radius) + (length <= 5 ? 14 : length <= FEW ? 2 : -4))) return false;
  if (length > CLEAR_LINKS_UP_TO) return true;
  const clearPx = length <= 5 ? reachOf(radius) : radius + 2;
  return places.every((a, at) =>
    places
      .slice(at + 1)
      .every((b) => places.every((c) => c === a || c === b || distanceToSegment(c, a, b) > clearPx)),
  );
}

function areSpaced(places: readonly Place[], leastPx: number): boolean {
  return places.every((a, at) => places.slice(at + 1).every((b) => distance(a, b) >= leastPx));
}
