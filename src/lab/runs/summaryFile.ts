import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { type RunSummary, runSummarySchema } from '../../shared/results/runStatistics';
import { RUN_FILES } from './folder';
import { formatJson, readJson } from './jsonFile';
import { writeWhole } from './wholeFile';

/** Schema of summary.json: a finished run's statistics and the final size of its trials.csv. */
const summaryFileSchema = z.object({
  ...runSummarySchema.shape,
  trialsBytes: z.int().nullable().default(null),
});

export interface StoredSummary {
  readonly summary: RunSummary;
  /** Size of trials.csv in bytes when the run ended, or null if unknown. */
  readonly trialsBytes: number | null;
}

/**
 * Writes the summary of a run whose trials.csv is closed.
 *
 * @param runFolder the run's final location, if it will be moved from `folder`
 * @throws LabError `io`
 */
export async function writeSummary(
  folder: string,
  summary: RunSummary,
  runFolder: string | null = folder,
): Promise<void> {
  const { size } = await stat(join(folder, RUN_FILES.trials));
  await writeWhole(join(folder, RUN_FILES.summary), formatJson({ ...summary, runFolder, trialsBytes: size }));
}

/** Reads summary.json. Returns `missing` if the run is unfinished or was killed, and `damaged` if unreadable. */
export async function readSummary(folder: string): Promise<StoredSummary | 'missing' | 'damaged'> {
  const stored = await readJson(join(folder, RUN_FILES.summary), summaryFileSchema);
  if (typeof stored === 'string') return stored;
  const { trialsBytes, ...summary } = stored;
  // The run's folder may have moved since the summary was written.
  return { summary: { ...summary, runFolder: folder }, trialsBytes };
}

/** Completes a summary that was computed from the trials with the facts that only summary.json records. */
export function withStoredFacts(counted: RunSummary, stored: RunSummary | null): RunSummary {
  const { machine, safety, unfinished } = stored ?? {};
  return {
    ...counted,
    ...(machine && { machine }),
    ...(safety && { safety }),
    ...(unfinished !== undefined && { unfinished }),
  };
}
