import { inSeries, plural, rangeInWords } from '../basics/format';
import { settingInWords } from '../predict/adviceFigures';
import type { JudgedRange, Loss, RangesVerdict } from './measuredRanges';

export interface VerdictWords {
  readonly headline: string;
  readonly why: string;
}

/** Maximum number of ranges to list by name in one clause. More are counted. */
const MOST_NAMED = 2;

/** Each loss as the predicate of one range and of several. */
const LOSSES: Readonly<Record<Loss, readonly [string, string]>> = {
  splits: ['splits more votes', 'split more votes'],
  p99: ['has a longer p99 downtime', 'have a longer p99 downtime'],
  target: ['has not met the target', 'have not met the target'],
  unproven: [
    'is under a second, which crashes cannot show to be stable',
    'are under a second, which crashes cannot show to be stable',
  ],
  unstable: ['is predicted to depose healthy leaders', 'are predicted to depose healthy leaders'],
};
const LONGER_PAUSE = [
  'survives a longer pause of the leader',
  'survive a longer pause of the leader',
] as const;
const ORDER: readonly Loss[] = ['splits', 'p99', 'target', 'unproven', 'unstable'];

/** @param chosen the one of the best ranges to use */
export function verdictInWords({ best, losers }: RangesVerdict, chosen: JudgedRange): VerdictWords {
  const all = [...best, ...losers.map(({ range }) => range)];
  const nameOf = ({ timeouts }: JudgedRange): string => {
    const isAmbiguous = all.filter((one) => rangeInWords(one.timeouts) === rangeInWords(timeouts)).length > 1;
    return (isAmbiguous ? settingInWords : rangeInWords)(timeouts);
  };
  const namesOf = (some: readonly JudgedRange[]): string =>
    some.length > MOST_NAMED ? plural(some.length, 'range') : inSeries(some.map(nameOf));
  const clause = (some: readonly JudgedRange[], [ofOne, ofMany]: readonly [string, string]): string[] =>
    some.length === 0 ? [] : [`${namesOf(some)} ${some.length === 1 ? ofOne : ofMany}`];

  const steadier = losers.flatMap(({ range, loss }) =>
    loss !== range.risk && range.survivesPauseMs > chosen.survivesPauseMs ? [range] : [],
  );
  const tied = best.filter((range) => range !== chosen);
  const [only] = losers;
  const isDuel = tied.length === 0 && losers.length === 1;
  if (isDuel && only?.loss === 'splits' && steadier.length === 0) {
    return {
      headline: `${nameOf(chosen)} is best.`,
      why: `It splits fewer votes than ${nameOf(only.range)}, and its p99 downtime is not clearly longer.`,
    };
  }
  const findings = ORDER.flatMap((kind) => {
    const some = losers.flatMap(({ range, loss }) => (loss === kind ? [range] : []));
    const steady = some.filter((range) => steadier.includes(range));
    const [pause] =
      steady.length === some.length
        ? [LONGER_PAUSE[Math.min(1, some.length - 1)]]
        : clause(steady, LONGER_PAUSE);
    return clause(some, LOSSES[kind]).map((finding) =>
      pause === undefined ? finding : `${finding}, but ${pause}`,
    );
  });
  const others = findings.length === 0 ? [] : [`${findings.join('; ')}.`];
  return tied.length === 0
    ? { headline: `${nameOf(chosen)} is best.`, why: others.join('') }
    : {
        headline: `${nameOf(chosen)} ties with ${namesOf(tied)}.`,
        why: ['These trials show no clear winner.', ...others].join(' '),
      };
}
