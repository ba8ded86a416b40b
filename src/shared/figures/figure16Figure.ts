import { count, duration, percent, rangeInWords } from '../basics/format';
import type { Step } from '../basics/histogram';
import { FIGURE_16_LINES, QUANTILES, type Figure16Line } from '../reference/figure16';
import type { ReproducedLine } from '../reference/reference';
import { figure16Source } from '../reference/experiments';
import type { Tested } from '../settings/columns';
import { FRACTION_AXIS } from './distribution';
import { seriesLook } from './look';
import type { Chart, Layer } from './plot';
import { testedRows } from './testedRows';

/** The two panels of Figure 16 in the Raft paper. The 150–300 ms line appears in both. */
export const FIGURE_16_PANELS = [
  {
    title: 'More randomness',
    about: 'Downtime with increasingly wide ranges above 150 ms: the upper panel of Figure 16.',
    fileName: 'figure-16-randomness',
    has: ({ minMs }: Figure16Line) => minMs === 150,
    axis: { min: 50, max: 1_000_000, logarithmic: true },
  },
  {
    title: 'Shorter timeouts',
    about: 'Downtime with increasingly short timeouts: the lower panel of Figure 16.',
    fileName: 'figure-16-range',
    has: ({ minMs, maxMs }: Figure16Line) => minMs !== 150 || maxMs === 300,
    axis: { min: 0, max: 600, ticks: 7 },
  },
] as const;

/** The published quantiles drawn as dots. The minimum and maximum are omitted: they depend on the number of trials. */
const MARKED = ['p5', 'p10', 'p25', 'p50', 'p75', 'p90', 'p95', 'p99'] as const;
const SHAPES = ['dot', 'square', 'triangle', 'diamond', 'plus', 'star'] as const;

/** Builds a Figure 16 line's reproduced CDF and its published quantiles. @param index index in `FIGURE_16_LINES` */
export function figure16Layers(line: Figure16Line, index: number, ours: readonly Step[] = []): Layer[] {
  const look = { name: rangeInWords(line), ...seriesLook(index) };
  const shape = SHAPES[index % SHAPES.length] ?? 'dot';
  return [
    { ...look, kind: 'line', points: [...ours.slice(0, 1).map(({ x }) => ({ x, y: 0 })), ...ours] },
    { ...look, kind: 'dots', points: publishedPoints(line), shape, hollow: true, size: 3.6 },
  ];
}

/** Builds a panel of the paper's Figure 16. `ours` parallels `FIGURE_16_LINES`, with null until reproduced. */
export function figure16Figure(
  { title, about, has, axis }: (typeof FIGURE_16_PANELS)[number],
  ours: readonly (ReproducedLine | null)[],
): Chart {
  const lines = FIGURE_16_LINES.map((line, index) => ({ line, index, own: ours[index] ?? null }))
    .filter(({ line }) => has(line))
    .sort((a, b) => a.line.minMs - b.line.minMs);
  const medians = lines.map(({ line, own }) => {
    const beside = own === null ? '' : `, ours ${Math.round(own.comparison.ours.p50)} ms`;
    return `${rangeInWords(line)}: median ${Math.round(line.published.p50)} ms published${beside}`;
  });
  return {
    title,
    about,
    sources: () => lines.flatMap(({ own }) => (own ? figure16Source(own.comparison) : [])),
    description: `${title}. ${medians.join('; ')}.`,
    height: 340,
    x: {
      ...axis,
      hasGrid: true,
      label: 'time without a leader',
      tick: (ms) => (ms < 1000 ? `${ms} ms` : `${count(ms / 1000)} s`),
    },
    y: FRACTION_AXIS,
    layers: lines.flatMap(({ line, index, own }) => figure16Layers(line, index, own?.steps)),
    data: () => ({
      columns: {
        election_timeout_ms: String,
        source: String,
        downtime_ms: duration,
        share_at_or_below: percent,
      },
      ...testedRows(
        lines.flatMap(({ line, own }) => {
          const rowsOf = (source: string, steps: readonly Step[], tested?: Tested) =>
            steps.map(({ x, y }) => ({ fields: [rangeInWords(line), source, x, y], tested }));
          return [
            ...rowsOf('published', publishedPoints(line)),
            ...(own ? rowsOf('ours', own.steps, figure16Source(own.comparison)) : []),
          ];
        }),
      ),
    }),
  };
}

function publishedPoints({ published }: Figure16Line): Step[] {
  return MARKED.map((name) => ({ x: published[name], y: QUANTILES[name] }));
}
