import {
  boundsInWords,
  count,
  duration,
  interval,
  percent,
  perDay,
  predictedPerDay,
  rangeInWords,
  type RangeMs,
} from '../basics/format';
import { delayInWords } from '../delays/delayWords';
import { hasLatencyLink } from '../delays/places';
import { placesInWords } from '../delays/placesText';
import {
  deposesLeaders,
  type Advice,
  type AdvicePoint,
  type BadDay,
  type RangeAdvice,
  type Verification,
} from '../predict/advice';
import { FAILOVER_GOALS } from '../predict/adviceRequest';
import { describeAdvised } from '../predict/adviceEnvironment';
import { adviceFigures, settingInWords, type AdviceFigure } from '../predict/adviceFigures';
import { sourceOf } from '../predict/evidence';
import { failureCasesInWords } from '../predict/failureCase';
import { firstFixInWords } from '../predict/firstFix';
import { improvementSentence } from '../predict/improvement';
import { nodesInWords, type Inputs } from '../predict/inputSources';
import { splitVotesInWords } from '../predict/predictedRate';
import { caveatsInWords } from '../predict/caveatWords';
import { isSameRange, isSameSetting } from '../predict/sameSetting';
import type { SystemAdvice } from '../predict/systemAdvice';
import { switchesInWords } from '../settings/assumptions';
import {
  blocksOf,
  facts,
  lead,
  numbers,
  section,
  table,
  text,
  type Block,
  type Cell,
  type Parts,
  type Section,
} from './blocks';
import { deafLeaderBlocks } from './deafLeaderBlocks';
import { siteSections } from './siteBlocks';
import { figureRow } from './figureRow';
import { verdictBlocks, judgedSettings } from './systemAdviceBlocks';

/** Returns true if the recommendation misses a goal and no costlier range is offered to meet the split-vote limit. */
function isNearest({ recommended, forSplitLimit }: RangeAdvice): boolean {
  return !recommended.feasible && forSplitLimit === null;
}

/**
 * Builds the one-line recommendation, preceded by any warnings. If an input needs a fix, that is the headline.
 *
 * @param isAssumed whether the recommended heartbeat interval is a default that nobody entered
 */
export function recommendationLead(recommendation: RangeAdvice, isAssumed: boolean): Block[] {
  const { recommended, warnings, firstFix, badDay } = recommendation;
  const title = isNearest(recommendation) || firstFix !== null ? 'Nearest' : 'Recommended';
  const setting = `${title}  ${settingInWords(recommended)}${isAssumed ? ' (assumed)' : ''}`;
  if (firstFix === null)
    return blocksOf(
      text(warnings, 'warn'),
      lead({ text: setting, tone: recommended.feasible ? 'good' : 'warn' }),
    );
  return blocksOf(
    lead({ text: `${firstFixInWords(firstFix)}.`, tone: 'warn' }),
    text(warnings, 'warn'),
    badDay !== null && text(`${setting}, as a stopgap`, 'strong'),
  );
}

export function badDayInWords(range: RangeMs, badDay: BadDay): string {
  const { writeMs, p99DowntimeMs, spuriousPerDay } = badDay;
  const failover =
    p99DowntimeMs === null
      ? 'does not reliably elect a leader'
      : `has ${splitVotesInWords(badDay)} split votes and a p99 downtime of ${duration(p99DowntimeMs)}`;
  const deposes = deposesLeaders(badDay)
    ? `, and deposes healthy leaders (spurious elections: ${perDay(spuriousPerDay)})`
    : '';
  return `On a bad day (twice the latency, jitter, ${duration(writeMs)} writes), ${rangeInWords(range)} ${failover}${deposes}.`;
}

/** Builds the sentence on a range's bad day, as a warning if the range then deposes or lacks a leader. */
export function badDayBlocks(range: RangeMs, badDay: BadDay | null = null): Block[] {
  if (badDay === null) return [];
  const fails = deposesLeaders(badDay) || badDay.p99DowntimeMs === null;
  return text(badDayInWords(range, badDay), fails ? 'warn' : undefined);
}

