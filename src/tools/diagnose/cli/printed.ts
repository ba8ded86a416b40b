import colors from 'picocolors';
import { stepHeading } from '../../../shared/predict/systemAdvice';
import { count, inSeries, plural } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import type { Diagnosis, Remedy, SettingChange } from '../../../shared/diagnosis/diagnosis';
import type { Election, QuotedLine } from '../../../shared/diagnosis/findings';
import {
  actionTitle,
  candidatesInWords,
  causeInWords,
  coverageInWords,
  failedTermsInWords,
  fileUseInWords,
  headlineOf,
  leaderlessInWords,
  ratingInWords,
  SOURCE_LABELS,
  systemInWords,
  timeInWords,
} from '../../../shared/diagnosis/words';
import { wrap } from '../../../terminal/commandLine/help';

export const ELECTIONS_SHOWN = 20;
const FILES_SHOWN = 10;
const NARROWEST = 40;

interface Layout {
  /** Print every election and file. */
  readonly all: boolean;
  readonly columns: number;
  readonly offersReplay: boolean;
}

/** Lines of a paragraph. Any text may come from a log, so all of it passes through `plainLine`. */
type Paragraph = (text: string, indent?: number) => string[];

/** The answer, then the elections, what to do, and what was read. */
export function diagnosisAsText(diagnosis: Diagnosis, layout: Layout): string {
  const width = layout.columns < NARROWEST ? Infinity : layout.columns - 1;
  const paragraph: Paragraph = (text, indent = 2) =>
    wrap(plainLine(text), width - indent).map((line) => `${' '.repeat(indent)}${line}`);
  const { remedy, unresolved, notes } = diagnosis;
  const sections: readonly (readonly [title: string, lines: readonly string[]])[] = [
    ['Elections', electionLines(diagnosis, layout, paragraph)],
    [
      'Unresolved',
      unresolved === null ? [] : [...paragraph(unresolved.explanation), ...unresolved.evidence.map(quoted)],
    ],
    ['What to do', remedyLines(remedy, layout, paragraph)],
    ['Notes', [...notes, ...remedy.notes].flatMap((note) => bullet(paragraph(note, 4)))],
    ['Input', inputLines(diagnosis, layout, paragraph)],
  ];
  return [
    '',
    ...paragraph(`${headlineOf(diagnosis)}.`, 0).map(colors.bold),
    ...paragraph(remedy.headline, 0),
    ...sections.flatMap(([title, lines]) => (lines.length === 0 ? [] : ['', colors.bold(title), ...lines])),
    '',
  ].join('\n');
}

function bullet([first = '', ...rest]: readonly string[]): string[] {
  return [`  - ${first.trimStart()}`, ...rest];
}

function electionLines({ elections }: Diagnosis, { all }: Layout, paragraph: Paragraph): string[] {
  const shown = all ? elections : elections.slice(-ELECTIONS_SHOWN);
  const hidden = elections.length - shown.length;
  const blocks = shown.map((election) => {
    const { cause, explanation, candidates, wouldDecide, evidence } = election;
    return [
      electionHead(election),
      ...paragraph(explanation, 4),
      ...(candidates.length === 0 ? [] : paragraph(`Candidates: ${candidatesInWords(election)}.`, 4)),
      ...(wouldDecide === null ? [] : paragraph(wouldDecide, 4)),
      ...(cause === 'startup' && !all ? [] : evidence.map(quoted)),
    ];
  });
  if (hidden > 0)
    blocks.unshift(paragraph(`${count(hidden)} earlier not shown: use --all, --csv FILE or --json.`));
  return separated(blocks);
}

function separated(blocks: readonly (readonly string[])[]): string[] {
  return blocks.filter(({ length }) => length > 0).flatMap((block, i) => (i === 0 ? block : ['', ...block]));
}

function electionHead(election: Election): string {
  const { term, leader, atMs, cause } = election;
  const leaderless = leaderlessInWords(election);
  const color = cause === 'startup' ? colors.dim : colors.yellow;
  const parts = [
    atMs === null ? null : timeInWords(atMs),
    colors.bold(`${term === null ? '' : `term ${term}: `}${plainLine(leader)} won`),
    color(causeInWords(election)),
    leaderless === null ? null : `no leader for ${leaderless}`,
    failedTermsInWords(election),
  ];
  return `  ${parts.filter((part) => part !== null).join(' · ')}`;
}

function quoted({ file, line, text }: QuotedLine): string {
  return `      ${plainLine(file)}:${line}  ${colors.dim(plainLine(text))}`;
}

function remedyLines(
  { current, change, actions, replay }: Remedy,
  layout: Layout,
  paragraph: Paragraph,
): string[] {
  const engines = replay?.engines.includes('etcd') ? ' Add --replay-on etcd to run it on real etcd.' : '';
  return separated([
    current === null || change === null
      ? []
      : [
          ...paragraph(`Current (${SOURCE_LABELS[current.source]}): ${current.setting.inShort}`),
          ...paragraph(ratingInWords(current), 4),
          ...paragraph(`Advised: ${change.setting.inShort}`),
          ...paragraph(ratingInWords(change), 4),
        ],
    change === null ? [] : rolloutLines(change, paragraph),
    ...actions.map((action) => [`  ${actionTitle(action)}`, ...paragraph(action.text, 4)]),
    replay === null || !layout.offersReplay
      ? []
      : paragraph(`To try both settings under these stalls, add --replay FILE.${engines}`),
  ]);
}

function rolloutLines({ place, steps, rollout }: SettingChange, paragraph: Paragraph): string[] {
  return [
    ...paragraph(`For ${place}:`),
    ...steps.flatMap((text, i) => [
      ...(steps.length === 1 ? [] : [`  ${stepHeading(i, steps.length)}:`]),
      ...text.split('\n').map((line) => `    ${colors.cyan(line)}`),
    ]),
    ...paragraph(rollout),
  ];
}

function inputLines(diagnosis: Diagnosis, { all }: Layout, paragraph: Paragraph): string[] {
  const { members, span, files, remedy } = diagnosis;
  const names = members.map(({ name, hasLog }) => (hasLog ? name : `${name} (no log)`));
  const listed = (lines: readonly string[]): string[] => {
    const shown = all ? lines : lines.slice(0, FILES_SHOWN);
    const more = lines.length - shown.length;
    return [...shown, ...(more > 0 ? [`${plural(more, 'more file')}: add --all.`] : [])].flatMap((line) =>
      paragraph(line, 4),
    );
  };
  const { current, change, otherFiles } = remedy;
  const others = otherFiles.toSorted((a, b) => Number(a.usedAs === null) - Number(b.usedAs === null));
  return [
    ...paragraph(`${systemInWords(diagnosis)}${names.length === 0 ? '' : `: ${inSeries(names)}`}`),
    ...(span === null ? [] : paragraph(`From ${timeInWords(span.fromMs)} to ${timeInWords(span.toMs)}`)),
    ...(current === null || change !== null
      ? []
      : paragraph(`Settings (${SOURCE_LABELS[current.source]}): ${current.setting.inShort}`)),
    ...paragraph(coverageInWords(diagnosis)),
    ...listed(
      files
        .filter(({ lines, understood }) => files.length > 1 && understood < lines / 2)
        .map(
          ({ name, lines, understood }) => `${name}: only ${count(understood)} of ${plural(lines, 'line')}`,
        ),
    ),
    ...(others.length === 0
      ? []
      : ['  Other files', ...listed(others.map((use) => `${use.name}: ${fileUseInWords(use)}`))]),
  ];
}
