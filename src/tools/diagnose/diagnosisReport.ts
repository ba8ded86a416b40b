import { count, inSeries, plural, UNKNOWN } from '../../shared/basics/format';
import { plainLine } from '../../shared/basics/plainLine';
import type { Diagnosis, RatedSetting, Remedy } from '../../shared/diagnosis/diagnosis';
import type { Election, QuotedLine } from '../../shared/diagnosis/findings';
import {
  actionTitle,
  candidatesInWords,
  causeInWords,
  coverageInWords,
  failedTermsInWords,
  fileUseInWords,
  headlineOf,
  leaderlessInWords,
  lengthInWords,
  SOURCE_LABELS,
  systemInWords,
  timeInWords,
} from '../../shared/diagnosis/words';
import { electionsFigure } from './electionsFigure';
import { figure, htmlPage } from '../../lab/report/htmlPage';
import { html, type Content, type Markup } from '../../lab/report/markup';
import { table } from '../../lab/report/table';

/** Escaping keeps markup out. Text from logs also passes through `plainLine`, which removes direction overrides. */

const MOST_ROWS = 1000;
const MOST_EXPLAINED = 100;

/** A self-contained HTML page for a postmortem. @param version of Raft Lab */
export function diagnosisReportPage(diagnosis: Diagnosis, version: string): string {
  const { span, remedy, unresolved } = diagnosis;
  const title = plainLine(`Leader elections in ${systemInWords(diagnosis)}`);
  const notes = [...diagnosis.notes, ...remedy.notes];
  return htmlPage(
    title,
    html`<div class="diagnosis">
      <header>
        <p class="kicker">
          Raft Lab ·
          diagnosis${span === null ? null : ` · ${timeInWords(span.fromMs)} to ${timeInWords(span.toMs)}`}
        </p>
        <h1>${title}</h1>
      </header>
      <section class="answer">
        <p class="lead"><b>${prose(headlineOf(diagnosis))}.</b></p>
        <p class="lead">${prose(remedy.headline)}</p>
      </section>
      ${section('Elections', overview(diagnosis))}
      ${section('Unresolved', unresolved && [paragraph(unresolved.explanation), quoted(unresolved.evidence)])}
      ${section('What to do', remedyParts(remedy))} ${section('Evidence', evidence(diagnosis))}
      ${section(
        'Notes',
        notes.length === 0
          ? null
          : html`<ul>
              ${notes.map((note) => html`<li>${prose(note)}</li>`)}
            </ul>`,
      )}
      ${section('Input', input(diagnosis))}
      <footer>
        Made by Raft Lab ${version}. Times are in UTC, or as logged where a log has no time zone. This page
        quotes log lines, which may name hosts and addresses.
      </footer>
    </div>`,
  );
}

function section(title: string, content: Content): Markup | null {
  return content === null
    ? null
    : html`<section>
        <h2>${title}</h2>
        ${content}
      </section>`;
}

/** A number stays on one line with its unit. */
function prose(text: string): string {
  return plainLine(text).replaceAll(/(?<=\d) (?=m?s\b)/g, '\u00a0');
}

function paragraph(text: string): Markup {
  return html`<p>${prose(text)}</p>`;
}

function quoted(lines: readonly QuotedLine[]): Markup | null {
  if (lines.length === 0) return null;
  const rows = lines.map(
    ({ file, line, text }) => html`<span class="soft">${plainLine(file)}:${line}</span>${plainLine(text)}`,
  );
  return html`<pre>${rows}</pre>`;
}

function lastOf(shown: number, total: number): Markup | null {
  if (shown === total) return null;
  return html`<p class="note">
    These are the last ${count(shown)} of ${count(total)}. The CSV export has all of them.
  </p>`;
}

function overview({ elections, span }: Diagnosis): Content {
  if (elections.length === 0) return null;
  const svg = span && electionsFigure(elections, span);
  const shown = elections.slice(-MOST_ROWS);
  return [
    svg === null
      ? null
      : figure(svg, 'The term of each leader. Each mark is an election, and its shape is the cause.'),
    lastOf(shown.length, elections.length),
    table({
      kind: 'plain',
      head: ['Term', 'Time', 'Winner', 'Cause', 'Without a leader', 'Split votes'],
      rows: shown.map((election) => [
        election.term ?? UNKNOWN,
        election.atMs === null ? UNKNOWN : timeInWords(election.atMs),
        plainLine(election.leader),
        causeInWords(election),
        leaderlessInWords(election) ?? UNKNOWN,
        election.splitVotes ?? '',
      ]),
    }),
  ];
}

function remedyParts({ current, change, actions }: Remedy): Content {
  if (change === null && actions.length === 0) return null;
  const length = (ms: number | null): string => (ms === null ? UNKNOWN : prose(lengthInWords(ms)));
  const row = (name: string, { setting, survivesPauseMs, crashDowntimeMs }: RatedSetting, source = '') => [
    name,
    prose(`${setting.inShort}${source}`),
    ...[survivesPauseMs, crashDowntimeMs.p50, crashDowntimeMs.p99].map(length),
  ];
  return [
    current &&
      change && [
        table({
          kind: 'plain',
          head: ['Settings', 'Values', 'Stall always tolerated', 'Crash downtime, median', 'p99'],
          rows: [row('Current', current, ` (${SOURCE_LABELS[current.source]})`), row('Advised', change)],
        }),
        paragraph(
          `For ${change.place}${change.steps.length > 1 ? ' (let each step take effect on every server before the next)' : ''}:`,
        ),
        change.steps.map((step) => html`<pre class="command">${step}</pre>`),
        paragraph(change.rollout),
      ],
    actions.map(
      (action) =>
        html`<div class="election">
          <h3>${actionTitle(action)}</h3>
          ${paragraph(action.text)}
        </div>`,
    ),
  ];
}

function evidence({ elections }: Diagnosis): Content {
  if (elections.length === 0) return null;
  const shown = elections.slice(-MOST_EXPLAINED);
  return [lastOf(shown.length, elections.length), shown.map(explained)];
}

function explained(election: Election): Markup {
  const { term, leader, explanation, candidates, wouldDecide } = election;
  const head = [
    `${term === null ? '' : `Term ${term}: `}${leader} won`,
    causeInWords(election),
    failedTermsInWords(election),
  ];
  return html`<div class="election">
    <h3>${plainLine(head.filter((part) => part !== null).join(' · '))}</h3>
    ${paragraph(explanation)}
    ${candidates.length === 0 ? null : paragraph(`Candidates: ${candidatesInWords(election)}.`)}
    ${wouldDecide === null ? null : paragraph(wouldDecide)} ${quoted(election.evidence)}
  </div>`;
}

function input(diagnosis: Diagnosis): Content {
  const { members, files, remedy } = diagnosis;
  const { current, otherFiles } = remedy;
  const names = members.map(({ name, hasLog }) => (hasLog ? name : `${name} (no log)`));
  return [
    paragraph(`${coverageInWords(diagnosis)}.${names.length === 0 ? '' : ` Members: ${inSeries(names)}.`}`),
    current && paragraph(`Settings (${SOURCE_LABELS[current.source]}): ${current.setting.inShort}.`),
    table({
      kind: 'plain',
      named: true,
      head: ['File', 'How it was read'],
      rows: [
        ...files.map(({ name, lines, understood }) => [
          name,
          `Log: ${count(understood)} of ${plural(lines, 'line')} understood.`,
        ]),
        ...otherFiles.map((use) => [use.name, fileUseInWords(use)]),
      ].map((row) => row.map(plainLine)),
    }),
  ];
}
