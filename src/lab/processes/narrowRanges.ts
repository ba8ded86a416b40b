import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { monotonicMs } from '../../shared/basics/time';
import { medianOf } from '../../shared/delays/delayTail';
import { COUNTED_ACTION_MS } from '../../shared/cluster/control/hosted';
import type { Experiment } from '../../shared/experiment/experiment';
import { narrowRangesWarning } from '../../shared/predict/addedDelay';
import { hostingFor } from './hosting';

const PROBES = 5;
/** A candidate writes after a silence, when a disk is slower than in a row of writes, ms. */
const PAUSE_MS = 10;
/** About the size of a record with a term and a vote. */
const RECORD = new Uint8Array(32);

/**
 * A warning, before the first trial, for ranges that are too narrow for this machine; null when there are none.
 * @param folder on the disk that the nodes write to
 */
export async function warningBeforeTrials(
  experiments: readonly Experiment[],
  folder: string,
): Promise<string | null> {
  const own = experiments.filter(({ system }) => system === undefined);
  const syncs = ({ cluster }: Experiment): boolean => cluster.durability === 'fsync';
  // A disk that cannot be written to fails the run with a better message.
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

/** The part of a write that delays a vote request. */
function countedMs(experiment: Experiment, writeMs: number): number {
  if (experiment.fast !== true) return writeMs;
  return Math.max(Math.min(writeMs, COUNTED_ACTION_MS), writeMs - hostingFor([experiment]).absorbedMs);
}

/** The median of a few. */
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
