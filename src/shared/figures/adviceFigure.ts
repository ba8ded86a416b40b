import { duration, percent, perDay, threeDigits } from '../basics/format';
import {
  GOAL_NAMES,
  goalsInForce,
  valueOf,
  type MappedAdvice,
  type AdviceGoal,
  type AdvicePoint,
  type GoalName,
} from '../predict/advice';
import { inUnit, settingInWords } from '../predict/adviceFigures';
import type { CellLook } from './cells';
import type { Chart, MapPlot } from './plot';

const MET: CellLook = { colour: 'good', opacity: 0.62 };
/** Each missed goal has its own hatching, so that colour is never the only difference. */
const MISSED: Readonly<Record<GoalName, CellLook & { readonly name: string }>> = {
  p99DowntimeMs: { name: 'downtime too long', hatch: 'upright', colour: 'node5' },
  spuriousPerDay: { name: 'too many spurious elections', hatch: 'slanted', colour: 'node4' },
  splitVotes: { name: 'too many split votes', hatch: 'level', colour: 'node1' },
  heartbeatsPerSecond: {
    name: 'too many heartbeats, or no time for a vote',
    hatch: 'dotted',
    colour: 'grey',
  },
};

/** Builds a heat map of the settings around the recommendation. A cell's id is its index in `map.cells.flat()`. */
export function adviceFigure({ map, recommended, request }: MappedAdvice): Chart<MapPlot> {
  const goal = goalsInForce(request);
  const { minsMs, widthsMs } = map;
  const cells = map.cells.map((points, row) =>
    points.map((point, column) => {
      const miss = missOf(goal, point);
      const look = miss === null ? MET : MISSED[miss === 'time' ? 'heartbeatsPerSecond' : miss];
      return { ...look, id: row * minsMs.length + column, words: outlookInWords(point).join(', ') };
    }),
  );
  const marker = {
    x: along(minsMs, recommended.minMs),
    y: along(widthsMs, recommended.maxMs - recommended.minMs),
  };
  return {
    title: 'Nearby settings (rough)',
    about: `Recommended: ${settingInWords(recommended)}`,
    description: `Election timeouts that meet all goals. Recommended: ${settingInWords(recommended)}.`,
    columns: { label: 'minimum timeout, ms', values: minsMs.map(threeDigits) },
    rows: { label: 'range width, ms', values: widthsMs.map(threeDigits) },
    panels: [{ title: null, cells, marker }],
    key: [{ ...MET, name: 'all goals met' }, ...Object.values(MISSED)],
    data: () => ({
      columns: {
        minimum_timeout_ms: duration,
        width_ms: duration,
        heartbeat_ms: duration,
        p99_downtime_ms: duration,
        split_vote_rate: percent,
        spurious_per_day: perDay,
        all_goals_met: String,
        missed_goal: String,
      },
      rows: map.cells.flat().map((point) => {
        const { minMs, maxMs, heartbeatMs, outlook, feasible } = point;
        const predicted = [outlook.p99DowntimeMs, outlook.splitVotes, outlook.spurious.perDay];
        return [minMs, maxMs - minMs, heartbeatMs, ...predicted, feasible, missOf(goal, point)];
      }),
    }),
  };
}

/** Formats a setting and its predicted p99 downtime, split votes and spurious elections, one string each. */
export function outlookInWords(point: AdvicePoint): string[] {
  const { p99DowntimeMs, splitVotes, spurious } = point.outlook;
  return [
    settingInWords(point),
    `p99 ${inUnit('p99DowntimeMs', p99DowntimeMs)}`,
    `split votes ${inUnit('splitVotes', splitVotes)}`,
    `spurious: ${inUnit('spuriousPerDay', spurious.perDay)}`,
  ];
}

/**
 * Returns the goal that a setting misses by the largest factor, or null if the setting is feasible. Returns `time` if
 * it meets the goals but its minimum timeout is shorter than a vote's round trip.
 */
function missOf(goal: AdviceGoal, { feasible, outlook }: AdvicePoint): GoalName | 'time' | null {
  if (feasible) return null;
  let [worst, excess]: [GoalName | 'time', number] = ['time', 1];
  for (const name of GOAL_NAMES) {
    const [limit, value] = [goal[name], valueOf(outlook, name)];
    const ratio = limit === null ? 0 : value === null ? Infinity : value / limit;
    if (ratio > excess) [worst, excess] = [name, ratio];
  }
  return worst;
}

/** Returns the fractional index of `value` in the ascending `values`, interpolated on a log scale. */
function along(values: readonly number[], value: number): number {
  const after = values.findIndex((one) => one >= value);
  const upper = values[after];
  const lower = values[after - 1];
  if (upper === undefined) return values.length - 1;
  if (lower === undefined) return 0;
  return after - 1 + Math.log(value / lower) / Math.log(upper / lower);
}
