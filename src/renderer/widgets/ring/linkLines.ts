import type { LinkSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { partitionInWords, type Partition } from '../../../shared/cluster/partition';
import { boxAround, type Box } from './geometry';
import { drawnLinks, type DrawnLink } from './linkFaults';
import { ARC_GAP_PX, type Place, type RingLayout } from './layout';

/** A link as a line between its nodes' edges, px. */
export interface LinkLine extends DrawnLink {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  /** Short description of the link's fault, or null if there is no fault or the label is suppressed. */
  readonly label: string | null;
}

/** Maximum number of link labels. More would cover the ring, so only the summary of cuts is shown then. */
const MOST_LABELS = 4;
const GAP_PX = 4;
const LETTER_PX = 7;

export function linkLines(
  layout: RingLayout,
  links: readonly LinkSnapshot[],
  isolated: ReadonlySet<NodeId>,
): readonly LinkLine[] {
  const places = new Map(layout.places.map((place) => [place.id, place]));
  const drawn = drawnLinks(layout.places, links);
  // An isolated node has its own badge, so its links need no labels.
  const speaks = (link: DrawnLink) =>
    !isolated.has(link.a) && !isolated.has(link.b) && labelOf(link) !== null;
  const roomForAll = drawn.filter(speaks).length <= MOST_LABELS;
  return drawn.flatMap((link) => {
    const a = places.get(link.a);
    const b = places.get(link.b);
    if (a === undefined || b === undefined) return [];
    return [
      { ...link, ...ends(a, b, layout.radius), label: roomForAll && speaks(link) ? labelOf(link) : null },
    ];
  });
}

/** Returns the box of a link's label, in the middle of the line, or null if the link has no label. */
export function labelBox({ label, x1, x2, y1, y2 }: LinkLine): Box | null {
  if (label === null) return null;
  return boxAround({ x: (x1 + x2) / 2, y: (y1 + y2) / 2 }, label.length * LETTER_PX + 14, 18);
}

function ends(a: Place, b: Place, radius: number): Pick<LinkLine, 'x1' | 'y1' | 'x2' | 'y2'> {
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  // The 0.5 cap gives a zero-length line if the discs overlap in a container that is too small.
  const edge = Math.min(0.5, (radius + ARC_GAP_PX + GAP_PX) / Math.max(length, 1));
  return {
    x1: a.x + (b.x - a.x) * edge,
    y1: a.y + (b.y - a.y) * edge,
    x2: b.x - (b.x - a.x) * edge,
    y2: b.y - (b.y - a.y) * edge,
  };
}

function labelOf({ a, b, state, conditions }: DrawnLink): string | null {
  switch (state) {
    case 'cut':
      return 'cut';
    case 'cutAtoB':
      return `${nodeLetter(a)} → ${nodeLetter(b)} cut`;
    case 'cutBtoA':
      return `${nodeLetter(b)} → ${nodeLetter(a)} cut`;
    case 'whole':
      return conditions;
  }
}

/** Summarises link cuts in one line: the partition if any, otherwise the number of cut links. Null if none is cut. */
export function cutSummary(partition: Partition, links: readonly Pick<DrawnLink, 'state'>[]): string | null {
  if (partition.length > 1) return partitionInWords(partition);
  const both = links.filter((link) => link.state === 'cut').length;
  const oneWay = links.filter((link) => link.state === 'cutAtoB' || link.state === 'cutBtoA').length;
  const words = [
    both === 0 ? null : `${both} ${both === 1 ? 'link' : 'links'} cut`,
    oneWay === 0 ? null : `${oneWay} cut one way`,
  ].filter((part) => part !== null);
  return words.length === 0 ? null : words.join(', ');
}
