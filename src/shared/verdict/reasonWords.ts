import { duration, inSeries, percent, threeDigits } from '../basics/format';
import { failureCasesInWords } from '../predict/failureCase';
import { leaderInWords } from '../predict/adviceFigures';
import {
  exceedsBeyondChance,
  isPredictedSlower,
  meetsDowntimeGoal,
  type Exchange,
  type JudgedRange,
  type Loser,
} from '../predict/measuredRanges';
import { whyUnfit } from '../predict/stability';
import { SAME_P99 } from '../results/rangeRule';

/** This file words the reasons of a verdict on measured ranges. */

export interface Context {
  /** The range to use. */
  readonly chosen: JudgedRange;
  readonly nameOf: (range: JudgedRange) => string;
  /** Returns a range's predicted p99 downtime on a bad day, ms, if the table beside the verdict shows one. */
  readonly badDayMsOf?: ((range: JudgedRange) => number | undefined) | undefined;
}

/** Joins the sentences that are there. */
export const sentences = (...all: readonly (string | false | undefined)[]): string =>
  all.filter(Boolean).join(' ');

export function whyBest(lost: Loser, context: Context): string {
  const { chosen, nameOf } = context;
  const { range } = lost;
  if (lost.loss === 'pause') return whyLost(lost, context);
  const gain = gainOver(lost, chosen);
  const cost = costOf(chosen, range);
  if (lost.loss === 'unstable' && range.hardship !== undefined)
    return `It is predicted to keep a stable leader ${failureCasesInWords([range.hardship])}, unlike ${nameOf(range)}${cost && `, for ${cost}`}.`;
  const isSteadier = range.risk === null && pauseOf(range) > pauseOf(chosen);
  return sentences(
    gain === null
      ? sentences(whyLost(lost, context), cost && `${nameOf(chosen)} has ${cost}.`)
      : `${gain} at ${nameOf(range)}${cost && `, for ${cost}`}.`,
    (gain !== null || chosen.p99.value > range.p99.value) && tailInWords(range, context),
    isSteadier && `But ${nameOf(range)} survives a longer pause of the leader.`,
  );
}

export function whyConfirmed(rival: JudgedRange, context: Context): string {
  const { chosen, nameOf } = context;
  const shorterMs = Math.round(rival.p50Ms) - Math.round(chosen.p50Ms);
  const gain =
    chosen.splits.value < rival.splits.value
      ? `${splitsAgainst(chosen, rival)} at ${nameOf(rival)}`
      : isPredictedSlower(rival, chosen)
        ? `${shorterP99(chosen, rival)} than ${nameOf(rival)}`
        : `a median ${duration(shorterMs)} shorter than at ${nameOf(rival)}`;
  const cost = costOf(chosen, rival);
  return sentences(
    `The recommended range has ${gain}${cost && `, for ${cost}`}.`,
    tailInWords(rival, context),
  );
}

/** Names the figure by which the best range beats a loser, or returns null if that lost for another reason. */
function gainOver({ range, loss, to }: Loser, best: JudgedRange): string | null {
  if (!to.includes(best)) return null;
  if (loss === 'splits') return splitsAgainst(best, range);
  return loss === 'p99' && range.p99.value < Infinity
    ? `A p99 downtime of ${duration(best.p99.value)} against ${duration(range.p99.value)}`
    : null;
}

const costOf = (range: JudgedRange, other: JudgedRange): string => inSeries(costsOf(range, other));

/** Lists the figures in which a range is worse than another. */
export function costsOf(range: JudgedRange, other: JudgedRange): string[] {
  // The difference is that of the rounded medians, which the table shows.
  const longerMs = Math.round(range.p50Ms) - Math.round(other.p50Ms);
  const costs = [
    longerMs >= 1 && longerMs < Infinity && `a median ${duration(longerMs)} longer`,
    exceedsBeyondChance(range.p99, other.p99) &&
      `a p99 ${duration(range.p99.value - other.p99.value)} longer`,
    exceedsBeyondChance(range.splits, other.splits) && splitsAgainst(range, other),
  ];
  return costs.filter((cost) => cost !== false);
}

/** Says whether the p99s of the best range and another are within chance, and how their bad days differ. */
function tailInWords(other: JudgedRange, { chosen, badDayMsOf }: Context): string {
  const isWithinChance = other.p99.value < Infinity && !differIn('p99', [chosen, other]);
  const [ownMs, otherMs] = [badDayMsOf?.(chosen), badDayMsOf?.(other)];
  return sentences(
    isWithinChance && 'The p99 gap is within chance.',
    ownMs !== undefined &&
      otherMs !== undefined &&
      Math.max(ownMs, otherMs) > SAME_P99 * Math.min(ownMs, otherMs) &&
      `Predicted bad-day p99: ${duration(ownMs)} against ${duration(otherMs)}.`,
  );
}

