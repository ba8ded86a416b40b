import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { monotonicMs } from '../../shared/basics/time';
import { medianOf } from '../../shared/delays/delayTail';
import { COUNTED_ACTION_MS } from '../../shared/cluster/control/hosted';
import { durabilityOf } from '../../shared/experiment/chargedWrites';
import type { Experiment } from '../../shared/experiment/experiment';
import { narrowRangesWarning } from '../../shared/predict/addedDelay';
import { hostingFor } from './hosting';

const PROBES = 5;
/** Pause before each probe write, ms. Candidates write after idle time, which is slower than back-to-back writes. */
const PAUSE_MS = 10;
/** Payload for probing disk latency, about the size of a log record with a term and a vote. */
const RECORD = new Uint8Array(32);

/**
 * Returns a warning if any election timeout range is too narrow for this machine's delays, or null.
 * @param folder a folder on the nodes' disk, used to measure write latency
 */
export async function warningBeforeTrials(
  experiments: readonly Experiment[],
  folder: string,
): Promise<string | null> {
  const own = experiments.filter(({ system }) => system === undefined);
  const syncs = (experiment: Experiment): boolean => durabilityOf(experiment) === 'fsync';
  // Ignore a failed probe: an unwritable disk fails the run later with a better message.
  const writeMs = own.some(syncs) ? await durableWriteMs(folder).catch(() => 0) : 0;
  return narrowRangesWarning(
    own.map((experiment) => ({
      experiment,
      summary: {
        addedDelayMs: syncs(experiment)
          ? Math.max(0, countedMs(experiment, writeMs) - medianOf(experiment.environment.persist))
          : 0,
        machine: { roundTripMs: null, persistMs: writeMs },
      },
    })),
  );
}

/** Returns how much of a disk write's duration `writeMs` delays a vote request, ms. */
function countedMs(experiment: Experiment, writeMs: number): number {
  if (experiment.fast !== true) return writeMs;
  return Math.max(Math.min(writeMs, COUNTED_ACTION_MS), writeMs - hostingFor([experiment]).absorbedMs);
}

/** Measures the median duration of a few small fsynced writes in `folder`, ms. */
async function durableWriteMs(folder: string): Promise<number> {
  const path = join(folder, 'probe');
  const file = await open(path, 'w');
  const tookMs: number[] = [];
  try {
    while (tookMs.length < PROBES) {
      await sleep(PAUSE_MS);
      const fromMs = monotonicMs();
      await file.write(RECORD);
      await file.datasync();
      tookMs.push(monotonicMs() - fromMs);
    }
  } finally {
    await file.close();
    await rm(path);
  }
  return tookMs.sort((a, b) => a - b)[Math.floor(PROBES / 2)] ?? 0;
}
