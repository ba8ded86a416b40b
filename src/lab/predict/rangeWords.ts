import {
  duration,
  inSeries,
  percent,
  percentTick,
  predictedPerDay,
  threeDigits,
} from '../../shared/basics/format';
import {
  GOAL_NAMES,
  meets,
  type AdviceGoal,
  type AdvicePoint,
  type Outlook,
  type Recommendation,
} from '../../shared/predict/advice';
import { goalInWords, rangeInWords, settingInWords } from '../../shared/predict/adviceFigures';
import { FEWER_SPLITS, NEGLIGIBLE_SPLITS, SAME_P99 } from '../../shared/results/rangeRule';
import type { Choice } from './rangeSearch';

const FRACTIONS = [
  'half',
  'a third of',
  'a quarter of',
  'a fifth of',
  'a sixth of',
  'a seventh of',
  'an eighth of',
];

interface Finding extends Choice, Pick<Recommendation, 'current' | 'recommended'> {
  readonly goal: AdviceGoal;
  readonly shortestMinMs: number;
}

export function recommendationInWords(finding: Finding): Pick<Recommendation, 'trade' | 'warnings' | 'why'> {
  return {
    trade: trade(finding),
    warnings: warnings(finding),
    why: [...whyPace(finding), whyWidth(finding)],
  };
}

function trade({ current, recommended, point, preferred }: Finding): string {
  if (recommended === current) {
    const among = point.maxMs > preferred.maxMs ? ' within your limit' : '';
    return `Keep ${rangeInWords(current)}: no other range${among} is clearly better at this minimum.`;
  }
  const [from, to] = [current.outlook, recommended.outlook];
  const setting = (recommended.heartbeatMs === current.heartbeatMs ? rangeInWords : settingInWords)(
    recommended,
  );
  if (from.p99DowntimeMs === null || from.p50DowntimeMs === null) {
    return `${setting}: ${percent(to.splitVotes)} split votes and a p99 downtime of ${duration(to.p99DowntimeMs)}; ${rangeInWords(current)} does not reliably keep or elect a leader.`;
  }
  const ratio = (to.p99DowntimeMs ?? Infinity) / from.p99DowntimeMs;
  // Report even a small p99 gain if it, rather than fewer split votes, is the reason for the change.
  const isSame =
    ratio <= SAME_P99 && ratio >= (to.splitVotes <= FEWER_SPLITS * from.splitVotes ? 1 / SAME_P99 : 0.995);
  const p99 = isSame
    ? 'the same p99 downtime'
    : `a p99 downtime of ${duration(to.p99DowntimeMs)} instead of ${duration(from.p99DowntimeMs)}`;
  const longerMs = (to.p50DowntimeMs ?? 0) - from.p50DowntimeMs;
  const median =
    Math.abs(longerMs) < 1
      ? ''
      : `; the median is ${duration(Math.abs(longerMs))} ${longerMs > 0 ? 'longer' : 'shorter'}`;
  return `${setting}: ${splitsInWords(from, to)} and ${p99}${median}.`;
}

function splitsInWords({ splitVotes: from }: Outlook, { splitVotes: to }: Outlook): string {
  if (Math.max(from, to) < NEGLIGIBLE_SPLITS) return 'almost no split votes';
  const times = from / to;
  if (Math.abs(times - 1) < 0.05) return 'as many split votes';
  const fraction = FRACTIONS[Math.round(times) - 2];
  const isFraction = fraction !== undefined && Math.abs(times / Math.round(times) - 1) < 0.15;
  return isFraction
    ? `${fraction} the split votes`
    : `${percent(to)} split votes instead of ${percent(from)}`;
}

function warnings({ goal, recommended, forSplitLimit, shortestMinMs }: Finding): string[] {
  const missed = GOAL_NAMES.filter(
    (name) => !meets(goal, name, recommended.outlook) && (name !== 'splitVotes' || forSplitLimit === null),
  );
  const isTooSlow = recommended.minMs < shortestMinMs || goal.p99DowntimeMs < shortestMinMs;
  return [
    ...(forSplitLimit === null ? [] : [priceInWords(goal, recommended, forSplitLimit)]),
    ...(missed.length === 0
      ? []
      : [
          `No setting meets all goals here. The nearest misses ${inSeries(missed.map((name) => goalInWords(name, goal)))}.`,
        ]),
    ...(isTooSlow
      ? [`A slow vote round trip alone, including disk writes, takes ${duration(shortestMinMs)}.`]
      : []),
  ];
}

function priceInWords(goal: AdviceGoal, { outlook }: AdvicePoint, needed: AdvicePoint): string {
  return `Staying safely below ${percentTick(goal.splitVotes)} split votes takes ${rangeInWords(needed)}, which raises the p99 downtime from ${duration(outlook.p99DowntimeMs)} to ${duration(needed.outlook.p99DowntimeMs)}.`;
}

function whyPace({ goal, current, recommended, shortestMinMs }: Finding): string[] {
  const { minMs, heartbeatMs } = recommended;
  if (minMs === current.minMs && heartbeatMs === current.heartbeatMs) return [];
  if (minMs < current.minMs) {
    return [
      `The minimum is lowered for the downtime goal. The leader then survives a pause of only ${duration(recommended.outlook.survivesPauseMs)}.`,
    ];
  }
  const changed = inSeries(
    [
      ...(minMs > current.minMs ? ['minimum is raised'] : []),
      ...(heartbeatMs === current.heartbeatMs
        ? []
        : [`heartbeat interval is ${heartbeatMs < current.heartbeatMs ? 'shortened' : 'lengthened'}`]),
    ],
    'and the',
  );
  const { spurious } = current.outlook;
  const reasons = [
    ...(current.minMs < shortestMinMs ? [`a vote can take ${duration(shortestMinMs)} to return`] : []),
    ...(meets(goal, 'heartbeatsPerSecond', current.outlook) ? [] : ['heartbeats exceed their limit']),
    ...(meets(goal, 'spuriousPerDay', current.outlook)
      ? []
      : [
          `the current timeouts are predicted to depose healthy leaders (${predictedPerDay(spurious.perDay)}, mostly by ${spurious.network > spurious.stalls ? 'late or lost heartbeats' : 'stalls'})`,
        ]),
  ];
  return [
    reasons.length > 0
      ? `The ${changed}, because ${inSeries(reasons)}.`
      : `The ${changed}, to keep spurious elections below ${threeDigits(goal.spuriousPerDay)} per day.`,
  ];
}

function whyWidth({ goal, current, recommended, point, preferred, lowestP99Ms }: Finding): string {
  const lowest = `the lowest p99 downtime at this minimum (${duration(Math.min(lowestP99Ms, recommended.outlook.p99DowntimeMs ?? Infinity))})`;
  if (point.maxMs > preferred.maxMs) {
    return `The range is wide enough for the limit of ${percentTick(goal.splitVotes)} split votes. Without that limit, ${rangeInWords(preferred)} would give a p99 downtime of ${duration(preferred.outlook.p99DowntimeMs)}.`;
  }
  if (recommended === current) return `The current range is close to ${lowest}.`;
  if (point.maxMs < preferred.maxMs) return `The range is narrowed for the downtime goal, towards ${lowest}.`;
  return `This is the widest range within about ${percentTick(SAME_P99 - 1)} of ${lowest}. A wider range splits fewer votes, but detects a crash later.`;
}
