import { TRIAL_COLUMNS } from '../../shared/results/trialColumns';
import { endOfLineAt } from './csvLines';
import { readLines } from './readTrials';
import { rowSettings, SETTING_COLUMN_NAMES, type RowSettings, type RunSettings } from './settingColumns';
import { SETTINGS_FROM_COLUMN, TrialReader, TRIALS_COLUMN_NAMES, TRIALS_HEADER } from './trialsCsv';
import { TrialWriter } from './trialWriter';
import { writeWhole } from './wholeFile';

/** Takes the next whole rows of a file. */
type Upgrade = (rows: string) => string | Uint8Array;

/**
 * The whole rows of a stored trials.csv of any version, with the columns of `TRIALS_HEADER` and without a header.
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

/** As `upgradedRows`, with the header. */
export async function* upgradedTrials(path: string, run: RunSettings): AsyncGenerator<string | Uint8Array> {
  yield TRIALS_HEADER;
  yield* upgradedRows(path, run);
}

export async function needsUpgrade(path: string): Promise<boolean> {
  for await (const lines of readLines(path)) return !lines.startsWith(TRIALS_HEADER);
  return false;
}

/** Replaces the file atomically. @throws LabError `io` */
export async function upgradeTrialsFile(path: string, run: RunSettings): Promise<void> {
  await writeWhole(path, upgradedTrials(path, run));
}

function upgradeFrom(header: string, settings: RowSettings): Upgrade {
  if (header === TRIALS_HEADER) return (rows) => rows;
  const names = header.trimEnd().split(',');
  if (names.every((name, at) => name === TRIALS_COLUMN_NAMES[at])) {
    const afterSettings = ','.repeat(TRIAL_COLUMNS.length - SETTINGS_FROM_COLUMN);
    if (names.length === SETTINGS_FROM_COLUMN + SETTING_COLUMN_NAMES.length)
      return appending(afterSettings, afterSettings);
    const missing = TRIAL_COLUMNS.slice(names.length, SETTINGS_FROM_COLUMN);
    if (names.length <= SETTINGS_FROM_COLUMN && missing.every(({ mayBeEmpty }) => mayBeEmpty)) {
      const padding = ','.repeat(missing.length);
      return appending(padding + settings.first + afterSettings, padding + settings.later + afterSettings);
    }
  }
  const reader = new TrialReader();
  const writer = new TrialWriter(settings);
  reader.read(header);
  return (rows) => writer.encode(reader.read(rows));
}

/** Appends fields to the first row and to later rows, and leaves the existing fields as they are, byte for byte. */
function appending(toFirst: string, toLater: string): Upgrade {
  let fields = toFirst;
  return (rows) => {
    let text = '';
    for (const row of rows.split(/\r?\n/)) {
      if (row === '') continue;
      text += `${row}${fields}\r\n`;
      fields = toLater;
    }
    return text;
  };
}
