import { SPLIT_VOTE_COLUMN, splitVoteOf, TRIAL_COLUMNS } from '../../shared/results/trialColumns';
import { endOfLineAt } from './csvLines';
import { readLines } from './readTrials';
import { rowSettings, SETTING_COLUMN_NAMES, type RowSettings, type RunSettings } from './settingColumns';
import { SETTINGS_FROM_COLUMN, TrialReader, TRIALS_COLUMN_NAMES, TRIALS_HEADER } from './trialsCsv';
import { TrialWriter } from './trialWriter';
import { writeWhole } from './wholeFile';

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
    upgrade ??= upgradeFrom(lines.slice(0, start), rowSettings(run));
    yield upgrade(lines.slice(start));
  }
}

/** Streams a trials.csv of any version, converted to the current columns and including the header. */
export async function* upgradedTrials(path: string, run: RunSettings): AsyncGenerator<string | Uint8Array> {
  yield TRIALS_HEADER;
  yield* upgradedRows(path, run);
}

export async function needsUpgrade(path: string): Promise<boolean> {
  for await (const lines of readLines(path)) return !lines.startsWith(TRIALS_HEADER);
  return false;
}

/** Atomically rewrites a trials.csv with the current columns. @throws LabError `io` */
export async function upgradeTrialsFile(path: string, run: RunSettings): Promise<void> {
  await writeWhole(path, upgradedTrials(path, run));
}

function upgradeFrom(header: string, settings: RowSettings): Upgrade {
  if (header === TRIALS_HEADER) return (rows) => rows;
  const reader = new TrialReader();
  reader.read(header);
  const missing = missingFields(header.trimEnd().split(','), settings);
  if (missing !== null) return appending(reader, missing);
  const writer = new TrialWriter(settings);
  return (rows) => writer.encode(reader.read(rows));
}

/** Returns the CSV fields to append to an old-format row before `split_vote`, or null if rows must be re-encoded. */
function missingFields(names: readonly string[], settings: RowSettings): RowSettings | null {
  const splitVoteAt = TRIALS_COLUMN_NAMES.indexOf(SPLIT_VOTE_COLUMN);
  if (names.length > splitVoteAt || names.some((name, at) => name !== TRIALS_COLUMN_NAMES[at])) return null;
  if (names.length >= SETTINGS_FROM_COLUMN + SETTING_COLUMN_NAMES.length) {
    const padding = ','.repeat(splitVoteAt - names.length);
    return { ...settings, leading: [], later: padding };
  }
  const missing = TRIAL_COLUMNS.slice(names.length, SETTINGS_FROM_COLUMN);
  if (names.length > SETTINGS_FROM_COLUMN || !missing.every(({ mayBeEmpty }) => mayBeEmpty)) return null;
  const before = ','.repeat(missing.length);
  const after = ','.repeat(TRIAL_COLUMNS.length - SETTINGS_FROM_COLUMN);
  const padded = (fields: string): string => before + fields + after;
  return { ...settings, leading: settings.leading.map(padded), later: padded(settings.later) };
}

/** Appends fields to each row, and leaves the existing fields as they are, byte for byte. */
function appending(reader: TrialReader, { leading, later, end }: RowSettings): Upgrade {
  const pending = [...leading];
  return (rows) => {
    let text = '';
    for (const row of rows.split(/\r?\n/).slice(0, -1)) {
      const [trial] = reader.read(`${row}\n`);
      if (trial === undefined) continue;
      text += `${row}${pending.shift() ?? later},${splitVoteOf(trial) ?? ''}${end}\r\n`;
    }
    return text;
  };
}
