// @module-tag slow
import { describe, expect, it } from 'vitest';
import { figureSvg } from '../../../src/shared/figures/figureSvg';
import { tradeOffFigure } from '../../../src/shared/figures/tradeOffFigure';
import { DEFAULT_GOAL } from '../../../src/shared/predict/adviceRequest';
import { inputsOf } from '../../../src/shared/predict/statedEnvironment';
import { switchesOf, systemIdSchema } from '../../../src/shared/systems';
import { advise, adviseTradeOff } from '../../../src/tools/advisor/advise';
import { requireWellFormed } from '../../markup';
import { useSmallSamples } from './smallSamples';

function asked({ perDay, goal = {}, ...more }) {
  const { environment, evidence } = inputsOf({ nodes: 3 }, perDay === undefined ? undefined : { perDay });
  const request = {
    goal: { ...DEFAULT_GOAL, ...goal },
    statedGoals: 'p99DowntimeMs' in goal ? ['p99DowntimeMs'] : [],
    seed: 1,
    environment: { ...environment, ...switchesOf(more.system) },
    evidence,
    ...more,
  };
  const tradeOff = adviseTradeOff(request);
  return { request, advice: advise(request), tradeOff, chart: tradeOffFigure(tradeOff, request) };
}
const layer = (plot, name) => plot.layers.find((one) => one.name?.startsWith(name));

describe('the trade-off of a system', () => {
  const { request, advice, tradeOff, chart } = asked({
    system: 'etcd',
    present: 'election-timeout=1000',
    perDay: 12,
  });

  it('marks the current and the advised setting with the figures of the verdict', () => {
    expect(layer(chart, 'current, 1000 ms').points).toEqual([{ x: 1000, y: 12 }]);
    expect(layer(chart, 'recommended, 3000 ms').points).toEqual([{ x: 3000, y: expect.closeTo(0.12, 6) }]);
    expect(layer(chart.beneath, 'recommended').points).toEqual([
      { x: 3000, y: advice.advised.point.outlook.p99DowntimeMs },
    ]);
    expect(tradeOff.line).toContainEqual(tradeOff.advised);
  });

  it('draws the advised setting in green only if it meets the goals', () => {
    const missed = tradeOffFigure(
      { ...tradeOff, advised: { ...tradeOff.advised, feasible: false } },
      request,
    );
    expect([layer(chart, 'recommended').colour, layer(missed, 'closest').colour]).toEqual(['good', 'warm']);
  });

  it('calls a setting that nobody entered the default, not the current one', () => {
    const assumed = asked({ system: 'etcd' }).chart;
    expect([layer(assumed, 'current'), layer(assumed, 'default').name]).toEqual([
      undefined,
      'default, 1000 ms',
    ]);
  });

  it('gives each timeout the figures that the advisor gives for that configuration', () => {
    const { present } = asked({
      system: 'etcd',
      present: 'election-timeout=2000 heartbeat-interval=200',
    }).advice;
    const { outlook } = tradeOff.line.find(({ timeoutMs }) => timeoutMs === 2000);
    expect(outlook.p99DowntimeMs).toBe(present.point.outlook.p99DowntimeMs);
    expect(outlook.spurious.perDay).toBeCloseTo(1.2, 6);
  });

  it('draws the limit on spurious elections, and one on downtime only if it is stated', () => {
    useSmallSamples();
    expect(layer(chart, 'goal').points.map(({ y }) => y)).toEqual([1, 1]);
    expect(layer(chart.beneath, 'goal').points).toEqual([]);
    const limited = asked({ system: 'etcd', goal: { p99DowntimeMs: 9000 } }).chart.beneath;
    expect(layer(limited, 'goal').points.map(({ y }) => y)).toEqual([9000, 9000]);
    expect(limited.y.max).toBeGreaterThan(9000);
  });

  it('continues to the first stable timeout if the goals conflict, and marks no recommendation', () => {
    useSmallSamples();
    const conflict = asked({ system: 'etcd', perDay: 120, goal: { p99DowntimeMs: 3000 } });
    expect(conflict.tradeOff.advised).toBeNull();
    expect(conflict.tradeOff.line.at(-1).outlook.spurious.perDay).toBeLessThan(1);
  });

  it('shades timeouts under a second, except those that an observation proves', () => {
    useSmallSamples();
    const present = 'election-timeout=500 heartbeat-interval=50';
    const endOf = (perDay) =>
      layer(asked({ system: 'etcd', present, perDay }).chart, 'short').points.at(-1).x;
    expect([endOf(undefined), endOf(0)]).toEqual([1000, 500]);
  });

  it('shades the timeouts that a stated stall outlasts', () => {
    const stalled = asked({ system: 'etcd', pauseMs: 2400 }).chart;
    expect(layer(stalled, 'deposed by a 2400 ms stall').points.at(-1).x).toBeCloseTo(3000, 6);
  });

  it('keeps a current setting without PreVote apart from the line, which has PreVote', () => {
    const without = asked({ system: 'etcd', present: '--pre-vote=false' });
    expect([without.chart, chart].map((plot) => layer(plot, 'predicted').name)).toEqual([
      'predicted, with PreVote',
      'predicted',
    ]);
    const { current, line } = without.tradeOff;
    const onLine = line.find(({ timeoutMs }) => timeoutMs === 1000);
    expect(onLine.words).not.toBe(current.words);
    expect(onLine.outlook.p99DowntimeMs).toBeLessThan(0.8 * current.outlook.p99DowntimeMs);
  });

  it('is exported with the goal that each setting misses', () => {
    const { columns, rows } = chart.data();
    const at = (timeoutMs, column) => {
      const names = Object.keys(columns);
      return rows.find((row) => row[names.indexOf('timeout_ms')] === timeoutMs)[names.indexOf(column)];
    };
    expect([at(1000, 'missed_goal'), at(3000, 'missed_goal')]).toEqual(['spuriousPerDay', null]);
    expect([at(1000, 'all_goals_met'), at(3000, 'all_goals_met')]).toEqual([false, true]);
    const svg = figureSvg(chart, chart);
    requireWellFormed(svg);
    expect(svg).toContain('recommended, 3000 ms');
  });

  it.each(systemIdSchema.options.filter((id) => id !== 'nats'))(
    'has longer failovers and no more elections at longer timeouts of %s',
    (system) => {
      const { line } = asked({ system, perDay: 3 }).tradeOff;
      expect(line.length).toBeGreaterThan(4);
      for (const [i, { outlook }] of line.slice(1).entries()) {
        expect(outlook.p99DowntimeMs).toBeGreaterThan(line[i].outlook.p99DowntimeMs);
        expect(outlook.spurious.perDay).toBeLessThanOrEqual(line[i].outlook.spurious.perDay);
      }
    },
  );
});
