import { describe, expect, it } from 'vitest';
import { FIRST_ENVIRONMENT, inputsOf } from '../../../src/renderer/state/advisor/environment';
import { adviceFigure } from '../../../src/shared/figures/adviceFigure';
import { figureSvg } from '../../../src/shared/figures/figureSvg';
import { requireWellFormed } from '../../markup';
import { fakeAdvice } from '../fakeAdvice';

describe('the advice heat map', () => {
  const goal = { p99DowntimeMs: 300, spuriousPerDay: 1, splitVotes: 0.05, heartbeatsPerSecond: null };
  const advice = fakeAdvice({
    goal,
    statedGoals: ['p99DowntimeMs', 'splitVotes'],
    environment: inputsOf(FIRST_ENVIRONMENT).environment,
    seed: 1,
  });
  const chart = adviceFigure(advice);
  const { columns, rows } = chart.data();
  const missed = (minMs: number, widthMs: number) =>
    rows.find((row) => row[0] === minMs && row[1] === widthMs)?.[Object.keys(columns).indexOf('missed_goal')];

  it('has a data row per setting, naming the most missed goal or none if all are met', () => {
    expect(rows).toHaveLength(16);
    for (const row of rows) expect(row).toHaveLength(Object.keys(columns).length);
    expect(missed(100, 50)).toBeNull();
    expect(missed(400, 50)).toBe('p99DowntimeMs');
    expect(missed(100, 20)).toBe('splitVotes');
  });

  it('hatches the settings that miss a goal, and marks the recommendation', () => {
    const { cells, marker } = chart.panels[0]!;
    const points = advice.map.cells.flat();
    expect(cells.flat().map(({ id, hatch }) => [id, hatch === undefined])).toEqual(
      points.map(({ feasible }, id) => [id, feasible]),
    );
    expect(advice.map.minsMs[Math.round(marker!.x)]).toBe(advice.recommended.minMs);
    const svg = figureSvg(chart, chart);
    requireWellFormed(svg);
    for (const words of ['Recommended: ', 'too many split votes', 'downtime too long'])
      expect(svg).toContain(words);
  });

  it('names the goal that is missed by the largest factor, or the time for a vote', () => {
    const { recommended } = advice;
    const missOf = (outlook: object) => {
      const point = {
        ...recommended,
        feasible: false,
        outlook: { ...recommended.outlook, p99DowntimeMs: 1, splitVotes: 0, ...outlook },
      };
      return adviceFigure({ ...advice, map: { ...advice.map, cells: [[point]] } })
        .data()
        .rows[0]!.at(-1);
    };
    expect(missOf({ p99DowntimeMs: 600, splitVotes: 0.2 })).toBe('splitVotes');
    expect(missOf({ p99DowntimeMs: 3000, splitVotes: 0.2 })).toBe('p99DowntimeMs');
    expect(missOf({ p99DowntimeMs: null, splitVotes: 0.9 })).toBe('p99DowntimeMs');
    expect(missOf({})).toBe('time');
  });
});
