import { duration, percent, plural, rangeInWords } from '../basics/format';
import { same } from '../basics/same';
import type { Timeouts } from '../predict/advice';
import { settingInWords } from '../predict/adviceFigures';
import { splitsMore, type JudgedRange, type Loss, type RangesVerdict } from '../predict/measuredRanges';

export interface VerdictWords {
  readonly headline: string;
  readonly why: string;
}

/** A verdict's range to use, and the ranges that the user would compare it with. */
export interface VerdictSubjects {
  readonly chosen: JudgedRange;
  readonly current: Timeouts;
  /** The range that the prediction recommends, or null. */
  readonly recommended: Timeouts | null;
}

/** Why a range loses, as the predicate of a sentence about that range. */
const LOSSES: Readonly<Record<Loss, (range: JudgedRange, best: JudgedRange) => string>> = {
  splits: (range, best) =>
    `splits more votes: ${percent(range.splits.value)} against ${percent(best.splits.value)}`,
  p99: ({ p99 }, best) =>
    p99.value < Infinity
      ? `has a longer p99 downtime: ${duration(p99.value)} against ${duration(best.p99.value)}`
      : 'has a longer p99 downtime',
  fragile: () => 'is fragile: it ends below twice its minimum, so slow writes would split many votes',
  target: () => 'has not met the target',
  unproven: () => 'is under a second, which crashes cannot show to be stable',
  unstable: () => 'is predicted not to keep a stable leader',
};

/** Words a verdict in at most three sentences: the result, its reason, and what else the user should weigh. */
export function verdictInWords({ best, losers }: RangesVerdict, subjects: VerdictSubjects): VerdictWords {
  const { chosen, current, recommended } = subjects;
  const all = [...best, ...losers.map(({ range }) => range)];
  const nameOf = ({ timeouts }: JudgedRange): string => {
    const isAmbiguous = all.filter((one) => rangeInWords(one.timeouts) === rangeInWords(timeouts)).length > 1;
    return (isAmbiguous ? settingInWords : rangeInWords)(timeouts);
  };
  const lostAt = (timeouts: Timeouts | null) => losers.find(({ range }) => same(range.timeouts, timeouts));
  const lost = lostAt(current) ?? lostAt(recommended) ?? losers.at(-1);
  const reason = lost ? `${nameOf(lost.range)} ${LOSSES[lost.loss](lost.range, chosen)}.` : '';

  const tied = best.filter((range) => range !== chosen);
  const [other] = tied;
  if (other === undefined) {
    const isSteadier = lost?.range.risk === null && pauseOf(lost.range) > pauseOf(chosen);
    const caveat = isSteadier ? ' But it survives a longer pause of the leader.' : '';
    return { headline: `${nameOf(chosen)} is best.`, why: reason + caveat };
  }

  const costly = best.find((range) => best.some((rival) => splitsMore(rival, range)));
  const whyTied = costly
    ? `${nameOf(costly)} splits fewer votes, but has a much longer median.`
    : `${tied.length > 1 ? 'None' : 'Neither'} measured clearly better.`;
  const keeping = same(chosen.timeouts, current) ? 'keeping ' : '';
  const favours = same(chosen.timeouts, recommended)
    ? ` The prediction favours ${keeping}${nameOf(chosen)}.`
    : '';
  return {
    headline: `${nameOf(chosen)} ties with ${tied.length === 1 ? nameOf(other) : plural(tied.length, 'range')}.`,
    why: (lostAt(current) ? reason : whyTied) + favours,
  };
}

const pauseOf = ({ timeouts }: JudgedRange): number => timeouts.minMs - timeouts.heartbeatMs;
