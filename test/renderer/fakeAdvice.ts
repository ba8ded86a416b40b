import type { Advice, AdvicePoint, Recommendation } from '../../src/shared/predict/advice';
import { goalsInForce, type AdviceRequest } from '../../src/shared/predict/adviceRequest';
import { timingAt, DEFAULT_TIMEOUTS, timeoutsOf } from '../../src/shared/predict/timeouts';
import { settingInWords } from '../../src/shared/predict/adviceFigures';
import { wilson } from '../../src/shared/basics/proportion';

const BAD_DAY = {
  writeMs: 10,
  splitVotes: 0.07,
  p50DowntimeMs: 300,
  p99DowntimeMs: 730,
  spuriousPerDay: 0.04,
};
const MINS_MS = [50, 100, 200, 400];
const WIDTHS_MS = [20, 50, 100, 200];

/** An answer of the advisor's shape, from a rule of thumb instead of a simulation. */
export function fakeAdvice(request: AdviceRequest): Advice {
  const { environment } = request;
  const goal = goalsInForce(request);
  const point = (minMs: number, widthMs: number, heartbeatMs = minMs / 4): AdvicePoint => {
    const p99DowntimeMs = minMs + 0.7 * widthMs;
    const splitVotes = Math.min(1, 5 / widthMs ** 1.5);
    const perDay = 3 * Math.exp(-minMs / 30);
    return {
      minMs,
      maxMs: minMs + widthMs,
      heartbeatMs,
      outlook: {
        p50DowntimeMs: minMs + 0.2 * widthMs,
        p99DowntimeMs,
        splitVotes,
        spurious: { perDay, network: 0, stalls: perDay, disk: 0 },
        survivesPauseMs: 150,
        heartbeatsPerSecond: ((environment.nodes - 1) * 1000) / heartbeatMs,
      },
      feasible:
        p99DowntimeMs <= goal.p99DowntimeMs && splitVotes <= goal.splitVotes && perDay <= goal.spuriousPerDay,
    };
  };
  const cells = WIDTHS_MS.map((widthMs) => MINS_MS.map((minMs) => point(minMs, widthMs)));
  const recommended = cells.flat().findLast(({ feasible }) => feasible) ?? point(50, 20);
  const timing = timingAt(recommended, environment);
  return {
    request,
    recommended,
    timing,
    binds: 'p99DowntimeMs',
    current: point(DEFAULT_TIMEOUTS.minMs, 150, 75),
    forSplitLimit: null,
    badDay: BAD_DAY,
    trade: 'Half the split votes.',
    hardship: null,
    firstFix: null,
    tradeParts: { lead: '', effect: 'half the split votes', proviso: '' },
    warnings: recommended.feasible ? [] : ['No setting meets all goals here.'],
    why: ['Downtime is the limit.'],
    alternatives: [
      { instead: 'p99 downtime up to 1000 ms', point: point(400, 200) },
      { instead: 'p99 downtime up to 10 ms', point: null },
    ],
    caveats: {},
    improvements: [],
    verified: {
      elections: 5000,
      p50DowntimeMs: recommended.outlook.p50DowntimeMs,
      p99DowntimeMs: { value: recommended.outlook.p99DowntimeMs, low: 300, high: 320 },
      splitVotes: wilson(10, 5000),
      verdicts: { p99DowntimeMs: recommended.feasible ? 'holds' : 'fails', splitVotes: 'holds' },
    },
    leaders: [],
    assumptions: ['Every message is independent of every other.'],
  };
}

/** The trade-off of `fakeAdvice`, with only its two settings. */
export function fakeTradeOff(request: AdviceRequest) {
  const { current, recommended } = fakeAdvice(request);
  const [from, to] = [current, recommended].map((point) => ({
    ...point,
    timeoutMs: point.minMs,
    words: settingInWords(point),
  }));
  return { line: [to], current: from, advised: to, unprovenBelowMs: 0 };
}

/** A width of 350 ms for any cluster, for the tests that do not look at the recommendation. */
export function fakeRecommendation({ settings }): Recommendation {
  const spurious = { perDay: 0, network: 0, stalls: 0, disk: 0 };
  const outlook = {
    p50DowntimeMs: 230,
    p99DowntimeMs: 450,
    splitVotes: 0.01,
    spurious,
    survivesPauseMs: 75,
    heartbeatsPerSecond: 50,
  };
  const current = { ...timeoutsOf(settings), outlook, feasible: true };
  const recommended = { ...current, maxMs: current.minMs + 350 };
  return {
    hardship: null,
    firstFix: null,
    current,
    recommended,
    forSplitLimit: null,
    badDay: BAD_DAY,
    trade: 'A range: a trade.',
    tradeParts: { lead: 'A range', effect: 'a trade', proviso: '' },
    warnings: [],
    why: [],
  };
}
