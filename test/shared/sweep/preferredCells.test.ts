import { expect, it } from 'vitest';
import { stabilityIn } from '../../../src/lab/predict/choice/stability';
import { experimentOfCell } from '../../../src/shared/sweep/grid';
import { preferredCells, whyNonePreferred } from '../../../src/shared/sweep/preferredCells';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { base, cell, summary } from './grid';

/** @param p99sMs by range, such as `150-300` */
function preferred(
  p99sMs,
  { errorMs = 5, cluster = {}, splits = (_range) => 10, latencyMs = 15, kind = 'leader-crash' } = {},
) {
  const sweep = sweepSchema.parse({
    base: {
      engine: 'simulation',
      kind,
      cluster: { ...base.cluster, latency: { kind: 'fixed', ms: latencyMs }, ...cluster },
    },
    axes: [{ parameter: 'electionTimeout', values: Object.keys(p99sMs) }],
  });
  const cells = Object.entries<number>(p99sMs).map(([range, p99], i) => {
    const downtimeIntervals = {
      p50: { low: null, high: null },
      p99: { low: p99 - errorMs, high: p99 + errorMs },
    };
    const stability = stabilityIn(experimentOfCell(sweep, i));
    return { ...cell(i, { ...summary(splits(range), 1000, p99), downtimeIntervals }, sweep), stability };
  });
  return preferredCells(sweep, cells);
}

const CURVE = { '150-600': 506, '150-250': 525, '150-450': 444, '150-500': 455, '150-320': 460 };

it('a sweep prefers the widest range within 5% of the lowest p99, in any order of its values', () => {
  expect(preferred(CURVE)).toEqual([{ cell: 3, minMs: 150, maxMs: 500, isCertain: true, isWidest: false }]);
});

it('a sweep keeps the range of its base, as Live does, unless a range that ties with it is worth a change', () => {
  const tie = { '150-300': 372, '150-400': 375 };
  const splitting = (usual, wider) => ({ splits: (range) => (range === '150-300' ? usual : wider) });
  expect(preferred(tie, splitting(17, 10))).toMatchObject([{ maxMs: 300, isCertain: true }]);
  expect(preferred(tie, splitting(50, 29))).toMatchObject([{ maxMs: 400 }]);
});

it('a sweep prefers a narrow range that has margin on a bad day', () => {
  const p99sMs = { '5000-5050': 5100, '5000-7000': 6000, '5000-10000': 7600 };
  expect(preferred(p99sMs, { latencyMs: 0.3 })).toMatchObject([{ maxMs: 7000 }]);
});

it('a sweep prefers no fragile range, and says so if it tried no other', () => {
  expect(preferred({ '150-200': 176, '150-300': 231, '150-400': 300 })).toMatchObject([{ maxMs: 300 }]);
  expect(preferred({ '150-200': 176, '150-250': 200 })).toEqual([]);
  const narrow = sweepSchema.parse({ base, axes: [{ parameter: 'timeoutWidth', values: '50,100' }] });
  expect(whyNonePreferred(narrow, [])).toMatch(/^every range ends below twice its minimum/);
});

it('the preferred range is uncertain while a wider range may be as fast', () => {
  expect(preferred({ ...CURVE, '150-600': 470 })).toMatchObject([{ maxMs: 500, isCertain: false }]);
  expect(preferred({ '150-320': 460, '150-500': 455 }, { errorMs: 60 })).toMatchObject([
    { isCertain: false, isWidest: true },
  ]);
});

it('the preferred range keeps the base’s minimum, although a shorter one fails over sooner', () => {
  expect(preferred({ '100-300': 380, '150-500': 455, '300-600': 700 })).toMatchObject([{ minMs: 150 }]);
});

it('the minimum is raised while votes return too late or leaders are deposed', () => {
  const ranges = { '150-950': 1300, '200-1200': 1468, '400-1400': 1900 };
  expect(preferred(ranges, { latencyMs: 80 })).toMatchObject([{ minMs: 200 }]);
  expect(preferred(ranges, { latencyMs: 80, cluster: { checkQuorum: true } })).toMatchObject([
    { minMs: 400 },
  ]);
});

it('nothing is preferred if every range deposes healthy leaders', () => {
  expect(preferred(CURVE, { cluster: { loss: 0.02 } })).toEqual([]);
});

it('nothing is preferred without a p99, or without elections', () => {
  expect(preferred({ '150-300': null, '150-500': null })).toEqual([]);
  expect(preferred(CURVE, { kind: 'steady' })).toEqual([]);
});
