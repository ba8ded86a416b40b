import { capitalised, inSeries, plural, rangeInWords } from '../basics/format';
import { settingInWords } from '../predict/adviceFigures';
import { exceedsBeyondChance, type JudgedRange, type Loser } from '../predict/measuredRanges';
import { whyAllUnstable } from '../predict/stability';
import {
  exchangeInWords,
  onDowntimeGoal,
  sentences,
  whyAlike,
  whyBest,
  whyConfirmed,
  whyLost,
  type Context,
} from './reasonWords';
import { judgedIn, type Verdict } from './verdict';

export interface VerdictWords {
  /** The result, without a full stop. */
  readonly headline: string;
  readonly why: string;
}

/** The facts about the judged ranges that a verdict does not hold. */
export interface Wording<Range extends JudgedRange = JudgedRange> {
  /** Returns the phrases that tell a range's design from the others. Defaults to none. */
  readonly differencesOf?: (range: Range) => readonly string[];
  readonly badDayMsOf?: Context['badDayMsOf'];
}

export const NONE_RECOMMENDED = 'No range is recommended';

/** Words a verdict. A figure that seems to speak against it is named as a cost, or as within chance. */
export function verdictInWords<Range extends JudgedRange>(
  verdict: Verdict<Range>,
  { differencesOf = () => [], badDayMsOf }: Wording<Range> = {},
): VerdictWords {
  const { winner, best, doubts } = verdict;
  const differences = new Map<JudgedRange, readonly string[]>(
    judgedIn(verdict).map((range) => [range, differencesOf(range)]),
  );
  const nameOf = namesAmong(differences);
  if (winner === undefined) return { headline: NONE_RECOMMENDED, why: whyNoneIsLeft(verdict, nameOf) };
  const noun = best.some((range) => differences.get(range)?.length) ? 'design' : 'range';
  const context = { chosen: winner, nameOf, badDayMsOf };
  const headline = headlineOf(verdict, context, noun);
  // Figures that are in doubt make no argument, so the doubt takes their place.
  if (doubts.length > 0) return { headline: `${headline}, but in doubt`, why: doubtInWords(doubts, nameOf) };
  const onGoal = onDowntimeGoal(winner, best.length === 1 ? 'It' : nameOf(winner));
  return { headline, why: sentences(onGoal, reasonInWords(verdict, context)) };
}

/** Names a design in a sentence: "150–300 ms with PreVote". */
function designInWords(range: string, differences: readonly string[], having = 'with'): string {
  if (differences.length === 0) return range;
  const lacking = differences.flatMap((phrase) => /^no (.*)/.exec(phrase)?.[1] ?? []);
  return lacking.length === differences.length
    ? `${range} without ${inSeries(lacking, 'or')}`
    : `${range} ${having} ${inSeries(differences)}`;
}

/** Returns a function that names a range by its timeouts and design, and by its heartbeat too if another has that name. */
function namesAmong(differences: ReadonlyMap<JudgedRange, readonly string[]>): Context['nameOf'] {
  const named = (range: JudgedRange, inWords: typeof settingInWords = rangeInWords): string =>
    designInWords(inWords(range.timeouts), differences.get(range) ?? []);
  return (range) => {
    const isAmbiguous = [...differences.keys()].filter((one) => named(one) === named(range)).length > 1;
    return isAmbiguous ? named(range, settingInWords) : named(range);
  };
}

function headlineOf(
  { reason, best, conditions }: Verdict,
  { chosen, nameOf }: Context,
  noun: string,
): string {
  const [other = chosen, ...further] = best.filter((range) => range !== chosen);
  switch (reason.kind) {
    case 'best':
    case 'confirmed':
      return designInWords(`${nameOf(chosen)} is ${reason.kind}`, conditions.hardware, 'for');
    case 'alike':
      return `${nameOf(chosen)} ties with ${further.length === 0 ? nameOf(other) : plural(best.length - 1, noun)}`;
    case 'undecided':
      return 'No clear best yet';
    case 'trade-off':
      return `A trade-off between ${plural(best.length, noun)}`;
    case 'none':
      return NONE_RECOMMENDED;
  }
}

function reasonInWords({ reason, best, losers, subjects }: Verdict, context: Context): string {
  const { chosen, nameOf } = context;
  const { currentId, recommendedId } = subjects;
  const lostAt = (id: string | undefined) => losers.find(({ range }) => range.id === id);
  const lostCurrent = lostAt(currentId);
  // A loser with the fewest split votes looks like the winner, so its loss is always explained.
  const tempting = losers.find(({ range }) =>
    best.every(({ splits }) => exceedsBeyondChance(splits, range.splits)),
  );
  const explainedBeside = (lost: Loser | undefined) =>
    tempting !== lost && tempting && whyLost(tempting, context);

  if (reason.kind === 'best') {
    const lost = lostCurrent ?? lostAt(recommendedId) ?? losers.at(-1);
    return sentences(lost && whyBest(lost, context), explainedBeside(lost));
  }
  const onCurrent = lostCurrent && whyLost(lostCurrent, context);
  if (reason.kind === 'confirmed') return sentences(whyConfirmed(reason.against, context), onCurrent);
  const keeping = chosen.id === currentId ? 'keeping ' : '';
  return sentences(
    'fastest' in reason
      ? exchangeInWords({ ...reason, isTradeOff: reason.kind === 'trade-off' }, best, context)
      : whyAlike(best),
    onCurrent,
    explainedBeside(lostCurrent),
    chosen.id === recommendedId && `The prediction favours ${keeping}${nameOf(chosen)}.`,
  );
}

/** Gives the first doubt in full, and names the other ranges that have one. */
function doubtInWords([first, ...others]: readonly JudgedRange[], nameOf: Context['nameOf']): string {
  const [name, doubt = ''] = [first ? nameOf(first) : '', first?.doubt];
  return sentences(
    doubt.startsWith(name) ? doubt : `${name}: ${doubt}`,
    others.length > 0 &&
      `${inSeries(others.map(nameOf))} ${others.length === 1 ? 'is' : 'are'} in doubt too.`,
  );
}

function whyNoneIsLeft(verdict: Verdict, nameOf: Context['nameOf']): string {
  const unstable = whyAllUnstable(judgedIn(verdict));
  if (unstable !== null) return capitalised(unstable);
  return sentences(
    ...verdict.losers.map((lost) => whyLost(lost, { chosen: lost.range, nameOf })),
    'Try a range whose maximum is twice its minimum.',
  );
}
