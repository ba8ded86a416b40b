import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { wilson } from '../../shared/basics/proportion';
import { KIND_TRAITS, type ExperimentKind } from '../../shared/experiment/experimentKinds';
import { type ClientStatistics, type RunSummary, runSummarySchema } from '../../shared/results/runStatistics';
import { RUN_FILES } from './folder';
import { formatJson, readJson } from './jsonFile';
import { writeWhole } from './wholeFile';

/** Schema of summary.json: a finished run's statistics and the final size of its trials.csv. */
const summaryFileSchema = z.object({
  ...runSummarySchema.shape,
  /** Final size of trials.csv in bytes. Undefined in runs recorded by older versions. */
  trialsBytes: z.int().optional(),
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
export async function readSummary(
  folder: string,
  kind: ExperimentKind,
): Promise<StoredSummary | 'missing' | 'damaged'> {
  const stored = await readJson(join(folder, RUN_FILES.summary), summaryFileSchema);
  if (typeof stored === 'string') return stored;
  const { trialsBytes = null, ...summary } = stored;
  // The run's folder may have moved since the summary was written.
  return { summary: { ...asCountedToday(summary, kind), runFolder: folder }, trialsBytes };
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

/** Empty split-vote rates, for experiment kinds whose trials need no election. */
const NO_SPLIT_RATES = { splitVoteRate: wilson(0, 0), firstTermSplitRate: wilson(0, 0) };

/** Clears values that older versions computed differently: commit latencies, and split rates without elections. */
function asCountedToday(summary: RunSummary, kind: ExperimentKind): RunSummary {
  const pooled = withPooledLatency(summary);
  if (KIND_TRAITS[kind].elects) return pooled;
  return { ...pooled, ...NO_SPLIT_RATES, cleanOnly: { ...pooled.cleanOnly, ...NO_SPLIT_RATES } };
}

/** Clears the commit latencies of old summaries (those without `startedOver`): they were medians of trial quantiles. */
function withPooledLatency(summary: RunSummary): RunSummary {
  if (summary.startedOver !== undefined || summary.clients === undefined) return summary;
  const forget = (clients: ClientStatistics): ClientStatistics => ({
    ...clients,
    commitP50Ms: null,
    commitP99Ms: null,
  });
  const { clients, cleanOnly } = summary;
  return {
    ...summary,
    clients: forget(clients),
    cleanOnly: { ...cleanOnly, ...(cleanOnly.clients && { clients: forget(cleanOnly.clients) }) },
  };
}
