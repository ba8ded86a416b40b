import { scaleOf, ticksOf, type Axis } from '../../../shared/figures/axis';
import { layerSvg } from '../../../shared/figures/layerSvg';
import { ink } from '../../../shared/figures/look';
import { element, type SvgElement } from '../../../shared/figures/svg';
import { text } from '../../../shared/figures/text';
import { TYPE_PX } from '../ui/typeScale';
import { axisFor, type TimeLine, type ValueAxis } from '../charts/timeFigure';
import type { Panel } from './layout';
import type { Episode } from './scene';
import { isMeasured, type Piece } from './timeAxis';

const TICK_EVERY_PX = 26;

/** The lines of each episode, with their value axes. */
export interface LineSet {
  /** The axis that is labelled: that of the live cluster, if it is shown. */
  readonly axis: Axis;
  readonly episodes: readonly { readonly lines: readonly TimeLine[]; readonly axis: Axis }[];
}

/** A measured cluster counts its terms and entries from its own start, so each gets a scale of its own. */
export function lineSetOf(
  episodes: readonly Episode[],
  values: ValueAxis,
  linesOf: (episode: Episode) => readonly TimeLine[],
): LineSet {
  const all = episodes.map((episode) => ({ isOwn: isMeasured(episode), lines: linesOf(episode) }));
  const live = all.filter(({ isOwn }) => !isOwn);
  const axis = axisFor(
    values,
    (live.length > 0 ? live : all).flatMap(({ lines }) => lines),
  );
  return {
    axis,
    episodes: all.map(({ isOwn, lines }) => ({
      lines,
      axis: isOwn && live.length > 0 ? axisFor(values, lines) : axis,
    })),
  };
}

/** Draws the labels of the value axis, and its grid lines across the pieces that use it. */
export function gridSvg({ axis, episodes }: LineSet, pieces: readonly Piece[], panel: Panel): SvgElement[] {
  const y = scaleOf(axis, panel.bottom, panel.top);
  const ruled = pieces.filter((_, i) => episodes[i]?.axis === axis);
  const wanted = Math.max(2, Math.min(5, (panel.bottom - panel.top) / TICK_EVERY_PX));
  const sparse = ticksOf({ ...axis, ticks: wanted });
  // A single tick gives no scale.
  const all = sparse.length > 1 ? sparse : ticksOf({ ...axis, ticks: 2 * wanted });
  const [first = 0, second = 0] = all;
  const ticks = y(first) - y(second) < TYPE_PX.small ? all.filter((_, i) => i % 2 === 0) : all;
  const d = ticks.flatMap((value) =>
    ruled.map(({ left, right }) => `M${left.toFixed(1)} ${Math.round(y(value)) + 0.5}H${right.toFixed(1)}`),
  );
  return [
    element('path', { d: d.join(''), stroke: ink('line') }),
    ...ticks.map((value) => text(axis.tick(value), panel.left - 6, y(value) + 4, { anchor: 'end' })),
  ];
}

/** @param adjust changes the lines of a piece, given the height of one unit of its axis */
export function linesSvg(
  { episodes }: LineSet,
  pieces: readonly Piece[],
  panel: Panel,
  adjust: (lines: readonly TimeLine[], pxPerUnit: number) => readonly TimeLine[] = (lines) => lines,
): SvgElement[] {
  return pieces.flatMap((piece, i) => {
    const episode = episodes[i];
    if (episode === undefined) return [];
    const y = scaleOf(episode.axis, panel.bottom, panel.top);
    const frame = { ...panel, y, x: (seconds: number) => piece.x(piece.toMs + seconds * 1000) };
    return adjust(episode.lines, y(0) - y(1)).flatMap((line) => layerSvg(line, frame));
  });
}
