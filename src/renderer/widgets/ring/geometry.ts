import { polygonHull } from 'd3-polygon';

/** This file has the plane geometry of the ring's layouts. All lengths are in px. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

const STEPS = 720;
/** Points clockwise from the top, once around. */
const UNIT_CIRCLE = Array.from({ length: STEPS + 1 }, (_, step): Point => {
  const angle = (step / STEPS) * 2 * Math.PI - Math.PI / 2;
  return { x: Math.cos(angle), y: Math.sin(angle) };
});

export function boxAround({ x, y }: Point, width: number, height: number): Box {
  return { left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 };
}

export function boundsOf(points: readonly Point[]): Box {
  let [left, right, top, bottom] = [Infinity, -Infinity, Infinity, -Infinity];
  for (const { x, y } of points) {
    left = Math.min(left, x);
    right = Math.max(right, x);
    top = Math.min(top, y);
    bottom = Math.max(bottom, y);
  }
  return { left, right, top, bottom };
}

export function centreOf({ left, right, top, bottom }: Box): Point {
  return { x: (left + right) / 2, y: (top + bottom) / 2 };
}

/** Moves every side outwards, or inwards if `by` is negative. */
export function grown({ left, right, top, bottom }: Box, by: number): Box {
  return { left: left - by, right: right + by, top: top - by, bottom: bottom + by };
}

export function cornersOf({ left, right, top, bottom }: Box): readonly Point[] {
  return [
    { x: left, y: top },
    { x: right, y: top },
    { x: right, y: bottom },
    { x: left, y: bottom },
  ];
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

export function distanceTo(box: Box, { x, y }: Point): number {
  return Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom));
}

/** Returns the point a fraction `t` of the way from `a` to `b`. */
export function between(a: Point, b: Point, t: number): Point {
  return { x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t };
}

export function distanceToSegment(point: Point, a: Point, b: Point): number {
  const along = ((point.x - a.x) * (b.x - a.x) + (point.y - a.y) * (b.y - a.y)) / distance(a, b) ** 2;
  return distance(point, between(a, b, Math.min(1, Math.max(0, along))));
}

export function overlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

export function contains(outer: Box, inner: Box): boolean {
  return (
    inner.left >= outer.left &&
    inner.right <= outer.right &&
    inner.top >= outer.top &&
    inner.bottom <= outer.bottom
  );
}

/**
 * Returns points on an ellipse, as offsets from its centre.
 *
 * @param turns each point's arc length clockwise from the top, as a fraction of the circumference from 0 to 1
 */
export function onEllipse(turns: readonly number[], rx: number, ry: number): readonly Point[] {
  const points = UNIT_CIRCLE.map(({ x, y }) => ({ x: rx * x, y: ry * y }));
  let total = 0;
  const lengths = points.map((point, at) => (total += distance(points[at - 1] ?? point, point)));
  return turns.map(
    (turn) => points[lengths.findIndex((length) => length >= turn * total)] ?? { x: 0, y: -ry },
  );
}

/** Returns the corners of the convex hull, clockwise on the screen. */
export function hullOf(points: readonly Point[]): readonly Point[] {
  const hull = polygonHull(points.map(({ x, y }) => [x, y]));
  return hull?.toReversed().map(([x, y]) => ({ x, y })) ?? points;
}

/** Whether a strip of width `gap` separates two convex polygons, whose corners are in `hullOf`'s order. */
export function areApart(a: readonly Point[], b: readonly Point[], gap: number): boolean {
  const hasSideBefore = (own: readonly Point[], other: readonly Point[]): boolean =>
    own.some((from, at) => {
      const to = own[(at + 1) % own.length] ?? from;
      const least = gap * distance(from, to);
      return other.every(
        ({ x, y }) => (to.y - from.y) * (x - from.x) - (to.x - from.x) * (y - from.y) > least,
      );
    });
  return !overlap(grown(boundsOf(a), gap), boundsOf(b)) || hasSideBefore(a, b) || hasSideBefore(b, a);
}
