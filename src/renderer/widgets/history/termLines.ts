import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { seriesLook } from '../../../shared/figures/look';
import type { Stretch } from '../../state/cluster/section';
import type { TimeLine } from '../charts/timeFigure';
import { pointsOf } from './bucket';
import { MOST_APART, termGroups } from './termGroups';

/** Largest total offset over which coinciding lines are spread to keep them visible: in px, and in terms. */
const SPREAD = { px: 9, terms: 0.6 };
const STEPS = { kind: 'line', stepped: true, width: 1.6 } as const;

/** Returns each node's term over a stretch. In a large cluster, nodes with the same term share a line. */
export function termLines(stretch: Stretch): readonly TimeLine[] {
  const { section, fromMs, toMs } = stretch;
  const lookOf = (node: NodeId) => ({ name: nodeLetter(node), ...seriesLook(node - 1) });
  if (section.nodes.size <= MOST_APART)
    return [...section.nodes].map(([node, { term }]) => ({
      ...STEPS,
      ...lookOf(node),
      points: pointsOf(term, stretch),
    }));
  return termGroups(section.nodes, fromMs, toMs).map(({ node, points }) => ({
    ...STEPS,
    ...(node === null ? { name: 'several nodes', colour: 'soft' } : lookOf(node)),
    points,
  }));
}

/** Offsets the lines from each other, but by less than half a term, so that none seems to be in another term. */
export function spread(lines: readonly TimeLine[], pxPerTerm: number): readonly TimeLine[] {
  const spreadPx = Math.min(SPREAD.px, SPREAD.terms * pxPerTerm);
  return lines.map((line, i, { length }) => ({
    ...line,
    asidePx: length < 2 ? 0 : (i / (length - 1) - 0.5) * spreadPx,
  }));
}
