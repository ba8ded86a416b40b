import {
  areApart,
  boundsOf,
  boxAround,
  centreOf,
  contains,
  cornersOf,
  distanceTo,
  grown,
  hullOf,
  overlap,
  type Box,
  type Point,
} from './geometry';
import { shortName } from './sites';

/** This file outlines the background of each site, and finds room in it for the site's name. */

export interface SiteArea {
  readonly name: string;
  /** The corners of the background, a convex polygon around the site's nodes and its label. */
  readonly outline: readonly Point[];
  /** The name, shortened if necessary, or null if there is no room for it. */
  readonly label: { readonly text: string; readonly box: Box } | null;
}

export interface PlacedSite {
  readonly name: string;
  readonly places: readonly Point[];
}

/** A background is a rounded box, or the convex hull of its contents, which needs less room. */
export type Shape = 'box' | 'hull';

export interface AreaStyle {
  readonly shape: Shape;
  /** Distance from a node's centre to the edge of the background, px. */
  readonly padPx: number;
}

export interface LabelRules {
  readonly shape: Shape;
  readonly frame: Box;
  /** Distance from a node's centre that a label keeps, px. */
  readonly nearestPx: number;
  /** The forms that each site's name may take, longest first. */
  readonly names: ReadonlyMap<string, readonly string[]>;
}

export const SITE_LABEL_HEIGHT_PX = 15;
/** The lengths that a name is shortened to in turn, in characters. */
const NAME_LENGTHS = [22, 16, 12, 9, 6, 4] as const;
const AREA_GAP_PX = { box: 7, hull: 2 };
const CORNER_PX = { box: 11, hull: 7 };
const CIRCLE = Array.from({ length: 32 }, (_, i) => ({
  x: Math.cos(((i + 0.5) * Math.PI) / 16),
  y: Math.sin(((i + 0.5) * Math.PI) / 16),
}));

/** Returns each site's name in ever shorter forms of at least `shortest` characters. */
export function nameForms(sites: readonly Pick<PlacedSite, 'name'>[], shortest: number): LabelRules['names'] {
  const lengths = NAME_LENGTHS.filter((length) => length >= shortest);
  return new Map(
    sites.map(({ name }) => [name, [...new Set(lengths.map((length) => shortName(name, length)))]]),
  );
}

/** Returns backgrounds without labels, or null if two would touch. */
export function bareAreas(
  sites: readonly PlacedSite[],
  { shape, padPx }: AreaStyle,
): readonly SiteArea[] | null {
  const areas = sites.map(({ name, places }) => ({
    name,
    outline: outlineOf(
      shape === 'box' ? cornersOf(grown(boundsOf(places), padPx)) : rounded(places, padPx),
      shape,
    ),
    label: null,
  }));
  return areas.every(({ outline }, at) => isClear(outline, areas.slice(at + 1), shape)) ? areas : null;
}

/** Labels each area where there is room, preferably above or below its nodes and away from the middle of the frame. */
export function labelled(
  bare: readonly SiteArea[],
  sites: readonly PlacedSite[],
  { shape, nearestPx, frame, names }: LabelRules,
): readonly SiteArea[] {
  const nodes = sites.flatMap(({ places }) => places);
  const withLabel = (area: SiteArea, places: readonly Point[], others: readonly SiteArea[]): SiteArea => {
    for (const text of names.get(area.name) ?? [])
      for (const box of labelBoxes(places, textWidth(text) + 14, nearestPx, frame)) {
        if (nodes.some((node) => distanceTo(box, node) < nearestPx - 0.5)) continue;
        if (others.some(({ label }) => label !== null && overlap(box, label.box))) continue;
        const around = roundedBox(box, CORNER_PX.hull);
        const outline = outlineOf([...area.outline, ...around], shape);
        if (isClear(outline, others, shape)) return { ...area, outline, label: { text, box } };
      }
    return area;
  };
  return bare.reduce(
    (areas, area, at) => areas.with(at, withLabel(area, sites[at]?.places ?? [], areas.toSpliced(at, 1))),
    bare,
  );
}

/** Returns the places for a label above, below and beside a site's nodes that lie within `frame`, best first. */
function labelBoxes(places: readonly Point[], width: number, nearestPx: number, frame: Box): readonly Box[] {
  const bounds = boundsOf(places);
  const [centre, middle] = [centreOf(bounds), centreOf(frame)];
  const [dx, dy] = [nearestPx + width / 2, nearestPx + SITE_LABEL_HEIGHT_PX / 2];
  const overhang = Math.max(0, width / 2 - nearestPx);
  const inFrame = (x: number): number =>
    Math.min(frame.right - width / 2, Math.max(frame.left + width / 2, x));
  const stacked = [centre.x, centre.x - overhang, centre.x + overhang, bounds.left, bounds.right].flatMap(
    (x) => [bounds.top - dy, bounds.bottom + dy].map((y) => ({ x: inFrame(x), y })),
  );
  const beside = [bounds.left - dx, bounds.right + dx].map((x) => ({ x, y: centre.y }));
  // Links run on the side that faces the middle, and would cross a label there.
  const facesMiddle = (point: Point): boolean => {
    const axis = point.y === centre.y ? 'x' : 'y';
    return Math.sign(point[axis] - centre[axis]) * (middle[axis] - centre[axis]) > nearestPx / 2;
  };
  const cost = (point: Point): number =>
    Math.abs(point.x - centre.x) + (facesMiddle(point) ? 200 : 0) + (point.y > centre.y ? 1 : 0);
  return [...stacked, ...beside]
    .toSorted((a, b) => cost(a) - cost(b))
    .map((point) => boxAround(point, width, SITE_LABEL_HEIGHT_PX))
    .filter((box) => contains(grown(frame, 0.5), box));
}

function outlineOf(points: readonly Point[], shape: Shape): readonly Point[] {
  if (shape === 'hull') return hullOf(points);
  return roundedBox(boundsOf(points), CORNER_PX.box);
}

function roundedBox(box: Box, radius: number): readonly Point[] {
  const { left, right, top, bottom } = grown(box, -radius);
  return CIRCLE.map(({ x, y }) => ({
    x: (x > 0 ? right : left) + x * radius,
    y: (y > 0 ? bottom : top) + y * radius,
  }));
}

function rounded(points: readonly Point[], radius: number): readonly Point[] {
  return hullOf(
    points.flatMap((at) => CIRCLE.map(({ x, y }) => ({ x: at.x + x * radius, y: at.y + y * radius }))),
  );
}

function isClear(outline: readonly Point[], others: readonly SiteArea[], shape: Shape): boolean {
  return others.every((other) => areApart(outline, other.outline, AREA_GAP_PX[shape]));
}

/** Estimates the width of a label's text in the 12 px font, px. */
export function textWidth(text: string): number {
  return Array.from(text).reduce(
    (sum, one) =>
      sum +
      (/^[ .ijlt-]$/.test(one)
        ? 4.3
        : /^[a-ln-vx-z\d]$/.test(one)
          ? 7.2
          : /^[A-LN-VX-Z]$/.test(one)
            ? 8.7
            : 12),
    0,
  );
}
