import { expect, it } from 'vitest';
import { optionsOf } from '../../../src/renderer/widgets/charts/chartjs';
import { splitRatesFigure } from '../../../src/shared/figures/comparedFigure';
import { mapSvg } from '../../../src/shared/figures/mapSvg';
import { sweepFigure } from '../../../src/shared/figures/sweepFigure';
import { METRICS, metricOf } from '../../../src/shared/results/metrics';

const ranges = (parameter, minMs) => ({
  parameter,
  values: Array.from({ length: 20 }, (_, i) => `${minMs}-${300 + i}`),
});
const figureOf = (...axes) =>
  sweepFigure({
    name: '',
    sweep: { axes },
    cells: [],
    arrangement: { columns: 0, rows: axes.length > 1 ? 1 : null, panels: null },
    metric: metricOf('split', METRICS),
    knee: { cells: new Map(), name: '', sentence: '' },
  });
const ticksOf = (plot, axis) => optionsOf(plot, {}, true).scales[axis].ticks;
const wordsIn = (node) => (typeof node === 'string' ? [node] : node.children.flatMap(wordsIn));

it('Chart.js may skip numbers, but no name of a run or of a sweep’s value', () => {
  expect(ticksOf(splitRatesFigure([]), 'y').autoSkip).toBe(false);
  expect(ticksOf(figureOf(ranges('electionTimeout', 150)), 'x')).toMatchObject({
    autoSkip: false,
    maxRotation: 90,
  });
  expect(ticksOf(figureOf({ parameter: 'nodes', values: ['3', '5'] }), 'x').autoSkip).toBe(true);
});

it('a heat map names every row and column, however little room it has', () => {
  const map = figureOf(ranges('electionTimeout', 150), ranges('candidateTimeout', 50));
  const words = mapSvg(map, { width: 220, height: 220 }).body.flatMap(wordsIn);
  expect(words.filter((word) => /^\d+\D3\d\d$/.test(word))).toHaveLength(40);
});