export function whyLost(
  { range, loss, to }: Loser,
  { chosen, nameOf }: Pick<Context, 'chosen' | 'nameOf'>,
): string {
  const rival = to.includes(chosen) ? chosen : (to[0] ?? chosen);
  const than = rival === chosen ? '' : ` than ${nameOf(rival)}`;
  const name = nameOf(range);
  switch (loss) {
    case 'splits':
      return `${name} splits more votes${than}: ${percent(range.splits.value)} against ${percent(rival.splits.value)}.`;
    case 'p99':
      return range.p99.value < Infinity
        ? `${name} has a longer p99 downtime${than}: ${duration(range.p99.value)} against ${duration(rival.p99.value)}.`
        : `${name} has a longer p99 downtime${than}.`;
    case 'goal': {
      const missed = range.missed?.filter((goal) => !rival.missed?.includes(goal));
      return `${name} ${missInWords({ ...range, missed }, 'it')}.`;
    }
    case 'pause':
      return `${name} survives only a briefer pause of the leader${than}.`;
    case 'fragile':
    case 'unproven':
    case 'unstable':
      return `${name} ${whyUnfit(loss, range)}.`;
  }
}

/** @param goal names the downtime goal, if an earlier sentence has */
function missInWords(
  { missed = [], p99, forGoal, downtimeGoalMs = Infinity }: JudgedRange,
  goal = `your goal of ${threeDigits(downtimeGoalMs)} ms`,
): string {
  if (missed.includes('heartbeatsPerSecond')) return 'sends more heartbeats than your goal allows';
  if (!missed.includes('p99DowntimeMs')) return 'has not met your goal for split votes';
  const figure =
    forGoal === undefined || p99.value > downtimeGoalMs
      ? `a p99 of ${duration(p99.value)}`
      : `a predicted p99 of ${duration(forGoal.p99Ms)} ${leaderInWords(forGoal)}`;
  return `misses ${goal}, with ${figure}`;
}

/** Says how a measured range stands against a downtime goal, and what it gives up for that; '' without one. */
export function onDowntimeGoal(range: JudgedRange, name: string): string {
  const { downtimeGoalMs, p99, risk, isFragile } = range;
  if (downtimeGoalMs === undefined) return '';
  if (!meetsDowntimeGoal(range)) return `${name} ${missInWords({ ...range, missed: ['p99DowntimeMs'] })}.`;
  const fault = risk === 'unstable' ? risk : isFragile && 'fragile';
  const [goal, measured] = [
    `your goal of ${threeDigits(downtimeGoalMs)} ms`,
    `a p99 of ${duration(p99.value)}`,
  ];
  return sentences(
    p99.value > downtimeGoalMs
      ? `${name} is predicted to meet ${goal}, but measured ${measured}. More trials would show whether that is chance.`
      : `${name} meets ${goal}, with ${measured}.`,
    fault && `But it ${whyUnfit(fault, range)}.`,
  );
}

export function whyAlike(tied: readonly JudgedRange[]): string {
  return differIn('splits', tied) || differIn('p99', tied)
    ? 'Their split votes and p99s differ too little to decide yet.'
    : 'Their split votes and p99s do not differ beyond chance. More trials may decide.';
}

export function exchangeInWords(
  { fastest, fewestSplits, isTradeOff }: Exchange,
  tied: readonly JudgedRange[],
  { nameOf, badDayMsOf }: Context,
): string {
  if (!isTradeOff)
    return `So far, ${nameOf(fewestSplits)} split fewer votes than ${nameOf(fastest)}, for ${costOf(fewestSplits, fastest)}. More trials may show which is better.`;
  const ownMs = badDayMsOf?.(fewestSplits) ?? Infinity;
  const suitsBadDays = tied.every((range) => range === fewestSplits || ownMs < (badDayMsOf?.(range) ?? 0));
  const gain = isPredictedSlower(fewestSplits, fastest)
    ? shorterP99(fastest, fewestSplits)
    : 'a shorter median';
  return `Take ${nameOf(fastest)} for ${gain}, or ${nameOf(fewestSplits)} for fewer split votes${suitsBadDays ? ' and for bad days' : ''}.`;
}

function shorterP99(
  { predictedP99Ms: ownMs = null }: JudgedRange,
  { predictedP99Ms = null }: JudgedRange,
): string {
  return `a shorter p99 (predicted: ${duration(ownMs)} against ${duration(predictedP99Ms)})`;
}

const differIn = (figure: 'splits' | 'p99', ranges: readonly JudgedRange[]): boolean =>
  ranges.some((a) => ranges.some((b) => exceedsBeyondChance(a[figure], b[figure])));

export const splitsAgainst = (range: JudgedRange, other: JudgedRange): string =>
  `${percent(range.splits.value)} split votes against ${percent(other.splits.value)}`;

const pauseOf = ({ timeouts }: JudgedRange): number => timeouts.minMs - timeouts.heartbeatMs;
