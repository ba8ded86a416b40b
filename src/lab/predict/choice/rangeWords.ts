import {
  duration,
  inSeries,
  percentTick,
  perDay,
  predictedPerDay,
  rangeInWords,
  threeDigits,
} from '../../../shared/basics/format';
import { same } from '../../../shared/basics/same';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import {
  meets,
  type AdvicePoint,
  type BadDay,
  type GoalName,
  type Outlook,
  type RangeAdvice,
  type TradeParts,
} from '../../../shared/predict/advice';
import { HEADROOM, type AdviceGoal } from '../../../shared/predict/adviceRequest';
import type { Timeouts } from '../../../shared/predict/timeouts';
import {
  goalInWords,
  leaderInWords,
  NO_LOST_HEARTBEAT,
  onlyFragileInWords,
  settingInWords,
} from '../../../shared/predict/adviceFigures';
import type { CauseName } from '../../../shared/predict/causes';
import { JITTER } from '../../../shared/predict/caveatWords';
import { failureCasesInWords, whyUnstable, type Instability } from '../../../shared/predict/failureCase';
import { splitVotesInWords } from '../../../shared/predict/predictedRate';
import type { OtherRate } from '../../../shared/predict/rateCaveats';
import { isSameMinAndHeartbeat, isSameRange } from '../../../shared/predict/sameSetting';
import { withoutTraitsInWords } from '../../../shared/predict/unstatedTraits';
import {
  isNarrow,
  NEGLIGIBLE_SPLITS,
  SAME_P99,
  splitsClearlyLess,
  WORSE_P99,
} from '../../../shared/results/rangeRule';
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

const SPARE = `${percentTick(HEADROOM - 1)} headroom`;

export interface JitteredChoice {
  /** The current range's split votes with the usual jitter. */
  readonly rate: OtherRate;
  /** The setting to use with that jitter, or null if the current one is still kept. */
  readonly better: AdvicePoint | null;
}

export interface Instabilities {
  /** The instabilities of the current range that the recommended one does not have. */
  readonly cured: readonly Instability[];
  /**
   * The instabilities of the recommended range. Empty unless a downtime goal needs a shorter minimum, or no setting
   * holds.
   */
  readonly left: readonly Instability[];
  /** See `StabilityRule.decidingInstability`. */
  readonly deciding: Instability | null;
}

interface Finding
  extends
    Pick<Choice, 'point' | 'preferred' | 'forSplitLimit'>,
    Pick<RangeAdvice, 'current' | 'recommended' | 'hardship' | 'withoutTraits'> {
  readonly goal: AdviceGoal;
  readonly fragileWidthMs: () => number;
  readonly isFragileAt: (timeouts: Timeouts) => boolean;
  /** The goals that the recommended setting misses. */
  readonly missed: readonly GoalName[];
  readonly shortestMinMs: number;
  readonly lacksHeadroom: boolean;
  readonly areStallsAssumed: boolean;
  readonly hasBlockingWrites: boolean;
  /** The causes of the current setting's spurious elections, if it has too many. */
  readonly causes: readonly CauseName[];
  readonly badDay: BadDay;
  /** The preferred range on a bad day, if a fragile one is kept; otherwise null. */
  readonly widerOnBadDay: BadDay | null;
  readonly instabilities: Instabilities;
  readonly withoutGoal: () => AdvicePoint;
  /** Null unless the current range is kept, and owes its few split votes to a constant latency. */
  readonly jittered: JitteredChoice | null;
}

export function recommendationInWords(
  finding: Finding,
): Pick<RangeAdvice, 'trade' | 'tradeParts' | 'warnings' | 'why'> {
  const { withoutTraits, recommended } = finding;
  const words = tradeOf(trade(finding));
  return {
    ...words,
    ...(withoutTraits && { trade: `${words.trade} ${withoutTraitsInWords(withoutTraits, recommended)}` }),
    warnings: [...givenUp(finding), ...onlyFragile(finding), ...warnings(finding)],
    why: [...whyMinAndHeartbeat(finding), ...whyNotCurrent(finding), whyWidth(finding)],
  };
}

export function tradeOf(parts: TradeParts): Pick<RangeAdvice, 'trade' | 'tradeParts'> {
  return { trade: `${parts.lead}: ${parts.effect}. ${parts.proviso}`.trim(), tradeParts: parts };
}

/** Says what speaks against the ranges on both sides, as a tuning curve shows that each side wins on one figure. */
function whyKept({ current: { minMs, maxMs }, point, preferred, fragileWidthMs }: Finding): string {
  const wider = 'a wider range splits fewer votes but detects a crash later';
  if (point.maxMs > preferred.maxMs) return `${wider}, and a narrower one has less margin for your limit`;
  if (isNarrow(minMs, maxMs - minMs)) return wider;
  return fragileWidthMs() < minMs
    ? `${wider}, and a narrower one is usually faster but splits more votes, each of which costs a whole timeout`
    : `${wider}, and a maximum below ${2 * minMs} ms is fragile`;
}

