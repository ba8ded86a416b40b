import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { wilson } from '../../shared/basics/proportion';
import { KIND_TRAITS, type ExperimentKind } from '../../shared/experiment/experimentKinds';
import { type ClientStatistics, type RunSummary, runSummarySchema } from '../../shared/results/runStatistics';
import { RUN_FILES } from './folder';
import { formatJson, readJson } from './jsonFile';
import { writeWhole } from './wholeFile';

/** summary.json: the statistics of a run that has ended, and how long its trials.csv was then. */
const summaryFileSchema = z.object({
  ...runSummarySchema.shape,
  /** Absent in runs from before it was written down. */
  trialsBytes: z.int().optional(),
});

export interface StoredSummary {
  readonly summary: RunSummary;
  /** Of trials.csv when it was whole; null where that is not known. */
  readonly trialsBytes: number | null;
}

/**
 * Writes the summary of a run whose trials.csv is closed.
 *
 * @param runFolder where the run is once it is finished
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

/** `missing` for a run that has not ended, or whose lab was killed; `damaged` where the file cannot be read. */
export async function readSummary(
  folder: string,
  kind: ExperimentKind,
): Promise<StoredSummary | 'missing' | 'damaged'> {
  const stored = await readJson(join(folder, RUN_FILES.summary), summaryFileSchema);
  if (typeof stored === 'string') return stored;
  const { trialsBytes = null, ...summary } = stored;
  // The folder may have moved since.
  return { summary: { ...asCountedToday(summary, kind), runFolder: folder }, trialsBytes };
}

/** Of trials that need no election. */
const NO_SPLIT_RATES = { splitVoteRate: wilson(0, 0), firstTermSplitRate: wilson(0, 0) };

/** Earlier versions counted split votes of trials that need no election, and measured commit latencies differently. */
function asCountedToday(summary: RunSummary, kind: ExperimentKind): RunSummary {
  const pooled = withPooledLatency(summary);
  if (KIND_TRAITS[kind].elects) return pooled;
  return { ...pooled, ...NO_SPLIT_RATES, cleanOnly: { ...pooled.cleanOnly, ...NO_SPLIT_RATES } };
}

/** Earlier versions wrote the median of the trials' own quantiles, which is another number; `startedOver` came with this one. */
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
