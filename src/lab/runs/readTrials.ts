import { createReadStream } from 'node:fs';
import { basename, join } from 'node:path';
import { storedSize } from '../basics/inputFile';
import { LabError } from '../../shared/basics/errors';
import { foreignCsv } from './foreignCsv';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { wholeLines } from './csvLines';
import { isSystemError, RUN_FILES } from './folder';
import { parseTrials, TrialReader } from './trialsCsv';

/** Some hundred rows: between two reads others have their turn after a few milliseconds. */
const READ_BYTES = 1 << 16;

/**
 * The trials in a trials.csv, some hundred at a time: a million are never held at once. A last line without its line
 * break is left out.
 *
 * @param onRead called with the number of bytes read so far
 * @throws LabError `bad-file` with the line that cannot be read
 */
export async function* readTrials(
  path: string,
  onRead: (bytes: number) => void = () => undefined,
): AsyncGenerator<TrialRecord[]> {
  const reader = new TrialReader();
  for await (const lines of readLines(path, onRead)) yield reader.read(lines);
}

/**
 * One trial of the run in this folder; null where there is none of that number. Rows are found by their second field,
 * and only one is parsed: a million would take seconds.
 *
 * @throws LabError `bad-file` when it cannot be read
 */
export async function findTrial(folder: string, trial: number): Promise<TrialRecord | null> {
  const row = new RegExp(`^[^,\n]*,${trial},.*\r?\n`, 'm');
  let header: string | null = null;
  for await (const lines of readLines(join(folder, RUN_FILES.trials))) {
    header ??= lines.slice(0, lines.indexOf('\n') + 1);
    const found = row.exec(lines)?.[0];
    if (found !== undefined) return parseTrials(header + found)[0] ?? null;
  }
  return null;
}

/** The whole lines of a trials.csv, some hundred at a time. */
export async function* readLines(
  path: string,
  onRead: (bytes: number) => void = () => undefined,
): AsyncGenerator<string> {
  await storedSize(path);
  const stream = createReadStream(path, { encoding: 'utf8', highWaterMark: READ_BYTES });
  let asOurs: ReturnType<typeof foreignCsv> | undefined;
  try {
    for await (const { lines, isTorn } of wholeLines(stream as AsyncIterable<string>)) {
      // Someone may have opened it in a spreadsheet, and saved it there.
      if (asOurs === undefined) asOurs = foreignCsv(lines);
      if (!isTorn) yield asOurs?.(lines) ?? lines;
      onRead(stream.bytesRead);
    }
  } catch (error) {
    if (!isSystemError(error, 'EACCES')) throw error;
    throw new LabError('bad-file', `${basename(path)} cannot be read: permission denied.`, {
      cause: error,
    });
  }
}
