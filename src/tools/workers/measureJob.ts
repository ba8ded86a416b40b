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
  /** Program of the system that is measured; absent: the first on the PATH. */
  readonly binary?: string;
  /** For the nodes' logs. */
  readonly dataFolder: string;
  /** Absent: an alarm clock. */
  readonly setAlarm?: SetAlarm;
  /** Reports trials that start over, nodes that died, and logs on a tmpfs. */
  readonly onEvent: (event: { readonly text: string }) => void;
  /** What an earlier machine had done of this job, as it left it. */
  readonly progress: unknown;
  /** Leaves what is done, for a later machine. */
  readonly onProgress: (done: readonly number[]) => Promise<void>;
}

/** The places of parts that are done. A job that nobody began has 0. */
const progressSchema = z.array(z.int()).catch([]);

/**
 * Measures what a job asks for, on clusters of real processes. Each trial is answered at once, so that a machine that
 * is killed loses only those under way.
 *
 * @throws LabError when clusters cannot be started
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
        record: async (cell, finished) => {
          const from = finished.trial.trial;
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
