import type { NodeId } from '../../../shared/basics/ids';
import { distanceTo, onEllipse, overlap, type Box } from './geometry';

export interface Place {
  readonly id: NodeId;
  readonly x: number;
  readonly y: number;
  /** Side of the node on which its labels are drawn, facing away from the ring's centre. */
  readonly side: 'left' | 'right';
  /** Whether the node is at the top of the ring, with all its links below it. */
  readonly top: boolean;
}

export interface RingLayout {
  readonly width: number;
  readonly height: number;
  readonly places: readonly Place[];
  /** Radius of a node's disc, px. The election timer arc is drawn `ARC_GAP_PX` outside the disc. */
  readonly radius: number;
  /** Whether there is room for text labels beside the nodes. If not, the details appear in the node inspector. */
  readonly words: boolean;
}

/** Distance from a node's disc to the centre line of its election timer arc, px. */
export const ARC_GAP_PX = 6;
/** Distance from the edge of a node's disc to its labels, px. */
export const WORDS_GAP_PX = 18;
const WORDS_WIDTH_PX = 88;
const WORDS_ABOVE_PX = 22;
const WORDS_BELOW_PX = 22;
/** Upward shift of the top node's labels, which keeps them clear of its links. */
export const TOP_WORDS_UP_PX = 16;

/** Preferred radius of a node's disc, as a fraction of the container's height. */
const RADIUS_OF_HEIGHT = 0.11;
const LARGEST_RADIUS = 60;
const LARGEST_IN_A_LOW_BOX = 46;
/** Smallest disc radius at which node labels are kept, px. Below that, labels are dropped in favour of larger discs. */
const SMALLEST_RADIUS_WITH_WORDS = 32;
const SMALLEST_RADIUS = 13;
/** Maximum ratio of the ring's width to its height. */
const WIDEST = 2.1;
/** Largest node count for which the ring's height is limited to `TALLEST` times its width. */
const ROUND_UP_TO = 9;
const TALLEST = 1.35;
const MARGIN_PX = 12;
/** Height below which a ring without labels uses every pixel, with its vertical margin and largest radius then. */
const LOW_BOX = { heightPx: 280, marginPx: 2, radius: 36 };

/** Whether the ring has so many nodes that it fills the corners of its box. */
export function isCrowded(nodes: number): boolean {
  return nodes >= 12;
}

/** Whether a node's disc has room for the role name below the node's letter. */
export function isLarge(radius: number): boolean {
  return radius >= 30;
}

/** Spaces nodes evenly on an ellipse that fits the given size, clockwise from the top. */
export function ringLayout(ids: readonly NodeId[], width: number, height: number): RingLayout {
  const largest = Math.round(
    Math.min(LARGEST_RADIUS, Math.max(LARGEST_IN_A_LOW_BOX, height * RADIUS_OF_HEIGHT)),
  );
  for (let radius = largest; radius >= SMALLEST_RADIUS_WITH_WORDS; radius -= 2) {
    const places = placed(ids, width, height, radius, WORDS_GAP_PX + WORDS_WIDTH_PX);
    if (fits(places, radius) && wordsFit(places, radius))
      return { width, height, places, radius, words: true };
  }
  let radius = height < LOW_BOX.heightPx ? LOW_BOX.radius : largest;
  let places = placed(ids, width, height, radius, 0);
  while (radius > SMALLEST_RADIUS && !fits(places, radius)) {
    radius -= 1;
    places = placed(ids, width, height, radius, 0);
  }
  return { width, height, places, radius, words: false };
}

/** Returns the distance from a node's centre to the outer edge of its timer arc, px. */
export function reachOf(radius: number): number {
  return radius + ARC_GAP_PX + 4;
}

function placed(
  ids: readonly NodeId[],
  width: number,
  height: number,
  radius: number,
  besidePx: number,
): Place[] {
  const n = ids.length;
  const reach = reachOf(radius);
  const isLow = height < LOW_BOX.heightPx && besidePx === 0;
  const roomY = n === 1 ? 0 : Math.max(0, height / 2 - (isLow ? LOW_BOX.marginPx : MARGIN_PX) - reach);
  const rx = Math.min(Math.max(0, width / 2 - MARGIN_PX - reach - besidePx), roomY * wideness(n));
  // Limit the height only for mid-sized rings: two nodes are stacked vertically, and many need all the space.
  const ry = n > 2 && n <= ROUND_UP_TO ? Math.min(roomY, rx * TALLEST) : roomY;
  const offsets = onEllipse(
    ids.map((_, i) => i / n),
    rx,
    ry,
  );
  // An odd ring has no node at its bottom. In a low box, stretch it into the room that this leaves; otherwise centre it.
  const lowest = Math.max(...offsets.map(({ y }) => y));
  const stretch = isLow && ry > 0 ? (2 * ry) / (ry + lowest) : 1;
  return offsets.map(({ x: dx, y: dy }, i) => ({
    id: ids[i] ?? i + 1,
    x: width / 2 + dx,
    y: height / 2 + (dy + (ry - lowest) / 2) * stretch,
    side: dx >= -1 ? 'right' : 'left',
    top: n > 2 && i === 0,
  }));
}

/** Returns the ring's maximum width-to-height ratio: nearly circular for few nodes, wider for many. */
function wideness(n: number): number {
  return Math.min(WIDEST, 1.25 + Math.max(0, n - 3) * 0.09);
}

/** Whether all nodes are far enough apart. The required gap shrinks as the node count grows. */
function fits(places: readonly Place[], radius: number): boolean {
  const n = places.length;
  const gap = n <= 5 ? 24 : n <= 9 ? 20 : 6;
  return places.every((a, i) =>
    places.slice(i + 1).every((b) => Math.hypot(a.x - b.x, a.y - b.y) >= 2 * reachOf(radius) + gap),
  );
}

/** Whether every node's labels are clear of all other nodes and their labels. */
function wordsFit(places: readonly Place[], radius: number): boolean {
  const boxes = places.map((place) => wordsBox(place, radius));
  return boxes.every(
    (box, i) =>
      places.every((other, j) => j === i || distanceTo(box, other) >= reachOf(radius) + 2) &&
      boxes.every((other, j) => j <= i || !overlap(box, other)),
  );
}

export function wordsBox(place: Place, radius: number): Box {
  const near = radius + WORDS_GAP_PX;
  const y = place.y - (place.top ? TOP_WORDS_UP_PX : 0);
  return {
    left: place.side === 'right' ? place.x + near : place.x - near - WORDS_WIDTH_PX,
    right: place.side === 'right' ? place.x + near + WORDS_WIDTH_PX : place.x - near,
    top: y - WORDS_ABOVE_PX,
    bottom: y + WORDS_BELOW_PX,
  };
}

/** Returns the width of the timer arc around a node of this radius. */
export function arcWidthPx(radius: number): number {
  return radius > 28 ? 4 : 3;
}
