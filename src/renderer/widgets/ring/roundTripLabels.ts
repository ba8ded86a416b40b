import { delayInShort } from '../../../shared/delays/delayWords';
import {
  between,
  boxAround,
  contains,
  distance,
  distanceTo,
  overlap,
  type Box,
  type Point,
} from './geometry';
import { textWidth, type PlacedSite } from './siteAreas';
import type { SitePair } from './sites';

export interface RoundTripLabel extends SitePair {
  readonly text: string;
  readonly box: Box;
}

interface Room {
  readonly frame: Box;
  /** Distance from a node's centre that a label keeps. */
  readonly padPx: number;
  /** The boxes that a label must not cover. */
  readonly taken: readonly Box[];
}

const HEIGHT_PX = 15;
/** Largest number of sites whose links across the ring can be told apart. With more, only neighbours get a label. */
export const ALL_PAIRS_UP_TO = 4;
/** Positions along a link across the ring. The middle comes late, because other links cross there. */
const ACROSS = [0.35, 0.65, 0.5];
/** Distances outside the link between two neighbouring sites, px. Among many sites, a distant label is ambiguous. */
const OUTWARDS = {
  few: [0, 6, 12, 18, 24, 30, 36, 42, -6, -12, -18, -24, -30],
  many: [0, 6, 12, 18, 24, 30],
};

export function roundTripText({ roundTripMs }: SitePair): string {
  return delayInShort({ kind: 'fixed', ms: roundTripMs });
}

/** Places one label per pair of sites on or beside a link between them. Pairs without room are left out. */
export function roundTripLabels(
  sites: readonly PlacedSite[],
  pairs: readonly SitePair[],
  { frame, padPx, taken }: Room,
): readonly RoundTripLabel[] {
  const nodes = sites.flatMap(({ places }) => places);
  const labels: RoundTripLabel[] = [];
  const isFree = (box: Box): boolean =>
    contains(frame, box) &&
    nodes.every((node) => distanceTo(box, node) >= padPx) &&
    [...taken, ...labels.map((label) => label.box)].every((other) => !overlap(box, other));
  for (const pair of pairs) {
    const text = roundTripText(pair);
    const [a = 0, b = 0] = [pair.a, pair.b].map((name) => sites.findIndex((site) => site.name === name));
    const box = anchors(sites, a, b)
      .map((point) => boxAround(point, textWidth(text) + 4, HEIGHT_PX))
      .find(isFree);
    if (box !== undefined) labels.push({ ...pair, text, box });
  }
  return labels;
}

/** Returns the candidate centres for the label of the sites at indexes `a` < `b`, best first. */
function anchors(sites: readonly PlacedSite[], a: number, b: number): readonly Point[] {
  const [here = [], there = []] = [sites[a]?.places, sites[b]?.places];
  if (sites.length === 2) return [between(meanOf(here), meanOf(there), 0.5)];
  const isNext = b === a + 1;
  if (!isNext && b - a < sites.length - 1) {
    if (sites.length > ALL_PAIRS_UP_TO) return [];
    return here.flatMap((from) => there.flatMap((to) => ACROSS.map((t) => between(from, to, t))));
  }
  // Nodes are listed clockwise, so neighbouring sites meet at the last node of one and the first of the next.
  const [from, to] = isNext ? [here.at(-1), there[0]] : [there.at(-1), here[0]];
  if (from === undefined || to === undefined) return [];
  const { x, y } = between(from, to, 0.5);
  const length = Math.max(1, distance(from, to));
  const out = { x: (to.y - from.y) / length, y: (from.x - to.x) / length };
  return (sites.length > ALL_PAIRS_UP_TO ? OUTWARDS.many : OUTWARDS.few).map((px) => ({
    x: x + out.x * px,
    y: y + out.y * px,
  }));
}

function meanOf(points: readonly Point[]): Point {
  return points.reduce((mean, point, at) => between(mean, point, 1 / (at + 1)), { x: 0, y: 0 });
}
