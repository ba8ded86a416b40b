import { count, plural } from '../../shared/basics/format';
import { thin } from '../../shared/basics/histogram';
import { CAUSES, type Cause, type Election } from '../../shared/diagnosis/findings';
import { CAUSE_LABELS } from '../../shared/diagnosis/words';
import type { DotLook } from '../../shared/figures/dots';
import type { Layer, Plot } from '../../shared/figures/plot';
import type { Span } from './diagnosis/member';

/** Maximum number of marks plotted per cause; more would overlap. */
const MOST_MARKS = 1000;

const LOOKS: Readonly<Record<Cause, Pick<DotLook, 'shape' | 'colour'>>> = {
  startup: { shape: 'dot', colour: 'grey' },
  crash: { shape: 'cross', colour: 'node5' },
  shutdown: { shape: 'square', colour: 'node3' },
  transfer: { shape: 'plus', colour: 'node6' },
  'leader-stall': { shape: 'triangle', colour: 'accent' },
  'follower-stall': { shape: 'star', colour: 'node2' },
  partition: { shape: 'diamond', colour: 'node4' },
  unknown: { shape: 'dot', colour: 'ink' },
};

/** Units for the time axis. The first unit in which the span is at most 180 is used, otherwise days. */
const UNITS = [
  { name: 'seconds', ms: 1000 },
  { name: 'minutes', ms: 60_000 },
  { name: 'hours', ms: 3_600_000 },
] as const;
const DAYS = { name: 'days', ms: 86_400_000 } as const;

/** Plots the term over time, marking each election by its cause. Returns null if no election has a term and a time. */
export function electionsFigure(elections: readonly Election[], span: Span): Plot | null {
  const spanMs = span.toMs - span.fromMs;
  const unit = UNITS.find(({ ms }) => spanMs <= 180 * ms) ?? DAYS;
  const marks = elections.flatMap(({ atMs, term, cause }) =>
    atMs === null || term === null ? [] : { x: (atMs - span.fromMs) / unit.ms, y: term, cause },
  );
  const last = marks.at(-1);
  if (last === undefined || spanMs <= 0) return null;
  const lowest = marks.reduce((least, { y }) => Math.min(least, y), Infinity);
  const highest = marks.reduce((most, { y }) => Math.max(most, y), 0);
  const marksOf = (wanted: Cause) => marks.filter(({ cause }) => cause === wanted);
  const end = spanMs / unit.ms;
  return {
    height: 260,
    description: `The terms of ${plural(marks.length, 'election')} over time, by cause.`,
    x: { label: `${unit.name} since the start of the logs`, min: 0, max: end, tick: String, ticks: 8 },
    y: { label: 'term', min: Math.max(0, lowest - 1), max: highest + 1, tick: count, whole: true },
    layers: [
      {
        kind: 'line',
        points: [...thin(marks, MOST_MARKS), { x: end, y: last.y }],
        colour: 'axis',
        stepped: true,
      },
      ...CAUSES.map((cause): Layer => ({
        kind: 'dots',
        name: CAUSE_LABELS[cause],
        points: thin(marksOf(cause), MOST_MARKS),
        size: 4.5,
        ...LOOKS[cause],
      })),
    ],
  };
}
