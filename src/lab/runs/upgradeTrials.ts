import { encodedField, withSafeDecimals } from '../../shared/basics/csv';
import { SPLIT_VOTE_COLUMN, splitVoteOf, TRIAL_COLUMNS } from '../../shared/results/trialColumns';
import { endOfLineAt, quotedRows } from './csvLines';
import { readLines } from './readTrials';
import {
  firstNameOf,
  followingFields,
  rowSettings,
  type RowSettings,
  type RunSettings,
} from './settingColumns';
import { SETTINGS_FROM_COLUMN, TrialReader, TRIALS_COLUMN_NAMES, TRIALS_HEADER } from './trialsCsv';
import { TrialWriter } from './trialWriter';
import { writeWhole } from './wholeFile';

const EXPERIMENT_AT = TRIALS_COLUMN_NAMES.indexOf('experiment');
const SPLIT_VOTE_AT = TRIALS_COLUMN_NAMES.indexOf(SPLIT_VOTE_COLUMN);

/** Converts the next complete rows of a trials.csv to the current columns. */
type Upgrade = (rows: string) => string | Uint8Array;

/**
 * Streams the complete rows of a trials.csv of any version, converted to the current columns. Omits the header.
 *
 * @throws LabError `bad-file`
 */
export async function* upgradedRows(path: string, run: RunSettings): AsyncGenerator<string | Uint8Array> {
  let upgrade: Upgrade | null = null;
  for await (const lines of readLines(path)) {
    const start: number = upgrade === null ? endOfLineAt(lines, 0) : 0;
    upgrade ??= upgradeFrom(lines.slice(0, start), run);
    yield upgrade(lines.slice(start));
  }
}

/** Streams a trials.csv of any version, converted to the current columns and including the header. */
export async function* upgradedTrials(path: string, run: RunSettings): AsyncGenerator<string | Uint8Array> {
  yield TRIALS_HEADER;
  yield* upgradedRows(path, run);
}

/** Atomically rewrites a trials.csv with the current columns. @throws LabError `io` */
export async function upgradeTrialsFile(path: string, run: RunSettings): Promise<void> {
  await writeWhole(path, upgradedTrials(path, run));
}

function upgradeFrom(header: string, run: RunSettings): Upgrade {
  const settings = rowSettings(run);
  const { givenName = firstNameOf(run) } = run;
  if (header === TRIALS_HEADER) return givenName === firstNameOf(run) ? (rows) => rows : renaming(settings);
  const reader = new TrialReader();
  reader.read(header);
  const names = header.trimEnd().split(',');
  if (lacksOnlyLastColumns(names)) return appending(reader, names.length, settings);
  const writer = new TrialWriter(settings);
  return (rows) => writer.encodeRows(reader.readRows(rows));
}

/** Replaces the experiment, which has the name, in the first row of a renamed run. Other rows stay as they are. */
function renaming({ first }: RowSettings): Upgrade {
  let experiment = String(first.at(-1) ?? '');
  return (rows) => {
    if (experiment === '' || rows === '') return rows;
    const end = endOfLineAt(rows, 0);
    const row = rows.slice(0, end).trimEnd();
    const renamed = row.includes('"{') ? `${withExperiment(row, experiment)}\r\n${rows.slice(end)}` : rows;
    experiment = '';
    return renamed;
  };
}

/** Whether rows with these columns can be completed by appending fields, without encoding them again. */
function lacksOnlyLastColumns(names: readonly string[]): boolean {
  return (
    names.every((name, at) => name === TRIALS_COLUMN_NAMES[at]) &&
    TRIAL_COLUMNS.slice(names.length, SETTINGS_FROM_COLUMN).every(({ mayBeEmpty }) => mayBeEmpty)
  );
}

/** Appends the missing fields to rows of `columns` fields. The existing ones keep their values, except `experiment`. */
function appending(reader: TrialReader, columns: number, { first, later, end }: RowSettings): Upgrade {
  const upToSplitVote = Array.from(
    { length: SPLIT_VOTE_AT },
    (_, at) => later[at - SETTINGS_FROM_COLUMN] ?? null,
  );
  const before = followingFields(upToSplitVote.slice(columns));
  const after = followingFields(end.slice(Math.max(0, columns - SPLIT_VOTE_AT - 1)));
  const splitVoteField = (row: string): string =>
    columns > SPLIT_VOTE_AT ? '' : followingFields(reader.read(`${row}\n`).map(splitVoteOf));
  let experiment = String(first.at(-1) ?? '');
  return (rows) => {
    let text = '';
    for (const row of rows.split(/\r?\n/)) {
      if (/^[\s,]*$/.test(row)) continue;
      text += `${withExperiment(row + before + splitVoteField(row), experiment)}${after}\r\n`;
      experiment = '';
    }
    return text;
  };
}

/** Returns a row with safe decimals and the given `experiment` field, which replaces any part that 0.6.0 wrote. */
function withExperiment(row: string, experiment: string): string {
  // An experiment or a part of one is quoted, unless it is a last part that is too short for a comma.
  if (experiment === '' && !row.includes('"') && !row.includes('part ')) return withSafeDecimals(row);
  const [fields = []] = quotedRows(row);
  return fields.map((field, at) => encodedField(at === EXPERIMENT_AT ? experiment : field)).join(',');
}
