import { reportPage } from '../../shared/report/reportPage';
import { count } from '../../shared/basics/format';
import { plainLine } from '../../shared/basics/plainLine';
import { figure, lead, list, section, table, text, type Block, type Parts } from '../../shared/blocks/blocks';
import {
  complaintBlocks,
  electionSection,
  fileUses,
  inputBlocks,
  remedyBlocks,
  unresolvedBlocks,
} from '../../shared/blocks/diagnosisBlocks';
import type { Diagnosis } from '../../shared/diagnosis/diagnosis';
import type { Election } from '../../shared/diagnosis/findings';
import { headlineOf } from '../../shared/diagnosis/headline';
import { ELECTION_COLUMNS, electionInWords, systemInWords, timeInWords } from '../../shared/diagnosis/words';
import { electionsFigure } from './electionsFigure';

const MOST_ROWS = 1000;
const MOST_EXPLAINED = 100;

/** Renders a self-contained HTML page for a postmortem. @param version Raft Lab's version, for the footer */
export function diagnosisReportPage(diagnosis: Diagnosis, version: string): string {
  const { span, remedy, elections, notes } = diagnosis;
  const plot = span && electionsFigure(elections, span);
  const theLast = (most: number, blocksOf: (shown: readonly Election[]) => Parts<Block>) => [
    elections.length > most &&
      text(
        `These are the last ${count(most)} of ${count(elections.length)}. The CSV export has all of them.`,
        'soft',
      ),
    elections.length > 0 && blocksOf(elections.slice(-most)),
  ];
  return reportPage({
    kicker: [
      'diagnosis',
      ...(span === null ? [] : [`${timeInWords(span.fromMs)} to ${timeInWords(span.toMs)}`]),
    ],
    title: plainLine(`Leader elections in ${systemInWords(diagnosis)}`),
    blocks: [
      lead({ text: `${headlineOf(diagnosis)}.`, tone: 'strong' }),
      lead(remedy.headline),
      section('Warnings and errors', complaintBlocks(diagnosis)),
      section(
        'Elections',
        plot &&
          figure(plot, 'The term of each leader. Each mark is an election, and its shape is the cause.'),
        theLast(MOST_ROWS, (shown) => [table(ELECTION_COLUMNS, shown.map(electionInWords))]),
      ),
      section('Unresolved', unresolvedBlocks(diagnosis)),
      section('What to do', remedyBlocks(remedy)),
      section(
        'Evidence',
        theLast(MOST_EXPLAINED, (shown) => shown.map((election) => electionSection(election, true))),
      ),
      section('Notes', list([...notes, ...remedy.notes])),
      section(
        'Input',
        inputBlocks(diagnosis),
        table(
          ['File', 'How it was read'],
          fileUses(diagnosis).map(({ name, words }) => [name, words]),
        ),
      ),
    ],
    footer: `Made by Raft Lab ${version}. Times are in UTC, or as logged where a log has no time zone. This page quotes log lines, which may name hosts and addresses.`,
  });
}
