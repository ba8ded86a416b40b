import { VERSION_COLUMN } from '../basics/csv';
import { MAX_TABLE_COLUMNS } from '../basics/limits';

/** This file recognises the CSV files that any version of Raft Lab writes. */

export interface OwnCsv {
  /** Columns that together tell this file from the kinds listed after it. */
  readonly columns: readonly string[];
  /** A description that completes "This is …". */
  readonly what: string;
  /** How to get the trials behind the file, unless that is the export of a single run. */
  readonly trialsFrom?: string;
}

export const EXPORT_OF_RUN = 'export "Trials" in the window, or run raft-lab report RUN --csv full';

export const TRIALS_CSV: OwnCsv = { columns: ['trial', 'alive', 'split_terms'], what: 'a trials CSV' };

export const COMPACT_CSV: OwnCsv = {
  columns: ['run_id', 'trial', 'split_vote', 'crash_mode'],
  what: 'a compact CSV',
};

const KINDS: readonly OwnCsv[] = [
  TRIALS_CSV,
  COMPACT_CSV,
  {
    columns: ['run_id', 'term', 'candidates', 'votes'],
    what: 'a terms CSV, which has one row per election term',
  },
  {
    columns: ['label', 'timeout_width_ms', 'split_vote_rate'],
    what: 'a table of ranges or a comparison, which has one row per timeout range',
    trialsFrom: 'export "All trials" in the window, or run raft-lab report RUN… --csv full',
  },
  {
    columns: ['cell', 'state', 'trials', 'clean'],
    what: 'a sweep’s cells CSV, which has one row per cell',
    trialsFrom: 'export the sweep’s trials in the window, or take a trials.csv from its cells folder',
  },
  { columns: ['recovered_at', 'cause', 'new_leader'], what: 'a table of manual elections' },
  {
    columns: ['previous_leader', 'leaderless_ms', 'leaderless_is_lower_bound'],
    what: 'a table of the elections in a diagnosis',
  },
  {
    columns: ['event', 'member', 'gap_ms', 'pause_ms'],
    what: 'a table of the events in a watched cluster',
  },
  {
    columns: ['statistic', 'published_ms', 'relative_difference'],
    what: 'a comparison with published results',
  },
  { columns: [VERSION_COLUMN], what: 'the data of a chart, or another table without whole trials' },
];

/** Identifies one of Raft Lab's CSV files by its header line, with any delimiter. Null for any other line. */
export function ownCsvOf(headerLine: string): OwnCsv | null {
  const names = new Set(headerLine.toLowerCase().split(/[\s,;|"]+/, MAX_TABLE_COLUMNS));
  return KINDS.find(({ columns }) => columns.every((column) => names.has(column))) ?? null;
}

/** Says what a file is, and which export to import instead. */
export function whyNotImported({ what, trialsFrom = EXPORT_OF_RUN }: OwnCsv): string {
  return `This is ${what}. Only a CSV of trials can be imported: ${trialsFrom}.`;
}
