import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { storedSize, unreadable } from '../basics/inputFile';
import { trialRecordSchema } from '../../shared/results/trialColumns';
import { SummaryBuilder, type RunDigest } from '../trial/summary';
import { RUN_FILES, withoutTrials } from './folder';
import { isSystemError } from './fileCalls';
import { parseJson } from './jsonFile';
import { readTrials } from './readTrials';
import { lacksUnknownOutcomes } from '../../shared/migrations/summary';
import { proportionSchema, runSummarySchema } from '../../shared/results/runStatistics';
import { writeWhole } from './wholeFile';

/**
 * A long run's digest is cached beside its trials.csv, so that plotting need not reread a million trials. The CSV is
 * the source of truth: a digest of another version of the CSV is ignored and rebuilt.
 *
 * `digest.bin` holds one line of JSON, then the downtimes of all trials and of the clean trials, as 64-bit
 * little-endian floats.
 */

/** Minimum number of trials for caching a digest. Shorter runs load just as fast from their CSV. */
const LONG_RUN = 10_000;
const BYTES_A_NUMBER = Float64Array.BYTES_PER_ELEMENT;

/** Size and modification time that identify the version of trials.csv from which a digest was built. */
const stampSchema = z.object({ bytes: z.int(), modifiedMs: z.number() });
type Stamp = z.infer<typeof stampSchema>;

const headSchema = z.object({
  format: z.literal(5),
  csv: stampSchema,
  summary: runSummarySchema,
  rates: z.array(proportionSchema),
  trials: z.array(trialRecordSchema.pick({ trial: true, downtimeMs: true })),
  downtimes: z.int().min(0),
  cleanDowntimes: z.int().min(0),
});

/**
 * Loads a run's digest from `digest.bin`, or builds it from trials.csv, which takes seconds per million trials.
 *
 * @param onRead called with the fraction of trials.csv read so far, 0 to 1
 * @throws LabError `bad-file` with the line of trials.csv that cannot be parsed
 */
export async function digestOfRun(
  folder: string,
  onRead: (share: number) => void = () => undefined,
): Promise<RunDigest> {
  const csv = await stampOf(folder);
  const kept = await keptDigest(folder, csv);
  if (kept !== null) return kept;
  const builder = new SummaryBuilder();
  const read = readTrials(join(folder, RUN_FILES.trials), (bytes) => {
    onRead(bytes / csv.bytes);
  });
  for await (const trials of read) for (const trial of trials) builder.add(trial);
  const digest = builder.digest(folder);
  // Ignore a failure to cache the digest: a run in a read-only folder must still load.
  await keepDigestOf(folder, csv, digest).catch(() => undefined);
  return digest;
}

/** Caches the digest of a run whose trials.csv is closed. Does nothing for a short run. */
export async function keepDigest(folder: string, digest: RunDigest): Promise<void> {
  await keepDigestOf(folder, await stampOf(folder), digest);
}

async function keepDigestOf(folder: string, csv: Stamp, digest: RunDigest): Promise<void> {
  const { summary, rates, trials, downtimesMs, cleanDowntimesMs } = digest;
  if (summary.trials < LONG_RUN) return;
  const head: z.infer<typeof headSchema> = {
    format: 5,
    csv,
    summary,
    rates: [...rates],
    trials: [...trials],
    downtimes: downtimesMs.length,
    cleanDowntimes: cleanDowntimesMs.length,
  };
  await writeWhole(join(folder, RUN_FILES.digest), [
    `${JSON.stringify(head)}\n`,
    bytesOf(downtimesMs),
    bytesOf(cleanDowntimesMs),
  ]);
}

/** Reads the cached digest. Returns null if it is missing, damaged, outdated or built from another CSV. */
async function keptDigest(folder: string, csv: Stamp): Promise<RunDigest | null> {
  const path = join(folder, RUN_FILES.digest);
  // A valid digest is much smaller than its CSV, so a larger file is not read.
  const bytes = await storedSize(path)
    .then((size) => (size < csv.bytes ? readFile(path) : null))
    .catch(() => null);
  if (bytes === null) return null;
  const headEnd = bytes.indexOf('\n');
  const head = parseJson(bytes.toString('utf8', 0, headEnd), headSchema);
  if (head === null || lacksUnknownOutcomes(head.summary)) return null;
  const { csv: of, summary, rates, trials, downtimes, cleanDowntimes } = head;
  const numbers = bytes.subarray(headEnd + 1);
  if (of.bytes !== csv.bytes || of.modifiedMs !== csv.modifiedMs) return null;
  if (numbers.length !== (downtimes + cleanDowntimes) * BYTES_A_NUMBER) return null;
  return {
    // The run's folder may have moved since the digest was cached.
    summary: { ...summary, runFolder: folder },
    rates,
    trials,
    downtimesMs: numbersIn(numbers, 0, downtimes),
    cleanDowntimesMs: numbersIn(numbers, downtimes, cleanDowntimes),
  };
}

async function stampOf(folder: string): Promise<Stamp> {
  const { size, mtimeMs } = await stat(join(folder, RUN_FILES.trials)).catch((error: unknown) => {
    throw isSystemError(error, 'ENOENT') ? withoutTrials(folder) : unreadable(RUN_FILES.trials, error);
  });
  return { bytes: size, modifiedMs: mtimeMs };
}

function bytesOf(numbers: Float64Array): Buffer {
  return Buffer.from(numbers.buffer, numbers.byteOffset, numbers.byteLength);
}

function numbersIn(bytes: Buffer, first: number, size: number): Float64Array {
  const from = bytes.byteOffset + first * BYTES_A_NUMBER;
  // Copy the bytes: after the file's JSON header, the numbers are not 8-byte aligned.
  return new Float64Array(bytes.buffer.slice(from, from + size * BYTES_A_NUMBER));
}