/** Builds the table of the current and the new setting. Its spurious elections are those that decided. */
function settingsTable(advice: RangeAdvice, currentName: string): Block | null {
  const { current, recommended, forSplitLimit, hardship } = advice;
  const changes = !isSameSetting(recommended, current);
  const hasUsualRate =
    hardship === null || predictedPerDay(current.outlook.spurious.perDay) !== predictedPerDay(0);
  const columns: (readonly [string, (point: AdvicePoint) => string] | false)[] = [
    changes && isSameRange(recommended, current) && ['heartbeat', ({ heartbeatMs }) => `${heartbeatMs} ms`],
    ['split-vote rate', ({ outlook }) => splitVotesInWords(outlook)],
    ['median', ({ outlook }) => duration(outlook.p50DowntimeMs)],
    ['p99', ({ outlook }) => duration(outlook.p99DowntimeMs)],
    hasUsualRate && ['spurious elections', ({ outlook }) => predictedPerDay(outlook.spurious.perDay)],
    hardship !== null && [
      `${hasUsualRate ? '…' : 'spurious elections'} ${failureCasesInWords([hardship])}`,
      ({ outlook: { spuriousInHardship: rate = null } }) =>
        rate === null ? 'replies too late' : predictedPerDay(rate),
    ],
  ];
  const shown = columns.filter((column) => column !== false);
  const row = (name: string, point: AdvicePoint): Cell[] => [
    `${rangeInWords(point)} (${name})`,
    ...shown.map(([, cellOf]) => cellOf(point)),
  ];
  return numbers(
    ['range', ...shown.map(([head]) => head)],
    [
      row(currentName, current),
      changes && row('new', recommended),
      forSplitLimit !== null && row('for the limit', forSplitLimit),
    ],
  );
}

/**
 * Compares the recommended range with the current one.
 *
 * @param currentName label of the current range's row
 * @param beside remarks on the table's figures
 */
export function tradeBlocks(
  advice: RangeAdvice & Pick<Advice, 'improvements'>,
  currentName: string,
  beside: Parts<Block> = [],
): Block[] {
  const { recommended, badDay, trade, why, improvements } = advice;
  return blocksOf(
    text(trade),
    settingsTable(advice, currentName),
    beside,
    text(
      improvements.map((one) => improvementSentence(one, recommended)),
      'strong',
    ),
    badDayBlocks(recommended, badDay),
    text(why),
  );
}

export function environmentInWords(request: Inputs): string {
  const { environment } = request;
  const { latency, places, persist, loss } = environment;
  const oneWay = `one way ${delayInWords(latency)}`;
  const network = places
    ? [placesInWords(places), ...(hasLatencyLink(environment) ? [`within a site, ${oneWay}`] : [])]
    : [oneWay];
  const assumed = [`write ${delayInWords(persist)}`, ...switchesInWords(environment)];
  return [nodesInWords(request), ...network, `loss ${percent(loss)}`, ...assumed].join(' · ');
}

/** Builds a row for a figure of the recommended range. A simulated figure's interval decides its verdict. */
function predictedRow(
  figure: AdviceFigure,
  { p99DowntimeMs, splitVotes, verdicts }: Verification,
): [Cell, Cell] {
  const name = FAILOVER_GOALS.find((goal) => goal === figure.name);
  const bounds = name === 'splitVotes' ? interval(splitVotes) : boundsInWords(p99DowntimeMs, duration);
  if (name === undefined || bounds === null) return figureRow(figure);
  const goal = figure.goal && { ...figure.goal, verdict: verdicts[name] };
  return figureRow({ ...figure, goal, basis: `95% CI ${bounds} · ${figure.basis}` });
}

export function adviceTrade(advice: Advice): Block[] {
  return blocksOf(
    tradeBlocks(
      advice,
      sourceOf(advice.request.evidence, 'range') === 'assumed' ? 'default' : 'current',
      text(caveatsInWords(advice.caveats, advice.recommended), 'warn'),
    ),
    deafLeaderBlocks(describeAdvised(advice.request), null),
  );
}

/** Builds the blocks that justify a recommended range: its prediction, the sites and the alternatives. */
export function adviceEvidence({ recommended, request, verified, alternatives, leaders }: Advice): Block[] {
  const others = alternatives.filter(({ point }) => point === null || !isSameSetting(point, recommended));
  return blocksOf(
    section(
      { text: 'Predicted', detail: `from ${count(verified.elections)} simulated crashes` },
      facts(adviceFigures(request, recommended).map((figure) => predictedRow(figure, verified))),
    ),
    siteSections(leaders),
    others.length > 0 &&
      section(
        'With other goals',
        table(
          [],
          others.map(({ instead, point, isFragile }) => [
            instead,
            point === null
              ? 'no setting meets all goals'
              : `${settingInWords(point)}${isFragile ? ' (fragile)' : ''}`,
          ]),
        ),
      ),
  );
}

/** Builds all of an advice, for a page that has its headline elsewhere. */
export function wholeAdvice(advice: Advice | SystemAdvice): Block[] {
  const parts =
    'verdict' in advice
      ? [
          verdictBlocks(advice).filter(({ kind }) => kind !== 'lead'),
          judgedSettings(advice).map(({ block }) => block),
          siteSections(advice.leaders),
        ]
      : [text(advice.warnings, 'warn'), adviceTrade(advice), adviceEvidence(advice)];
  return blocksOf(parts, assumptionSection(advice));
}

export function assumptionSection({ assumptions }: Pick<Advice, 'assumptions'>): Section | null {
  return section('Assumptions', text(assumptions, 'soft'));
}
