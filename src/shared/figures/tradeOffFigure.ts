import { count, duration, percent, perDay, rangeInWords } from '../basics/format';
import { GOAL_NAMES, valueOf, type AdvicePoint, type GoalName } from '../predict/advice';
import { goalsInForce, type AdviceGoal, type AdviceRequest } from '../predict/adviceRequest';
import { timingAt, type Timeouts } from '../predict/timeouts';
import { inUnit, leaderInWords } from '../predict/adviceFigures';
import { failureCasesInWords } from '../predict/failureCase';
import type { TradeOff, TradePoint } from '../predict/tradeOff';
import { SYSTEMS } from '../systems';
import { timedFailureOf } from '../systems/system';
import { same } from '../basics/same';
import { ASSUMED_STALLS } from '../cluster/machineSettings';
import { describeAdvised } from '../predict/adviceEnvironment';
import { simulationOf } from '../experiment/liveSettings';
import { predictionBeside } from '../settings/columns';
import { roundTop, ticksOf, type Axis } from './axis';
import type { ColourName } from './look';
import type { Chart, Layer, Plot, Source } from './plot';

/** The span of the rate's axis, which grows to hold the goal and a higher marked rate. Lower rates are drawn on its floor. */
const RATES_PER_DAY = { lowest: 0.001, highest: 1000 } as const;
/** Room around the rates, as a factor, so that a line along the lowest or highest one is not cut by the frame. */
const RATE_MARGIN = 1.8;

const PREDICTED = { kind: 'line', dash: [4, 3], width: 1.6 } as const;

/** A trade-off with the colours of its marked settings, if those are not the usual ones. */
type Coloured = TradeOff & { readonly colourOf?: ((timeouts: Timeouts) => ColourName) | undefined };

/** Plots spurious elections and, beneath them, p99 downtime over the election timeout. */
export function tradeOffFigure(
  tradeOff: Coloured,
  request: AdviceRequest,
): Chart<Plot & { readonly beneath: Plot }> {
  const goal = goalsInForce(request);
  const marked = markedOf(tradeOff).map(({ name, point }) => `${name}: ${outlookInWords(point).join(', ')}.`);
  const sources = () => pointsOf(tradeOff).map((point) => sourceOf(request, point));
  return {
    ...spuriousPanel(tradeOff, request),
    beneath: downtimePanel(tradeOff, request),
    title: 'Trade-off',
    about: 'predicted, with all times scaled like the timeout',
    sources,
    description: `Spurious elections per day and p99 downtime by election timeout. ${marked.join(' ')}`,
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
        timeout_ms: duration,
        setting: String,
      },
      rows: pointsOf(tradeOff).map((point) => {
        const { minMs, maxMs, heartbeatMs, outlook, feasible, timeoutMs, words } = point;
        const range = [minMs, Number((maxMs - minMs).toPrecision(12)), heartbeatMs];
        const predicted = [valueOf(outlook, 'p99DowntimeMs'), outlook.splitVotes, outlook.spurious.perDay];
        return [...range, ...predicted, feasible, missOf(goal, point), timeoutMs, words];
      }),
      tested: sources(),
    }),
  };
}

function sourceOf(request: AdviceRequest, point: TradePoint): Source {
  const { stalls, writesPerSecond = null } = request.environment;
  const stated = { stalls: same(stalls, ASSUMED_STALLS) ? null : stalls, writesPerSecond };
  const settings = { ...describeAdvised(request), ...timingAt(point, point), ...stated };
  return { ...predictionBeside({ experiment: simulationOf(settings) }), predictedSystem: request.system };
}

/** Returns every setting of a trade-off once, by ascending timeout. A marked one precedes others with its timeout. */
export function pointsOf(tradeOff: TradeOff): TradePoint[] {
  const marked = markedOf(tradeOff).map(({ point }) => point);
  const others = [...tradeOff.line, ...(tradeOff.currentLine ?? [])].filter(({ words }) =>
    marked.every((point) => point.words !== words),
  );
  return [...marked, ...others].toSorted((a, b) => a.timeoutMs - b.timeoutMs);
}

/** Formats a setting and its spurious elections and p99 downtime, one string each. */
export function outlookInWords({ words, outlook }: TradePoint): string[] {
  return [
    words,
    `spurious elections: ${inUnit('spuriousPerDay', outlook.spurious.perDay)}`,
    `p99 downtime: ${inUnit('p99DowntimeMs', valueOf(outlook, 'p99DowntimeMs'))}${outlook.forGoal ? ` ${leaderInWords(outlook.forGoal)}` : ''}`,
  ];
}

function markedOf({ current, isCurrentAssumed, advised, colourOf }: Coloured) {
  const marked = [
    {
      name: isCurrentAssumed ? 'Default' : 'Current',
      point: current,
      shape: 'dot',
      colour: colourOf?.(current) ?? 'accent',
    } as const,
  ];
  if (advised === null) return marked;
  const name = advised.feasible ? 'Recommended' : 'Closest match';
  const colour = colourOf?.(advised) ?? (advised.feasible ? 'good' : 'warm');
  return [...marked, { name, point: advised, shape: 'diamond', colour } as const];
}