function trade(finding: Finding): TradeParts {
  const { current, recommended, jittered } = finding;
  if (jittered !== null) return keptWithoutJitter(current, jittered);
  if (recommended === current) {
    // Only a downtime goal makes the search try shorter minimums.
    const proviso = Number.isFinite(finding.goal.p99DowntimeMs)
      ? ''
      : 'Shorter minimums were not tried: they let briefer pauses depose the leader.';
    return { lead: `Keep ${rangeInWords(current)}`, effect: whyKept(finding), proviso, isPlainKeep: true };
  }
  if (recommended.minMs < current.minMs && finding.goal.p99DowntimeMs < Infinity)
    return { lead: changeInWords(current, recommended), effect: effectOfLowering(finding), proviso: '' };
  const gains = gainsInStability(finding);
  return {
    lead: changeInWords(current, recommended),
    effect:
      gains.length === 0
        ? effectOfChange(current, recommended)
        : effectOfHolding(inSeries(gains), current, recommended),
    proviso: '',
  };
}

function changeInWords(from: AdvicePoint, to: AdvicePoint): string {
  return to.heartbeatMs === from.heartbeatMs ? rangeInWords(to) : settingInWords(to);
}

/** Names the current setting by what the new one changes. */
function currentInWords(current: AdvicePoint, recommended: AdvicePoint): string {
  return isSameRange(current, recommended)
    ? `a heartbeat of ${current.heartbeatMs} ms`
    : rangeInWords(current);
}

function effectOfLowering({ current: { outlook: from }, recommended: { outlook: to } }: Finding): string {
  const pause = `the leader ${to.survivesPauseMs < from.survivesPauseMs ? 'still ' : ''}survives a pause of ${duration(to.survivesPauseMs)} instead of ${duration(from.survivesPauseMs)}, ${NO_LOST_HEARTBEAT}`;
  const before = from.p99DowntimeMs === null ? '' : ` instead of ${duration(from.p99DowntimeMs)}`;
  return `a p99 downtime of ${duration(to.p99DowntimeMs)}${before}, and ${pause}`;
}

function keptWithoutJitter(current: AdvicePoint, { rate, better }: JitteredChoice): TradeParts {
  const advice =
    better === null
      ? 'but no other range is clearly better'
      : `so use ${changeInWords(current, better)} if your latency varies`;
  return {
    lead: `Keep ${rangeInWords(current)}${better === null ? '' : ' if latency is constant'}`,
    effect: `${better === null ? 'at a constant latency it' : 'it then'} splits ${splitVotesInWords(current.outlook)} of elections`,
    proviso: `With ${JITTER} it splits ${splitVotesInWords(rate)}, ${advice}.`,
    isPlainKeep: better === null,
  };
}

/** Says that the current setting fails. A heartbeat that outlasts a minimum which is long enough takes the blame. */
function failureInWords(current: AdvicePoint, recommended: AdvicePoint): string {
  const isForHeartbeat = recommended.minMs === current.minMs && current.heartbeatMs >= current.minMs;
  const culprit = currentInWords(current, isForHeartbeat ? current : recommended);
  return `${culprit} does not reliably keep or elect a leader`;
}

/** Returns the ways in which a change keeps the leader that the current setting loses. Empty for any other change. */
function gainsInStability(finding: Finding): string[] {
  const { goal, current, recommended, hardship, lacksHeadroom, shortestMinMs } = finding;
  const [from, to] = [current.outlook.spurious.perDay, recommended.outlook.spurious.perDay];
  const cuts = !meets(goal, 'spuriousPerDay', current.outlook) && perDay(to) !== perDay(from) && to < from;
  const gains = [
    ...(cuts ? [`cuts spurious elections from ${perDay(from)} to ${predictedPerDay(to)}`] : []),
    ...(hardship === null ? [] : [`keeps a stable leader even ${failureCasesInWords([hardship])}`]),
  ];
  if (gains.length > 0) return gains;
  if (current.minMs < shortestMinMs && recommended.minMs >= shortestMinMs)
    return [`leaves a slow vote the ${duration(shortestMinMs)} that it takes to return`];
  return lacksHeadroom ? [`survives the stated stall with ${SPARE}`] : [];
}

