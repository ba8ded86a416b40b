import { encodedField, VERSION_COLUMN } from '../../shared/basics/csv';
import { FAILURE_COLUMN_NAMES } from '../../shared/results/trialColumns';
import { endOfLineAt, quotedRows } from './csvLines';
import { readLines } from './readTrials';
import {
  firstNameOf,
  followingFields,
  rowSettings,
  SWEEP_COLUMN,
  withFailureFields,
  type RowSettings,
  type RunSettings,
} from './settingColumns';
import { TRIALS_COLUMN_NAMES, TRIALS_HEADER } from './trialsCsv';
import { TrialReader } from './trialReader';
import { TrialWriter } from './trialWriter';
import { writeWhole } from './wholeFile';

const EXPERIMENT_AT = TRIALS_COLUMN_NAMES.indexOf('experiment');
const END_AT = TRIALS_COLUMN_NAMES.indexOf(VERSION_COLUMN);

/** Converts the next complete rows of a trials.csv to the current columns. */
type Upgrade = (rows: string) => string | Uint8Array;

/**
 * Streams the complete rows of a trials.csv with any columns, converted to those of `TRIALS_HEADER`. Omits the header.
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

/** Atomically rewrites a trials.csv with the columns of `TRIALS_HEADER`. @throws LabError `io` */
export async function upgradeTrialsFile(path: string, run: RunSettings): Promise<void> {
  await writeWhole(path, upgradedTrials(path, run));
}

async function* upgradedTrials(path: string, run: RunSettings): AsyncGenerator<string | Uint8Array> {
  yield TRIALS_HEADER;
  yield* upgradedRows(path, run);
}

function upgradeFrom(header: string, run: RunSettings): Upgrade {
  const settings = rowSettings(run);
  const { givenName = firstNameOf(run) } = run;
  if (header === TRIALS_HEADER && givenName === firstNameOf(run)) return (rows) => rows;
  const names = header.trimEnd().split(',');
  if (names.includes(SWEEP_COLUMN) && names.every((name, at) => name === TRIALS_COLUMN_NAMES[at]))
    return completing(names.length, settings);
  const reader = new TrialReader();
  reader.read(header);
  const writer = new TrialWriter(settings);
  return (rows) => writer.encodeRows(reader.readRows(rows));
}

/**
 * Gives the first row the run's experiment, which has its name, and appends the settings that rows of `columns` fields
 * lack. That is several times faster than encoding the rows again.
 */
function completing(columns: number, { first, end }: RowSettings): Upgrade {
  const fields = withFailureFields(
    end,
    FAILURE_COLUMN_NAMES.map(() => null),
  );
  const ending = `${followingFields(fields.slice(columns - END_AT))}\r\n`;
  let experiment = String(first.at(-1) ?? '');
  return (text) => {
    const rows = text.split(/\r?\n/).flatMap((row) => {
      if (/^[\s,]*$/.test(row)) return [];
      // In a file that was sorted, the stored experiment is in a later row.
      const completed = experiment !== '' || row.includes('"{') ? withExperiment(row, experiment) : row;
      experiment = '';
      return completed + ending;
    });
    return rows.join('');
  };
}

function withExperiment(row: string, experiment: string): string {
  const [fields = []] = quotedRows(row);
  return fields.with(EXPERIMENT_AT, experiment).map(encodedField).join(',');
}
