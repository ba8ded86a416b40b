import { nodeLetter } from '../../../shared/basics/ids';
import { scaleOf, type Axis } from '../../../shared/figures/axis';
import { ink, seriesColour } from '../../../shared/figures/look';
import { element, pathThrough, type SvgElement } from '../../../shared/figures/svg';
import { text } from '../../../shared/figures/text';
import { count } from '../../basics/format';
import type { Series } from '../../state/cluster/series';
import { overlap } from '../ring/geometry';
import { haloed } from './halo';
import { TYPE_PX } from '../ui/typeScale';
import { fitting, textWidth } from './labels';
import type { Panel } from './layout';
import type { Piece } from './timeAxis';

/** Number of entries that a node must miss for its standstill to be pointed out. */
const BEHIND = 3;
/** Time that a follower may take to learn of a commit without counting as behind, ms. */
const LEARNS_WITHIN_MS = 400;
const SIZE_PX = TYPE_PX.small;
/** Distance by which a label may reach below the panel without touching the times. */
const OVERHANG_PX = 2;
/** Distance by which a label may start before the standstill that it describes. */
const LEAD_PX = 24;

/** A period in which a node's commit index stood still while the cluster's advanced. */
export interface Standstill {
  readonly fromMs: number;
  readonly toMs: number;
  readonly index: number;
  /** The index to which the node then jumped, or null if it has not. */
  readonly nextIndex: number | null;
}

/** Returns a node's standstills until `toMs`. A node that is down counts as keeping its index. */
export function standstillsOf(commit: Series, highest: Series, toMs: number): Standstill[] {
  const steps: { readonly atMs: number; readonly index: number }[] = [];
  for (let i = 0; i < commit.length; i++) {
    const index = commit.value(i);
    if (!Number.isNaN(index) && index !== steps.at(-1)?.index) steps.push({ atMs: commit.time(i), index });
  }
  return steps.flatMap(({ atMs, index }, i) => {
    const next = steps[i + 1];
    const endMs = next?.atMs ?? toMs;
    if (endMs - atMs <= LEARNS_WITHIN_MS) return [];
    const missed = (highest.at(endMs - LEARNS_WITHIN_MS) ?? 0) - Math.max(index, highest.at(atMs) ?? 0);
    return missed < BEHIND ? [] : [{ fromMs: atMs, toMs: endMs, index, nextIndex: next?.index ?? null }];
  });
}

/** Labels the commit indexes that fell behind, and continues those of crashed nodes as dotted lines. */
export function lagSvg(piece: Piece, axis: Axis, panel: Panel): SvgElement[] {
  const { nodes, series, cluster } = piece.section;
  const y = (index: number) => Math.min(panel.bottom, scaleOf(axis, panel.bottom, panel.top)(index));
  const flats = cluster.nodes
    .flatMap(({ id }) => {
      const commit = nodes.get(id)?.commit;
      const standstills = commit === undefined ? [] : standstillsOf(commit, series.highestCommit, piece.toMs);
      return standstills.map((one) => ({ ...one, id, left: piece.x(one.fromMs), right: piece.x(one.toMs) }));
    })
    .filter(({ left, right }) => right > left);
  const taken: Panel[] = flats.map(({ left, right, index }) => ({
    left,
    right,
    top: y(index),
    bottom: y(index),
  }));
  return flats.flatMap(({ id, left, right, index, nextIndex }) => {
    const colour = seriesColour(id - 1);
    const d = pathThrough(
      [
        { x: left, y: y(index) },
        { x: right, y: y(nextIndex ?? index) },
      ],
      true,
    );
    const line = element('path', {
      d,
      fill: 'none',
      stroke: ink(colour),
      'stroke-width': 1.5,
      'stroke-dasharray': '2 2',
    });
    const stays = `${nodeLetter(id)} stays at ${count(index)}`;
    const texts =
      nextIndex === null ? [stays] : [`${stays}, then catches up`, `${nodeLetter(id)} catches up`];
    const label = fitting(texts, Math.min(right - left + LEAD_PX, right - piece.left), SIZE_PX);
    const bottom = Math.min(y(index) + SIZE_PX + 1, panel.bottom + OVERHANG_PX);
    if (label === undefined) return [line];
    const box = { left: right - textWidth(label, SIZE_PX), right, top: bottom - SIZE_PX + 1, bottom };
    if (taken.some((other) => overlap(box, other))) return [line];
    taken.push(box);
    return [line, haloed(text(label, right, bottom, { anchor: 'end', colour, size: SIZE_PX, weight: 520 }))];
  });
}
