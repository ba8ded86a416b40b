import { TRIAL_COLUMNS } from '../../shared/results/trialColumns';
import { endOfLineAt } from './csvLines';
import { readLines } from './readTrials';
import { rowEndings, type RowEndings, type RunSettings } from './settingColumns';
import { TrialReader, TRIALS_HEADER } from './trialsCsv';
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
    upgrade ??= upgradeFrom(lines.slice(0, start), rowEndings(run));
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

function upgradeFrom(header: string, endings: RowEndings): Upgrade {
  if (header === TRIALS_HEADER) return (rows) => rows;
  const names = header.trimEnd().split(',');
  const missing = TRIAL_COLUMNS.slice(names.length);
  const isPrefix = names.every((name, at) => name === TRIAL_COLUMNS[at]?.name);
  if (isPrefix && missing.every(({ mayBeEmpty }) => mayBeEmpty)) return appending(missing.length, endings);
  const reader = new TrialReader();
  const writer = new TrialWriter(endings);
  reader.read(header);
  return (rows) => writer.encode(reader.read(rows));
}

/** Leaves the existing fields as they are, byte for byte. */
function appending(emptyFields: number, { first, later }: RowEndings): Upgrade {
  const padding = ','.repeat(emptyFields);
  let ending = first;
  return (rows) => {
    let text = '';
    for (const row of rows.split(/\r?\n/)) {
      if (row === '') continue;
      text += row + padding + ending;
      ending = later;
    }
    return text;
  };
}
