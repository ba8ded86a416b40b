import { plural } from '../basics/format';
import { assumptionSection, environmentInWords } from '../blocks/adviceBlocks';
import { judgedSettings, systemSection, verdictBlocks } from '../blocks/systemAdviceBlocks';
import { facts, figure, numbers, section, text, type Block, type Parts } from '../blocks/blocks';
import { goalsInWords } from '../blocks/designBlocks';
import { siteSections } from '../blocks/siteBlocks';
import { tradeOffFigure } from '../figures/tradeOffFigure';
import type { AdviceRequest } from '../predict/adviceRequest';
import { systemFigures } from '../predict/adviceFigures';
import { ENVIRONMENT_INPUTS } from '../predict/evidence';
import { goalsOf } from '../predict/goals';
import { basisOf } from '../predict/inputSources';
import type { SystemAdvice } from '../predict/systemAdvice';
import type { TradeOff } from '../predict/tradeOff';
import { SYSTEMS } from '../systems';
import { glossaryOf } from './glossary';
import { dayInWords, reportPage } from './reportPage';

export interface NoteOrigin {
  /** Creation time of the note, in UTC as ISO 8601. */
  readonly madeAt: string;
  readonly version: string;
}

interface DesignNote {
  /** The cluster and the goals that the note answers for. */
  readonly request: AdviceRequest;
  /** The timeouts in use. */
  readonly current: string;
  /** Phrases for what the request does not say about the cluster. */
  readonly more?: readonly string[];
  /** The verdict, the table and one chart, and then the sections that follow the first page. */
  readonly blocks: Parts<Block>;
}

const TERMS = [
  ...['range', 'stall', 'PreVote, CheckQuorum', 'trial', 'downtime', 'p50, p99', 'split vote'],
  ...['spurious election', 'pause survived', 'unstable', 'fragile', 'unproven', 'bad day', 'option'],
  ...['design', 'trait', 'offered', 'contaminated', 'in doubt'],
];

function noteTitle({ system, environment }: AdviceRequest): string {
  const nodes = plural(environment.nodes, 'node');
  return `Election timeouts for ${system === undefined ? nodes : `${SYSTEMS[system].name} on ${nodes}`}`;
}

export function designNotePage(
  { request, current, more = [], blocks }: DesignNote,
  origin: NoteOrigin,
): string {
  return reportPage({
    kicker: ['design note', dayInWords(origin.madeAt)],
    title: noteTitle(request),
    blocks: [
      facts([
        ['Cluster', [environmentInWords(request), ...more].join(' · ')],
        ['Inputs', basisOf(request, ENVIRONMENT_INPUTS)],
        ['Current setting', current],
        ['Goals', goalsInWords(goalsOf(request))],
      ]),
      blocks,
      glossaryOf(TERMS),
    ],
    footer: `Made by Raft Lab ${origin.version}.`,
  });
}

/** The end of a trade-off's caption. */
export const BY_TIMEOUT = 'by the minimum timeout, with the width and the heartbeat scaled alike.';

/** Renders the Advisor's answer on another system. */
export function systemNotePage(advice: SystemAdvice, tradeOff: TradeOff, origin: NoteOrigin): string {
  const { request, present, leaders } = advice;
  const settings = judgedSettings(advice);
  const verdict = verdictBlocks(advice);
  const { beneath: downtime, ...spurious } = tradeOffFigure(tradeOff, request);
  const hasCharts = tradeOff.line.length > 0;
  const blocks = [
    verdict.filter(({ kind }) => kind !== 'section'),
    advice.change.length > 0 && text(advice.why[0] ?? null),
    settingsTable(advice),
    hasCharts && figure(downtime, `Predicted p99 downtime ${BY_TIMEOUT}`),
    verdict.filter(({ kind }) => kind === 'section'),
    hasCharts && section('Stability', figure(spurious, `Predicted spurious elections ${BY_TIMEOUT}`)),
    settings.map(({ block }) => block),
    siteSections(leaders),
    assumptionSection(advice),
    systemSection(advice),
  ];
  const current = `${present.setting.inShort}${request.present === undefined ? ' (the defaults)' : ''}`;
  return designNotePage({ request, current, blocks }, origin);
}

function settingsTable(advice: SystemAdvice): Block {
  const rows = judgedSettings(advice).map(({ title, judged }) => ({
    name: { text: title, detail: judged.setting.inShort },
    figures: systemFigures(advice, judged),
  }));
  return numbers(
    ['Setting', ...(rows[0]?.figures ?? []).map(({ label }) => label)],
    rows.map(({ name, figures }) => [name, ...figures.map(({ value }) => value)]),
    'Predicted figures. The basis of each is given further down.',
  );
}