function spuriousPanel(tradeOff: TradeOff, request: AdviceRequest): Plot {
  const limit = request.goal.spuriousPerDay;
  const rates = markedOf(tradeOff).map(({ point }) => point.outlook.spurious.perDay);
  const lowest = Math.min(RATES_PER_DAY.lowest, 10 ** Math.floor(Math.log10(limit / 10)));
  const highest = 10 ** Math.ceil(Math.log10(Math.max(RATES_PER_DAY.highest, limit, ...rates)));
  const scale: Axis = {
    label: 'spurious elections per day',
    min: lowest,
    max: highest,
    tick: (rate) => `${rate < 2 * lowest ? '≤ ' : ''}${rate < 1 ? Number(rate.toPrecision(1)) : count(rate)}`,
    logarithmic: true,
  };
  const y = { ...scale, at: ticksOf(scale), min: lowest / RATE_MARGIN, max: highest * RATE_MARGIN };
  return panelOf(tradeOff, request, y, limit, ({ outlook }) => Math.max(lowest, outlook.spurious.perDay));
}

function downtimePanel(tradeOff: TradeOff, request: AdviceRequest): Plot {
  const limit = goalsInForce(request).p99DowntimeMs;
  const failure = request.system === undefined ? 'crash' : timedFailureOf(SYSTEMS[request.system]);
  // Very short timeouts lose many terms. Their downtime would flatten the rest of the line, so it may leave the plot.
  const scaleSetters = [...markedOf(tradeOff).map(({ point }) => point), ...tradeOff.line.slice(-1)];
  const downtimesMs = scaleSetters.map(({ outlook }) => valueOf(outlook, 'p99DowntimeMs') ?? 0);
  const max = roundTop(1.02 * Math.max(1, ...downtimesMs, limit < Infinity ? limit : 0), 8);
  const y = { label: `p99 downtime after a ${failure}, ms`, min: 0, max, tick: count, ticks: 8 };
  return panelOf(
    tradeOff,
    request,
    y,
    limit,
    ({ outlook }) => valueOf(outlook, 'p99DowntimeMs') ?? Number.NaN,
  );
}

function panelOf(
  tradeOff: Coloured,
  request: AdviceRequest,
  y: Axis,
  limit: number,
  yOf: (point: TradePoint) => number,
): Plot {
  const label = `${request.system === undefined ? 'minimum' : 'election'} timeout, ms`;
  const max = 1.02 * Math.max(...pointsOf(tradeOff).map(({ timeoutMs }) => timeoutMs));
  const at = (point: TradePoint) => ({ x: point.timeoutMs, y: yOf(point) });
  const { name, untilMs } = tooShort(tradeOff, request);
  const shaded = untilMs > 0 ? [0, Math.min(max, untilMs)].map((x) => ({ x, low: y.min, high: y.max })) : [];
  const goal = limit < Infinity ? [0, max].map((x) => ({ x, y: limit })) : [];
  const marks = markedOf(tradeOff).flatMap(({ name: role, point, shape, colour }): Layer[] => {
    const timeout = request.system === undefined ? rangeInWords(point) : `${point.timeoutMs} ms`;
    const entry = `${role.toLowerCase()}, ${timeout}`;
    const dots = [at(point)].filter((dot) => !Number.isNaN(dot.y));
    return [
      { kind: 'marks', points: [{ x: point.timeoutMs, label: '' }], colour },
      { kind: 'dots', name: entry, points: dots, shape, size: 5, colour },
    ];
  });
  return {
    description: y.label,
    height: 240,
    x: { label, min: 0, max, tick: count, ticks: 7 },
    y,
    layers: [
      { kind: 'band', name, points: shaded, colour: 'bad' },
      { kind: 'line', name: 'goal', points: goal, colour: 'bad', width: 1.2 },
      {
        ...PREDICTED,
        name: tradeOff.addsPreVote ? 'predicted, with PreVote' : 'predicted',
        points: tradeOff.line.map(at),
        colour: 'soft',
      },
      {
        ...PREDICTED,
        points: tradeOff.currentLine?.map(at) ?? [],
        colour: tradeOff.colourOf?.(tradeOff.current) ?? 'accent',
      },
      ...marks,
    ],
  };
}

/** Returns the timeouts that the advisor avoids whatever the line shows, with the reason as the legend's entry. */
function tooShort({ line, unprovenBelowMs, unstable }: TradeOff, { pauseMs = 0 }: AdviceRequest) {
  const doubtful =
    unstable !== undefined && unstable.untilMs > unprovenBelowMs
      ? { name: `unstable ${failureCasesInWords([unstable.hardship])}`.trim(), untilMs: unstable.untilMs }
      : { name: 'short and unproven', untilMs: unprovenBelowMs };
  const near = line.find(({ outlook }) => outlook.survivesPauseMs >= pauseMs) ?? line.at(-1);
  if (pauseMs === 0 || near === undefined) return doubtful;
  // The pause that a setting survives grows in proportion along the line.
  const untilMs = (near.timeoutMs * pauseMs) / near.outlook.survivesPauseMs;
  return untilMs > doubtful.untilMs ? { name: `deposed by a ${duration(pauseMs)} stall`, untilMs } : doubtful;
}

/**
 * Returns the goal that a setting misses by the largest factor, or null if the setting is feasible. Returns `time` if
 * it meets the goals but its timeout is too short for a vote's round trip or for the stall to survive.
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
