import { createReadStream } from 'node:fs';
import { basename, join } from 'node:path';
import { storedSize } from '../basics/inputFile';
import { LabError } from '../../shared/basics/errors';
import { foreignCsv } from './foreignCsv';
import type { StoredTrial } from '../../shared/results/trialRecord';
import { wholeLines } from './csvLines';
import { RUN_FILES } from './folder';
import { isSystemError } from './fileCalls';
import { TrialReader, type TrialRow } from './trialReader';

/** Read buffer size: a few hundred rows, so that parsing blocks the event loop for only a few milliseconds. */
const READ_BYTES = 1 << 16;

/**
 * Streams the trials of a trials.csv in batches of a few hundred. Skips a last line that has no line break.
 *
 * @param onRead called with the number of bytes read so far
 * @throws LabError `bad-file` with the line that cannot be parsed
 */
export async function* readTrials(
  path: string,
  onRead: (bytes: number) => void = () => undefined,
): AsyncGenerator<StoredTrial[]> {
  const reader = new TrialReader();
  for await (const lines of readLines(path, onRead)) yield reader.read(lines);
}

/** Streams the rows of a trials.csv like `readTrials`, with their settings. @throws LabError `bad-file` */
export async function* readTrialRows(path: string): AsyncGenerator<TrialRow[]> {
  const reader = new TrialReader();
  for await (const lines of readLines(path)) yield reader.readRows(lines);
}

/**
 * Returns the trial with the given number from a run's folder, or null if there is none. Only the row whose second
 * field matches is parsed, because parsing a million rows takes seconds.
 *
 * @throws LabError `bad-file` if the row cannot be read
 */
export async function findTrial(folder: string, trial: number): Promise<StoredTrial | null> {
  const row = new RegExp(`^[^,\n]*,${trial},.*\r?\n`, 'm');
  let header: string | null = null;
  for await (const lines of readLines(join(folder, RUN_FILES.trials))) {
    header ??= lines.slice(0, lines.indexOf('\n') + 1);
    const found = row.exec(lines)?.[0];
    if (found !== undefined) return new TrialReader().read(header + found)[0] ?? null;
  }
  return null;
}

export async function* readLines(
  path: string,
  onRead: (bytes: number) => void = () => undefined,
): AsyncGenerator<string> {
  await storedSize(path);
  const stream = createReadStream(path, { encoding: 'utf8', highWaterMark: READ_BYTES });
  let asOurs: ReturnType<typeof foreignCsv> | undefined;
  try {
    for await (const { lines, isTorn } of wholeLines(stream as AsyncIterable<string>)) {
      // The user may have re-saved the file from a spreadsheet, in another CSV dialect.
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
