import { boundsOf, centreOf, onEllipse, type Box, type Point } from './geometry';
import type { Place } from './layout';
import type { Site } from './sites';

/** This file places nodes clockwise around a ring, site by site. */

export interface ArrangedSite {
  readonly name: string;
  readonly places: readonly Place[];
}

export interface Arrangement {
  /** Position of the anchor site's middle (see `turnsOf`), as a fraction of a turn clockwise from the top. */
  readonly turn: number;
  /** Distance between neighbours in different sites, as a multiple of that within a site. */
  readonly step: number;
  /** Whether the nodes of a site of two are side by side or one above the other, as suits a box. */
  readonly aligned: boolean;
  /** Whether the ring may be as narrow or as flat as its room. */
  readonly stretched: boolean;
}

/** Maximum ratio between the ring's width and height, unless the ring is stretched. */
const MOST_STRETCH = 2.2;

/** Returns the nodes' places, whose centres fill `room` as far as the ring's proportions allow. */
export function arranged(
  sites: readonly Site[],
  room: Box,
  { turn, step, aligned, stretched }: Arrangement,
): readonly ArrangedSite[] {
  const order = sites.flatMap(({ nodes }) => nodes);
  const [roomX, roomY] = [
    Math.max(1, (room.right - room.left) / 2),
    Math.max(1, (room.bottom - room.top) / 2),
  ];
  const stretch = stretched ? Infinity : MOST_STRETCH;
  const [rx, ry] = [Math.min(roomX, roomY * stretch), Math.min(roomY, roomX * stretch)];
  const points = filling(onEllipse(turnsOf(sites, turn, step), rx, ry), rx, ry);
  const middle = centreOf(room);
  return sites.map(({ name, nodes }) => {
    const own = points.filter((_, at) => nodes.includes(order[at] ?? 0));
    const offsets = aligned && own.length === 2 ? inLine(own, rx / ry) : own;
    const places = offsets.map(({ x, y }, at): Place => ({
      id: nodes[at] ?? 0,
      x: middle.x + x,
      y: middle.y + y,
      side: x >= -1 ? 'right' : 'left',
      top: false,
    }));
    return { name, places };
  });
}

/** Returns each node's place as a fraction of a turn. The anchor is a site of a unique size, which gives symmetry. */
function turnsOf(sites: readonly Site[], turn: number, step: number): readonly number[] {
  const sizes = sites.map(({ nodes }) => nodes.length);
  const startOf = (site: number): number =>
    sizes.slice(0, site).reduce((sum, size) => sum + size - 1 + step, 0);
  const anchor = Math.max(
    0,
    sizes.findIndex((size) => sizes.indexOf(size) === sizes.lastIndexOf(size)),
  );
  const origin = startOf(anchor) + ((sizes[anchor] ?? 1) - 1) / 2;
  return sites.flatMap(({ nodes }, site) =>
    nodes.map((_, at) => (1 + turn + (startOf(site) + at - origin) / startOf(sites.length)) % 1),
  );
}

/** Centres and stretches offsets to ± `rx` and ± `ry`, because a ring with gaps seldom has a node at each end. */
function filling(offsets: readonly Point[], rx: number, ry: number): readonly Point[] {
  const bounds = boundsOf(offsets);
  const centre = centreOf(bounds);
  const factor = (span: number, half: number): number => (span < half / 2 ? 1 : (2 * half) / span);
  const [fx, fy] = [factor(bounds.right - bounds.left, rx), factor(bounds.bottom - bounds.top, ry)];
  return offsets.map(({ x, y }) => ({ x: (x - centre.x) * fx, y: (y - centre.y) * fy }));
}

/** Moves the inner of two offsets out to the row or column of the other. */
function inLine(offsets: readonly Point[], aspect: number): readonly Point[] {
  const { left, right, top, bottom } = boundsOf(offsets);
  const outer = (low: number, high: number): number => (-low > high ? low : high);
  return right - left > (bottom - top) * aspect
    ? offsets.map(({ x }) => ({ x, y: outer(top, bottom) }))
    : offsets.map(({ y }) => ({ x: outer(left, right), y }));
}
