import { asSentence, count, rangeInWords } from '../../../shared/basics/format';
import { adviceEvidence, assumptionSection, wholeAdvice } from '../../../shared/blocks/adviceBlocks';
import {
  blocksOf,
  facts,
  figure,
  lead,
  list,
  section,
  text,
  type Block,
} from '../../../shared/blocks/blocks';
import { designTable, doubtBlocks, downtimeByDesign } from '../../../shared/blocks/designBlocks';
import { loadInFull } from '../../../shared/cluster/load';
import { siteLossWarning } from '../../../shared/delays/siteLoss';
import { KIND_TRAITS, KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { comparedFigure } from '../../../shared/figures/comparedFigure';
import type { Chart } from '../../../shared/figures/plot';
import { tradeOffFigure } from '../../../shared/figures/tradeOffFigure';
import { sameDesign } from '../../../shared/pools/design';
import { wayOf } from '../../../shared/pools/pool';
import { rowNameAmong } from '../../../shared/pools/rangeRows';
import type { Advice } from '../../../shared/predict/advice';
import type { AdviceRequest } from '../../../shared/predict/adviceRequest';
import { timeoutsOf } from '../../../shared/predict/timeouts';
import { settingInWords } from '../../../shared/predict/adviceFigures';
import { caveatsInWords } from '../../../shared/predict/caveatWords';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import type { TradeOff } from '../../../shared/predict/tradeOff';
import { withoutTraitsInWords } from '../../../shared/predict/unstatedTraits';
import { BY_TIMEOUT, designNotePage, type NoteOrigin } from '../../../shared/report/designNote';
import { dayInWords } from '../../../shared/report/reportPage';
import type { Comparison } from '../../../shared/results/runs/comparison';
import { sentences } from '../../../shared/verdict/reasonWords';
import { doubtsOn } from './doubts';
import { liveWords, tooFewInWords } from './liveWords';
import { ROWS_IN_VIEW, type TableRow } from './tableRows';
import type { SettledTable } from './tableStore';

/** A part of the note, or the reason why it is missing. */
export type Part<Content> = Content | { readonly whyNone: string };

interface LiveNote extends SettledTable {
  readonly request: AdviceRequest;
  readonly width: Part<Chart>;
  readonly minimum: Part<{ readonly request: AdviceRequest; readonly tradeOff: TradeOff }>;
  readonly failures: Part<{ readonly tables: readonly Block[] }>;
  readonly advice: Part<Advice | SystemAdvice>;
  /** The measured rows side by side, or null if fewer than two are runs. */
  readonly comparison: Part<Comparison> | null;
}

function blocksFor<Content extends object>(
  part: Part<Content>,
  blocks: (content: Content) => Block[],
): Block[] {
  return 'whyNone' in part ? text(`Not calculated. ${asSentence(part.whyNone)}`, 'soft') : blocks(part);
}

/** Renders Live's answer as a design note, in the words of the screen. */
export function liveNotePage(note: LiveNote, origin: NoteOrigin): string {
  const { evidence, rows, request } = note;
  const { current, ownRanges, goals } = evidence;
  const inFront = note.ranked.slice(0, ROWS_IN_VIEW);
  const front = rows.filter((row) => inFront.includes(row));
  const words = liveWords(evidence, note.judgement, rows);
  const { advised } = note.judgement;
  const { headline, why } = words.verdict;
  const onTraits =
    words.withoutTraits && withoutTraitsInWords(words.withoutTraits, advised && timeoutsOf(advised));
  const isInDoubt = Boolean(note.judgement.verdict?.doubts.length);
  const blocks = [
    lead({ text: `${headline}.`, tone: isInDoubt ? 'warn' : 'strong' }),
    text(sentences(why, onTraits ?? '')),
    text(sentences(...words.warnings, ...limitsOf(note)), 'warn'),
    designTable(front, rows, tableCaption(note, front.length)),
    downtimeByDesign(front, rows, goals.p99DowntimeMs),
    section('The reason for this advice', text(words.note)),
    evidence.recommended !== null &&
      section(
        { text: 'What else would help', detail: `predicted, against ${rangeInWords(evidence.recommended)}` },
        // The trials of an offer overrule its prediction.
        list(rows.flatMap(({ offer, measured }) => (measured === null ? (offer ?? []) : []))),
      ),
    viewSections(note),
    section(
      'Measurements',
      front.length < rows.length && designTable(rows, rows, 'All designs.'),
      doubtBlocks(rows),
      facts(rows.map((row) => sourceOf(row, rows))),
      note.comparison !== null &&
        blocksFor(note.comparison, ({ runs }) => [
          figure(
            comparedFigure(runs),
            'The fraction of trials that had recovered by each time, with a 95% band.',
          ),
        ]),
    ),
    predictionSections(note),
  ];
  const setting = [settingInWords(timeoutsOf(current)), ownRanges].filter(Boolean).join(', with ');
  const more = [`load ${loadInFull(current)}`];
  return designNotePage({ request, current: setting, more, blocks }, origin);
}

/** Returns the warnings that the screen shows in other cards than the verdict's, or below its table. */
function limitsOf({ evidence, rows, advice }: LiveNote): string[] {
  const { pool, predicted } = evidence.shown;
  const row = rows.find(({ id }) => id === pool?.id);
  const shortfall = pool && row && row.doubt === undefined && doubtsOn(pool, predicted)[0]?.text;
  return [
    siteLossWarning(evidence.current) ?? '',
    tooFewInWords(rows),
    shortfall ? `${rowNameAmong(rows, row)}: ${shortfall}` : '',
    ...('recommended' in advice ? caveatsInWords(advice.caveats, advice.recommended) : []),
  ];
}

function tableCaption({ rows, evidence }: LiveNote, shown: number): string {
  const kind = KIND_TRAITS[evidence.kind].elects ? evidence.kind : 'leader-crash';
  return sentences(
    `After ${KIND_WORDS[kind].trial[1]}, with no other fault.`,
    rows.some(({ measured }) => measured !== null) && 'Small figures are 95% confidence intervals.',
    'The bad day and the pause are always predicted.',
    shown < rows.length && `Measurements has all ${rows.length} designs.`,
  );
}

function viewSections({ width, minimum, failures, evidence, colourAt }: LiveNote): Block[] {
  return blocksOf(
    section(
      'How wide should the range be?',
      blocksFor(width, (plot) => [
        figure(plot, 'Split votes and p99 downtime by the timeout.', asSentence(plot.about)),
      ]),
    ),
    section(
      'How fast can the cluster fail over and stay stable?',
      blocksFor(minimum, ({ tradeOff, request }) =>
        tradeOff.line.length === 0
          ? text('This system has no election timeout to vary.', 'soft')
          : [
              figure(
                tradeOffFigure({ ...tradeOff, colourOf: colourAt }, request),
                `Predicted spurious elections and p99 downtime ${BY_TIMEOUT}`,
                'The recommended range is that of the prediction.',
              ),
            ],
      ),
    ),
    section(
      'Are PreVote and CheckQuorum needed?',
      blocksFor(failures, ({ tables }) => [
        ...text(
          `What clients see in each failure, simulated with ${settingInWords(timeoutsOf(evidence.current))}.`,
        ),
        ...tables,
      ]),
    ),
  );
}

/** The evidence for a recommendation that measurements have overturned would be a second verdict, and is left out. */
function predictionSections({ advice, evidence, judgement }: LiveNote): Block[] {
  if ('whyNone' in advice)
    return blocksOf(
      section(
        'Assumptions',
        blocksFor(advice, () => []),
      ),
    );
  const { recommended } = evidence;
  const isAdvised = recommended !== null && sameDesign(recommended, judgement.advised ?? recommended);
  if (!isAdvised) return blocksOf(assumptionSection(advice));
  const title = { text: 'The prediction', detail: `for ${settingInWords(timeoutsOf(recommended))}` };
  return 'verdict' in advice
    ? blocksOf(section(title, wholeAdvice(advice)))
    : blocksOf(section(title, adviceEvidence(advice)), assumptionSection(advice));
}

function sourceOf(row: TableRow, rows: readonly TableRow[]) {
  const { measured } = row;
  if (measured === null) return null;
  const { summary, startedAt, parts } = measured;
  const how = `${count(summary.trials)} trials on real nodes (${wayOf(measured)}), ${count(summary.clean)} of them clean`;
  return [
    rowNameAmong(rows, row),
    { text: `${how}, on ${dayInWords(startedAt)}`, detail: parts.map(({ id }) => id).join(', ') },
  ] as const;
}