/** Names the stability that a change is for, and the downtime that it costs on a usual day. */
function effectOfHolding(gain: string, current: AdvicePoint, recommended: AdvicePoint): string {
  const [from, to] = [current.outlook, recommended.outlook];
  if (from.p50DowntimeMs === null || to.p50DowntimeMs === null)
    return `${gain}; ${failureInWords(current, recommended)}`;
  const longerMs = Math.round(to.p50DowntimeMs) - Math.round(from.p50DowntimeMs);
  const [fromMs, toMs] = [from.p99DowntimeMs ?? Infinity, to.p99DowntimeMs ?? 0];
  const costs = [
    ...(longerMs > 0 ? [`a median ${duration(longerMs)}`] : []),
    ...(toMs > SAME_P99 * fromMs ? [`a p99 ${duration(toMs - fromMs)}`] : []),
  ];
  return costs.length > 0
    ? `${gain}, for ${inSeries(costs)} longer than ${isSameRange(current, recommended) ? 'with' : 'at'} ${currentInWords(current, recommended)}`
    : `${gain}, and fails over at least as fast as ${isSameRange(current, recommended) ? 'with ' : ''}${currentInWords(current, recommended)}`;
}

function effectOfChange(current: AdvicePoint, recommended: AdvicePoint): string {
  const [from, to] = [current.outlook, recommended.outlook];
  if (to.p99DowntimeMs === null) return splitsInWords(from, to);
  if (from.p99DowntimeMs === null || from.p50DowntimeMs === null) {
    return `${splitVotesInWords(to)} split votes and a p99 downtime of ${duration(to.p99DowntimeMs)}; ${failureInWords(current, recommended)}`;
  }
  const ratio = to.p99DowntimeMs / from.p99DowntimeMs;
  // Report even a small p99 gain if it, rather than fewer split votes, is the reason for the change.
  const isSame =
    ratio <= SAME_P99 && ratio >= (splitsClearlyLess(from.splitVotes, to.splitVotes) ? 1 / SAME_P99 : 0.995);
  const p99 = isSame
    ? 'the same p99 downtime'
    : `a p99 downtime of ${duration(to.p99DowntimeMs)} instead of ${duration(from.p99DowntimeMs)}`;
  const longerMs = (to.p50DowntimeMs ?? 0) - from.p50DowntimeMs;
  const median =
    Math.abs(longerMs) < 1
      ? ''
      : longerMs > 0
        ? `, for a median ${duration(longerMs)} longer`
        : `, with a median ${duration(-longerMs)} shorter`;
  return `${splitsInWords(from, to)} and ${p99}${median}`;
}

function splitsInWords(before: Outlook, after: Outlook): string {
  const [from, to] = [before.splitVotes, after.splitVotes];
  if (Math.max(from, to) < NEGLIGIBLE_SPLITS) return 'almost no split votes';
  const times = from / to;
  if (Math.abs(times - 1) < 0.05) return 'as many split votes';
  const fraction = FRACTIONS[Math.round(times) - 2];
  const isFraction = fraction !== undefined && Math.abs(times / Math.round(times) - 1) < 0.15;
  return isFraction
    ? `${fraction} the split votes`
    : `${splitVotesInWords(after)} split votes instead of ${splitVotesInWords(before)}`;
}

/** Says in which failure cases the recommended range keeps no stable leader, and why it is still recommended. */
function givenUp({ goal, recommended, withoutGoal, instabilities: { left } }: Finding): string[] {
  if (left.length === 0) return [];
  const [range, when] = [rangeInWords(recommended), failureCasesInWords(left)];
  const unlowered = goal.p99DowntimeMs < Infinity ? withoutGoal() : recommended;
  if (isSameMinAndHeartbeat(unlowered, recommended))
    return [`No setting keeps a stable leader ${when}, and nor does ${range}.`];
  return [
    `For your downtime goal, ${range} gives up a stable leader ${when}. Without that goal, use ${settingInWords(unlowered)}, whose p99 downtime is ${duration(unlowered.outlook.p99DowntimeMs)}.`,
  ];
}

function onlyFragile({ goal, recommended, badDay, isFragileAt }: Finding): string[] {
  if (goal.p99DowntimeMs === Infinity || !recommended.feasible || !isFragileAt(recommended)) return [];
  return [onlyFragileInWords(rangeInWords(recommended), splitVotesInWords(badDay))];
}

