import { ticksOf } from '../../../shared/figures/axis';
import { ink } from '../../../shared/figures/look';
import { element, type Drawing, type SvgElement } from '../../../shared/figures/svg';
import { text } from '../../../shared/figures/text';
import { count, threeDigits } from '../../basics/format';
import { TERM_AXIS } from '../charts/wonTerms';
import { annotationsOf, partsOf, type Note } from './annotations';
import { COMMIT_MODES, commitLines, WAIT_LINES } from './commitLines';
import { haloed } from './halo';
import { textWidth, type Interval, type PlacedLabel } from './labels';
import { keySvg } from './keySvg';
import { lagSvg } from './lagSvg';
import { lanesSvg } from './lanesSvg';
import { layoutOf, type Layout } from './layout';
import { gridSvg, lineSetOf, linesSvg, type LineSet } from './linesSvg';
import type { Outage } from '../../state/cluster/outages';
import type { Scene } from './scene';
import { spread, termLines } from './termLines';
import { isMeasured, piecesOf, type Piece } from './timeAxis';

/** An outage with the place of its shading, and of its label if that is above the lanes. */
export interface Shade extends Interval {
  readonly outage: Outage;
  readonly piece: Piece;
  readonly label: Interval | undefined;
}

export interface HistoryDrawing extends Drawing {
  readonly layout: Layout;
  readonly pieces: readonly Piece[];
  readonly shades: readonly Shade[];
}

const LEAST_LEFT_PX = 26;
const LEAST_SHADE_PX = 2;
/** Margin of a measurement's background around its pieces. */
const FRAME_PX = 3;

/** Draws the terms above the commits, on one time axis. The window and the exported images share this drawing. */
export function historySvg(scene: Scene, width: number, height: number): HistoryDrawing {
  const { episodes, nodes, commitMode } = scene;
  const { label, leastSpan } = COMMIT_MODES[commitMode];
  const whole = commitMode !== 'latency';
  const values = {
    label,
    leastSpan,
    whole,
    tick: whole ? count : threeDigits,
    fromZero: commitMode !== 'index',
  };
  const commits = lineSetOf(episodes, values, (episode) => commitLines(commitMode, episode));
  const terms = scene.termsMode === 'lines' ? lineSetOf(episodes, TERM_AXIS, termLines) : null;
  const layout = layoutOf(
    width,
    height,
    Math.max(leftFor(commits), terms ? leftFor(terms) : 0),
    terms ? null : nodes.length,
  );
  const { left, right, top } = layout.terms;
  const { bottom } = layout.commits;
  const pieces = piecesOf(episodes, left, right);

  const key = keySvg(
    commitMode === 'latency' ? WAIT_LINES : [],
    left + textWidth(label) * 1.04,
    layout.rows.between,
  );
  const notes = annotationsOf(pieces, scene, { left, right }, { left, right: key.right });
  const shades = pieces.flatMap((piece) =>
    piece.outages.map((outage): Shade => {
      const start = piece.x(outage.fromMs);
      const end = Math.max(piece.x(outage.toMs), start + LEAST_SHADE_PX);
      return {
        outage,
        piece,
        left: start,
        right: end,
        label: notes.above.find(({ wish }) => wish.outage === outage),
      };
    }),
  );
  const upper = terms
    ? {
        under: gridSvg(terms, pieces, layout.terms),
        over: [
          text('term', 0, layout.rows.above, { weight: 600 }),
          ...linesSvg(terms, pieces, layout.terms, spread),
        ],
      }
    : lanesSvg(pieces, nodes, layout.terms);
  const lagging = commitMode === 'index' ? pieces.filter((piece) => !isMeasured(piece)) : [];
  const group = (children: readonly SvgElement[]) => element('g', {}, children);
  const body = [
    partsOf(pieces, ({ section }) => section.measured?.sinceMs).map((part) => {
      const box = { x: part.left - FRAME_PX, y: 0, width: part.right - part.left + 2 * FRAME_PX, height };
      return element('rect', { ...box, rx: 5, fill: ink('accent'), 'fill-opacity': 0.07 });
    }),
    gridSvg(commits, pieces, layout.commits),
    upper.under,
    shades.map((shade) => {
      const box = { x: shade.left, y: top - 2, width: shade.right - shade.left, height: bottom - top + 2 };
      return element('rect', {
        ...box,
        fill: ink('bad'),
        'fill-opacity': isMeasured(shade.piece) || shade.outage.periods > 1 ? 0.11 : 0.17,
      });
    }),
    notes.marks.map(({ x, colour }) =>
      element('path', {
        d: `M${x.toFixed(1)} ${top - 2}V${bottom}`,
        stroke: ink(colour),
        'stroke-dasharray': '3 3',
        'stroke-opacity': 0.65,
      }),
    ),
    upper.over,
    lagging.flatMap((piece) => lagSvg(piece, commits.axis, layout.commits)),
    linesSvg(commits, pieces, layout.commits),
    [haloed(text(label, left, layout.rows.between, { weight: 600 })), ...key.body],
    rowSvg(notes.above, layout.rows.above),
    rowSvg(notes.between, layout.rows.between).map(haloed),
    rowSvg(notes.below, layout.rows.below),
  ].map(group);
  return { width, height, body, layout, pieces, shades };
}

/** Returns the room that an axis's labels need. It depends on their length alone, so that the plot seldom shifts. */
function leftFor({ axis }: LineSet): number {
  const longest = Math.max(0, ...ticksOf(axis).map((value) => axis.tick(value).length));
  return Math.max(LEAST_LEFT_PX, Math.ceil(textWidth('0'.repeat(longest))) + 6);
}

/** Draws a row of labels. Each is aligned at the end nearest to what it names, because its width is an estimate. */
function rowSvg(labels: readonly PlacedLabel<Note>[], y: number): SvgElement[] {
  return labels.map(({ text: words, left, right, wish: { x, colour } }) => {
    const share = (x - left) / (right - left);
    if (share < 1 / 3) return text(words, left, y, { colour });
    return share > 2 / 3
      ? text(words, right, y, { colour, anchor: 'end' })
      : text(words, (left + right) / 2, y, { colour, anchor: 'middle' });
  });
}
