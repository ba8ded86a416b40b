import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { ink, seriesColour } from '../../../shared/figures/look';
import { element, type SvgElement } from '../../../shared/figures/svg';
import { text } from '../../../shared/figures/text';
import { count } from '../../basics/format';
import { TYPE_PX } from '../ui/typeScale';
import type { Band, BandRole } from '../../state/cluster/bands';
import { bandLabels } from './bandWords';
import { fitting, textWidth } from './labels';
import type { Panel } from './layout';
import { isMeasured, type Piece } from './timeAxis';

/** Distance between lanes, px, below which only a leader's lane has a label. */
const THIN_PX = 12;
const TEXT_PX = TYPE_PX.small;
const INSET_PX = 5;
/** Least width of a candidacy, which often lasts less than a pixel. */
const CANDIDACY_PX = 5;
/** Height of the tag that names the leader among thin lanes. */
const TAG_PX = 15;

interface Bar {
  readonly band: Band;
  /** Whether the bar is in a measured cluster, where the followers' terms would crowd out the leaders'. */
  readonly isCrowded: boolean;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Draws the lanes. Outages are shaded between `under` and `over`, so that candidacies and text stay clear. */
export function lanesSvg(
  pieces: readonly Piece[],
  nodes: readonly NodeId[],
  panel: Panel,
): { readonly under: readonly SvgElement[]; readonly over: readonly SvgElement[] } {
  const pitch = (panel.bottom - panel.top) / Math.max(1, nodes.length);
  const isThin = pitch < THIN_PX;
  const height = pitch - (isThin ? Math.min(1, pitch / 5) : pitch < 13 ? 1 : pitch < 18 ? 2 : 3);
  const topOf = (node: NodeId) => panel.top + nodes.indexOf(node) * pitch;
  const bars = pieces
    .flatMap((piece) =>
      piece.bands.map((band): Bar => {
        const right = piece.x(band.toMs);
        const x = Math.max(
          piece.left,
          Math.min(piece.x(band.fromMs), isCampaign(band) ? right - CANDIDACY_PX : right),
        );
        return { band, isCrowded: isMeasured(piece), x, y: topOf(band.node), width: right - x, height };
      }),
    )
    .filter(({ width }) => width >= 0.5);
  const namedEvery = Math.ceil(TEXT_PX / pitch);
  const names = nodes
    .filter((_, i) => i % namedEvery === 0)
    .map((node) =>
      text(nodeLetter(node), panel.left - 13, baseline(topOf(node), height), {
        anchor: 'middle',
        colour: seriesColour(node - 1),
        weight: 650,
      }),
    );
  return {
    under: bars.filter(({ band }) => !isCampaign(band)).map(barSvg),
    over: [
      ...bars.filter(({ band }) => isCampaign(band)).map(barSvg),
      ...bars.flatMap((bar) => (isThin ? leaderTag(bar, panel) : barLabel(bar))),
      ...names,
    ],
  };
}

function isCampaign({ role }: Band): boolean {
  return role === 'candidate' || role === 'preCandidate';
}

function baseline(top: number, height: number): number {
  return top + height / 2 + TEXT_PX * 0.36;
}

function barSvg({ band, x, y, width, height }: Bar): SvgElement {
  const look = lookOf(band.role, ink(seriesColour(band.node - 1)));
  const inset = 'stroke' in look ? 0.5 : 0;
  // Wide bars end a pixel early, which marks a change of term within one role.
  const drawnWidth = Math.max(0.5, width - (width > CANDIDACY_PX + 1 ? 1 : 0) - 2 * inset);
  const box = { x: x + inset, y: y + inset, width: drawnWidth, height: Math.max(0.5, height - 2 * inset) };
  return element('rect', { ...box, rx: Math.min(2.5, height / 4), ...look });
}

function lookOf(role: BandRole, colour: string): SvgElement['attributes'] {
  switch (role) {
    case 'leader':
      return { fill: colour };
    case 'oldLeader':
    case 'minorityLeader':
      return { fill: colour, 'fill-opacity': 0.45 };
    case 'candidate':
      return { fill: ink('paper'), stroke: colour };
    case 'preCandidate':
      return { fill: ink('paper'), stroke: colour, 'stroke-dasharray': '4 2' };
    case 'follower':
      return { fill: colour, 'fill-opacity': 0.17 };
    case 'changing':
      return { fill: colour, 'fill-opacity': 0.3, stroke: colour };
    case 'learner':
      return { fill: colour, 'fill-opacity': 0.07, stroke: colour, 'stroke-opacity': 0.35 };
    case 'down':
      return { fill: 'none', stroke: ink('axis'), 'stroke-dasharray': '2 3' };
    case 'paused':
      return { fill: ink('grey'), 'fill-opacity': 0.25, stroke: ink('axis'), 'stroke-dasharray': '2 3' };
  }
}

function barLabel({ band, isCrowded, x, y, width, height }: Bar): SvgElement[] {
  if (isCrowded && band.role === 'follower') return [];
  const isLeader = band.role === 'leader';
  const label = fitting(bandLabels(band), width - INSET_PX - 3, isLeader ? TEXT_PX * 1.04 : TEXT_PX);
  if (label === undefined) return [];
  const isQuiet = band.role === 'follower' || band.role === 'down';
  const look = isLeader
    ? ({ colour: 'paper', weight: 620 } as const)
    : ({ colour: isQuiet ? 'soft' : 'ink' } as const);
  return [text(label, x + INSET_PX, baseline(y, height), look)];
}

/** Names a leader and its term on a tag that is taller than its thin lane. */
function leaderTag({ band, x, y, width, height }: Bar, panel: Panel): SvgElement[] {
  if (band.role !== 'leader') return [];
  const [name, term] = [nodeLetter(band.node), count(band.term)];
  const label = fitting([`${name} leads term ${term}`, `${name} ${term}`], width - 2 * INSET_PX);
  if (label === undefined) return [];
  const top = Math.min(panel.bottom - TAG_PX, Math.max(panel.top, y + (height - TAG_PX) / 2));
  const box = { x, y: top, width: textWidth(label) + 2 * INSET_PX, height: TAG_PX, rx: 3 };
  return [
    element('rect', { ...box, fill: ink(seriesColour(band.node - 1)) }),
    text(label, x + INSET_PX, baseline(top, TAG_PX), { colour: 'paper', weight: 620 }),
  ];
}
