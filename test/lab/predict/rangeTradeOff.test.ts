// @module-tag slow
import { expect, it } from 'vitest';
import { rangeTradeOff } from '../../../src/lab/predict/choice/rangeTradeOff';
import { recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { stabilityOf } from '../../../src/lab/predict/choice/stability';
import { tradeOffFigure } from '../../../src/shared/figures/tradeOffFigure';
import { valueOf } from '../../../src/shared/predict/advice';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeCluster } from '../../../src/shared/predict/description';
import { USUAL_GOALS } from '../../../src/shared/predict/goals';
import { liveRequest } from '../../../src/shared/predict/liveRequest';
import { clusterIn } from '../../main/cli/raftLab';

async function asked(flags, stated = {}) {
  const [settings, goals] = [clusterIn(flags), { ...USUAL_GOALS, ...stated }];
  const question = clusterQuestion(describeCluster(settings), goals);
  const tradeOff = await rangeTradeOff(question);
  return {
    advice: recommendRange(question),
    tradeOff,
    chart: tradeOffFigure(tradeOff, liveRequest(settings, goals)),
  };
}
const layers = (plot, kind) => plot.layers.filter((layer) => layer.kind === kind && layer.name !== 'goal');
const p99Of = ({ outlook }) => valueOf(outlook, 'p99DowntimeMs');

it.each([
  ['--nodes 5 --latency 15', null],
  ['--nodes 3 --latency 1 --election-timeout 1000-4000 --heartbeat 500 --load 100', 1000],
])('each marked range of %s lies on a line, with the figure of the verdict', async (flags, p99DowntimeMs) => {
  const { advice, tradeOff, chart } = await asked(flags, { p99DowntimeMs });
  expect(p99Of(tradeOff.advised)).toBe(p99Of(advice.recommended));
  for (const plot of [chart, chart.beneath]) {
    const onLines = layers(plot, 'line').flatMap(({ points }) => points);
    const dots = layers(plot, 'dots').flatMap(({ points }) => points);
    expect(dots).toHaveLength(2);
    expect(onLines).toEqual(expect.arrayContaining(dots));
  }
});

it('a line rises steadily through its marked range, although the goal is decided by a busy leader', async () => {
  const flags = '--nodes 5 --latency 0.3 --election-timeout 1000-2000 --heartbeat 500 --load 100';
  const { line, currentLine } = (await asked(flags, { p99DowntimeMs: 1000 })).tradeOff;
  const points = [...line, ...currentLine].filter(({ minMs }) => minMs >= 300);
  expect(points.length).toBeGreaterThan(10);
  for (const one of [line, currentLine]) {
    const ratios = one.filter((point) => points.includes(point)).map((point) => p99Of(point) / point.minMs);
    expect(Math.max(...ratios) / Math.min(...ratios)).toBeLessThan(1.05);
  }
});

it('the minimums that suit a usual day, but fail without a site, are shaded', async () => {
  const { advice, tradeOff, chart } = await asked('--nodes 5 --places us-east+london+singapore');
  expect(tradeOff.unstable).toMatchObject({
    hardship: { site: 'london' },
    untilMs: advice.recommended.minMs,
  });
  expect(layers(chart, 'band')[0].name).toBe('unstable without london');
});

it('a stricter goal for spurious elections makes a range unstable', () => {
  const cluster = describeCluster(clusterIn('--nodes 5 --latency 15'));
  const riskAt = (spuriousPerDay) => stabilityOf(cluster, { ...USUAL_GOALS, spuriousPerDay }).risk;
  expect([riskAt(1), riskAt(0.001)]).toEqual([null, 'unstable']);
});