function warnings({ goal, recommended, forSplitLimit, shortestMinMs, missed: all }: Finding): string[] {
  const missed = all.filter((name) => name !== 'splitVotes' || forSplitLimit === null);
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

function whyMinAndHeartbeat(finding: Finding): string[] {
  const { goal, current, recommended, shortestMinMs, lacksHeadroom, areStallsAssumed } = finding;
  const { deciding, cured } = finding.instabilities;
  const { minMs, heartbeatMs } = recommended;
  if (minMs === current.minMs && heartbeatMs === current.heartbeatMs) return [];
  if (minMs < current.minMs && goal.p99DowntimeMs === Infinity)
    return [
      `The minimum is lowered to leave room for a range, as no timeout may exceed ${duration(MAX_TIMEOUT_MS)}.`,
    ];
  if (minMs < current.minMs)
    return [
      `The minimum is lowered for the downtime goal${recommended.feasible ? ', and no further than that needs' : ''}.`,
    ];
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
  const words = {
    network: 'late or lost heartbeats',
    stalls: areStallsAssumed ? 'the assumed stalls' : 'stalls',
    disk: `${finding.hasBlockingWrites ? 'heartbeats' : 'replies'} that wait for slow writes`,
  };
  const cause =
    finding.causes.length === 0
      ? 'even without any delay, loss or stall'
      : `mostly by ${inSeries(finding.causes.map((name) => words[name]))}`;
  const deposed = meets(goal, 'spuriousPerDay', current.outlook)
    ? []
    : [
        `the current timeouts are predicted to depose healthy leaders (${predictedPerDay(spurious.perDay)}, ${cause})`,
      ];
  const subject = cured.some((one) => same(one, deciding)) ? 'the current timeouts' : 'a smaller change';
  const reasons = [
    ...(current.minMs < shortestMinMs && deciding === null
      ? [`a vote can take ${duration(shortestMinMs)} to return`]
      : []),
    ...(meets(goal, 'heartbeatsPerSecond', current.outlook)
      ? []
      : ['the heartbeats to all followers together exceed their limit']),
    ...(deciding === null ? deposed : [whyUnstable(deciding, subject, goal.spuriousPerDay)]),
  ];
  if (reasons.length > 0)
    return [
      `The ${changed}, because ${inSeries(reasons)}.${lacksHeadroom ? ` The stated stall gets ${SPARE}.` : ''}`,
      ...(deciding === null ? [] : deposed.map((clause) => `Even apart from that, ${clause}.`)),
    ];
  if (
    goal.p99DowntimeMs < Infinity &&
    !lacksHeadroom &&
    !isSameMinAndHeartbeat(finding.withoutGoal(), recommended)
  )
    return [`The ${changed} as far as the downtime goal allows.`];
  return [
    lacksHeadroom
      ? `The ${changed}, to survive the stated stall with ${SPARE}.`
      : `The ${changed}, to keep spurious elections below ${threeDigits(goal.spuriousPerDay)} per day.`,
  ];
}

/** Says why a setting whose own p99 is within the downtime goal is changed for that goal. */
function whyNotCurrent({ goal, current, recommended, isFragileAt }: Finding): string[] {
  const { forGoal } = current.outlook;
  if (forGoal === undefined || recommended === current) return [];
  if (!meets(goal, 'p99DowntimeMs', current.outlook))
    return forGoal.writesPerSecond === 0
      ? []
      : [
          `The current timeouts miss the goal ${leaderInWords(forGoal)}: their p99 downtime is then ${duration(forGoal.p99Ms)}.`,
        ];
  return isFragileAt(current) && !isFragileAt(recommended)
    ? [`${rangeInWords(current)} meets the goal, but is fragile: it splits too many votes on a bad day.`]
    : [];
}

function whyWidth(finding: Finding): string {
  const { goal, current, recommended, point, preferred, badDay, widerOnBadDay, fragileWidthMs } = finding;
  const widerMs = widerOnBadDay?.p99DowntimeMs ?? Infinity;
  if (WORSE_P99 * widerMs < (badDay.p99DowntimeMs ?? Infinity)) {
    return `${rangeInWords(recommended)} is fragile: on a bad day it splits ${splitVotesInWords(badDay)} of elections, and ${rangeInWords(preferred)} has a p99 downtime of only ${duration(widerMs)}.`;
  }
  if (point.maxMs > preferred.maxMs) {
    return `The range is wide enough for the limit of ${percentTick(goal.splitVotes)} split votes. Without that limit, ${rangeInWords(preferred)} would give a p99 downtime of ${duration(preferred.outlook.p99DowntimeMs)}.`;
  }
  if (recommended === current && !isSameRange(point, current)) {
    return `The best alternative, ${rangeInWords(point)}, neither lowers p99 downtime by 10%, nor cuts split votes by a third and by two points without prolonging the slowest failovers.`;
  }
  const isNarrowed = isNarrow(point.minMs, point.maxMs - point.minMs) && goal.p99DowntimeMs < Infinity;
  if (point.maxMs < preferred.maxMs || (isNarrowed && recommended !== current))
    return `${rangeInWords(recommended)} is narrowed for the downtime goal${finding.isFragileAt(point) ? '' : ', but is not fragile'}.`;
  const hasNarrow = isNarrow(current.minMs, current.maxMs - current.minMs) && fragileWidthMs() < point.minMs;
  return `Of the ranges that ${hasNarrow ? 'are not fragile' : 'end at twice the minimum or later'}, this is the widest within about ${percentTick(SAME_P99 - 1)} of the lowest p99 downtime.`;
}
