import { join } from 'node:path';
import { z } from 'zod';
import { removeDataFolder } from '../../lab/cluster/dataFolder';
import { derivedSeed } from '../../lab/basics/seeds';
import type { SetAlarm } from '../../lab/processes/alarmClock';
import type { Spawner } from '../../lab/spawn/spawner';
import { membersFor } from '../../lab/systems/systemSpawner';
import { cellRunId } from '../../lab/sweep/sweepFiles';
import { measureVisits, type Visit } from '../../lab/sweep/visits';
import { packTrials } from '../../lab/trial/packedTrials';
import { writeProblem, writeTrials } from './messages';
import type { SharedWork } from './sharedWork';

export interface MeasureJobOptions {
  readonly spawner: Spawner;
  /** Executable of the measured system. Defaults to the first match on the PATH. */
  readonly binary?: string;
  /** Folder for the nodes' Raft logs. */
  readonly dataFolder: string;
  /** Timer that schedules each trial's disturbance. Defaults to the timer of the cluster's placement. */
  readonly setAlarm?: SetAlarm;
  /** Callback for notices and warnings, such as restarted trials, nodes that died, and logs on a tmpfs. */
  readonly onEvent: (event: { readonly text: string }) => void;
  /** The job's progress as saved by an earlier attempt, not yet validated. */
  readonly progress: unknown;
  /** Saves the indices of the job's finished parts, so that another machine can resume the job. */
  readonly onProgress: (done: readonly number[]) => Promise<void>;
}

/** A job's saved progress: the indices of its finished parts. BullMQ's initial value, 0, parses to []. */
const progressSchema = z.array(z.int()).catch([]);

/**
 * Runs a job's trials on clusters of real processes. Each trial is reported as soon as it finishes, so a killed machine
 * loses only the trials in flight.
 *
 * @throws LabError if clusters cannot be started
 */
export async function measureJob(work: SharedWork, options: MeasureJobOptions): Promise<void> {
  const { job, machine, sweep, parts, signal, answer } = work;
  const done = new Set(progressSchema.parse(options.progress));
  const visits = new Map<Visit, number>(
    parts.map((part, place) => [
      { ...part, experiment: sweep.experimentOf(part.cell), runId: cellRunId(part.cell) },
      place,
    ]),
  );
  const waiting = [...visits].filter(([, place]) => !done.has(place)).map(([visit]) => visit);
  const [first] = waiting;
  if (first === undefined) return;
  const failed = new Set<number>();
  const ends = new Map<Visit, () => void>();
  const { base } = sweep.sweep;
  const dataFolder = join(options.dataFolder, job.replaceAll(/[^\w-]/g, '-'));
  try {
    await measureVisits(
      {
        seed: derivedSeed(base.seed, first.cell, first.from),
        originMs: sweep.originMs,
        next: () => {
          const visit = waiting.shift() ?? null;
          if (visit !== null) ends.set(visit, work.begin(visit.cell));
          return visit;
        },
        isOver: (cell) => failed.has(cell),
        // A stop abandons the running trials at once, because another machine repeats them.
        runTrial: async ({ cell, trial: from }, run, stop) => {
          const { isCutOff, records: finished } = await run(from, stop);
          if (isCutOff) throw stop.reason;
          await answer(
            writeTrials({ job, machine, cell, from, tookMs: null, problem: null }, packTrials([finished])),
          );
        },
        fail: async (cell, problem) => {
          failed.add(cell);
          await answer(writeProblem({ job, machine, cell, problem }));
        },
        onEnd: async (visit) => {
          ends.get(visit)?.();
          ends.delete(visit);
          done.add(visits.get(visit) ?? -1);
          await options.onProgress([...done]);
        },
      },
      {
        ...(await membersFor(sweep.sweep, options.spawner, options.binary)),
        signal,
        dataFolder,
        experiments: [...visits.keys()].map(({ experiment }) => experiment),
        maxClusters: waiting.length,
        onEvent: options.onEvent,
        ...(options.setAlarm && { setAlarm: options.setAlarm }),
      },
    );
  } finally {
    for (const end of ends.values()) end();
    await removeDataFolder(dataFolder);
  }
}
