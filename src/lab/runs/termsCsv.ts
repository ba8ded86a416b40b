import { csvRows, csvText } from '../../shared/basics/csv';
import type { TermRecord } from '../../shared/results/trialRecord';
import { CsvBuffer } from './csvBuffer';

/** Columns of terms.csv, which has one row per election term of a trial. No statistics are computed from it. */

const TERM_COLUMNS = [
  'run_id',
  'trial',
  'term',
  'candidates',
  'votes',
  'leader',
  'outcome',
  'started_ms',
  'ended_ms',
] as const;

export const TERMS_HEADER = csvRows([TERM_COLUMNS]);

const TYPICAL_ROW_BYTES = 100;

/** Encodes terms of one run as CSV rows. Candidates are written as `2 4`, votes as `2>2 3>2 4>4` (voter>candidate). */
export function encodeTerms(terms: readonly TermRecord[]): Buffer {
  const csv = new CsvBuffer(terms.length * TYPICAL_ROW_BYTES);
  const runId = Buffer.from(csvText(terms[0]?.runId ?? ''));
  for (const term of terms) {
    csv.raw(runId);
    csv.numberField(term.trial);
    csv.numberField(term.term);
    writeCandidates(csv, term);
    writeVotes(csv, term);
    csv.numberField(term.leader);
    csv.wordField(term.outcome);
    csv.timeField(term.startedMs);
    csv.timeField(term.endedMs);
    csv.ascii('\r\n');
  }
  return csv.content;
}

function writeCandidates(csv: CsvBuffer, { candidates }: TermRecord): void {
  let separator = ',';
  if (candidates.length === 0) csv.ascii(separator);
  for (const candidate of candidates) {
    csv.ascii(separator);
    csv.number(candidate);
    separator = ' ';
  }
}

function writeVotes(csv: CsvBuffer, { votes }: TermRecord): void {
  let separator = ',';
  if (votes.length === 0) csv.ascii(separator);
  for (const { voter, candidate } of votes) {
    csv.ascii(separator);
    csv.number(voter);
    csv.ascii('>');
    csv.number(candidate);
    separator = ' ';
  }
}
