import { duration, percent, plural, rangeInWords } from '../basics/format';
import { same } from '../basics/same';
import type { Timeouts } from '../predict/advice';
import { settingInWords } from '../predict/adviceFigures';
import { splitsMore, type JudgedRange, type Loss, type RangesVerdict } from '../predict/measuredRanges';

export interface VerdictWords {
  /** The result, without a full stop. */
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
  fragile: () => 'is fragile: it ends below twice its minimum, and splits too many votes on a bad day',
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
    const gain = lost && gainInWords(lost.loss, chosen, lost.range, nameOf(lost.range));
    const longer = lost && longerMedian(chosen, lost.range);
    const cost = longer ? ` ${nameOf(chosen)} has ${longer}.` : '';
    const isSteadier = lost?.range.risk === null && pauseOf(lost.range) > pauseOf(chosen);
    const caveat = isSteadier ? ` But ${nameOf(lost.range)} survives a longer pause of the leader.` : '';
    return { headline: `${nameOf(chosen)} is best`, why: (gain ?? reason + cost) + caveat };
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
    headline: `${nameOf(chosen)} ties with ${tied.length === 1 ? nameOf(other) : plural(tied.length, 'range')}`,
    why: (lostAt(current) ? reason : whyTied) + favours,
  };
}

/** Says what the best range gains over one that lost on its figures, and at what cost; undefined for other losses. */
function gainInWords(loss: Loss, best: JudgedRange, lost: JudgedRange, lostName: string): string | undefined {
  const splits = `${percent(best.splits.value)} split votes against ${percent(lost.splits.value)}`;
  const cost = longerMedian(best, lost) ?? (splitsMore(best, lost) ? splits : null);
  const ending = ` at ${lostName}${cost === null ? '' : `, for ${cost}`}.`;
  if (loss === 'splits') return splits + ending;
  return loss === 'p99' && lost.p99.value < Infinity
    ? `A p99 downtime of ${duration(best.p99.value)} against ${duration(lost.p99.value)}${ending}`
    : undefined;
}

function longerMedian(best: JudgedRange, other: JudgedRange): string | null {
  const longerMs = best.p50Ms - other.p50Ms;
  return longerMs >= 1 && longerMs < Infinity ? `a median ${duration(longerMs)} longer` : null;
}

const pauseOf = ({ timeouts }: JudgedRange): number => timeouts.minMs - timeouts.heartbeatMs;
