import { setMaxListeners } from 'node:events';
import { join } from 'node:path';
import { removePath } from '../../node/storage/busyFiles';
import type { Experiment } from '../../shared/experiment/experiment';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { Cluster } from '../cluster/cluster';
import { makeSubfolder } from '../basics/subfolder';
import type { SetAlarm } from './alarmClock';
import { warningBeforeTrials } from './narrowRanges';
import { placementOf, type PlacementOptions } from './placement';
import type { Rest } from './stabiliser';

export interface ParallelClustersOptions extends PlacementOptions {
  /** Timer used to schedule disturbances. Defaults to one shared `AlarmClock`, or `setPlainAlarm` in a fast run. */
  readonly setAlarm?: SetAlarm;
}

export interface ClusterWorker {
  /** The worker's 0-based index. */
  readonly number: number;
  /** The signal that aborts on a stop or when another worker fails. No trial may start after it. */
  readonly signal: AbortSignal;
  readonly setAlarm: SetAlarm;
  readonly rest: Rest;
  /** Starts a cluster. @param generation sequence number among this worker's clusters, used as the folder name */
  start(experiment: Experiment, seed: number, generation?: number): Promise<Cluster>;
  readonly observe: (trial: TrialRecord, experiment: Experiment) => void;
  /** Returns true if this worker must exit, because there are too many clusters or it is due for replacement. */
  shouldEnd(): boolean;
}

/**
 * Runs several clusters in parallel. Resolves when all workers have finished or been stopped. If one worker fails, the
 * others are stopped.
 *
 * @param work runs one worker's share and must stop the clusters that it starts. May be called when no work is left.
 * @throws the first error of `work`, unless the signal was already aborted
 */
export async function onParallelClusters(
  options: ParallelClustersOptions,
  work: (worker: ClusterWorker) => Promise<void>,
): Promise<void> {
  await makeSubfolder(options.dataFolder, 1);
  const narrow = await warningBeforeTrials(options.experiments, options.dataFolder);
  if (narrow !== null) options.onEvent?.({ kind: 'warning', text: narrow });
  const placement = placementOf(options);
  const { governor } = placement;
  const stop = new AbortController();
  const signal = AbortSignal.any([options.signal, stop.signal]);
  setMaxListeners(0, signal);
  const running = new Set<Promise<void>>();
  /** Numbers of the workers that have not been asked to exit. */
  const staying = new Set<number>();
  const failures: unknown[] = [];
  let started = 0;

  const wanted = (): number => Math.min(governor.clusters, options.maxClusters);
  const workerOf = (number: number): ClusterWorker => {
    let trials = 0;
    return {
      number,
      signal,
      setAlarm: options.setAlarm ?? placement.setAlarm,
      rest: placement.rest,
      start: (experiment, seed, generation = 1) =>
        placement.start(experiment, seed, join(folderOf(number), String(generation))),
      observe: (trial, experiment) => {
        trials += 1;
        const text = governor.observe(trial, experiment);
        if (text !== null) options.onEvent?.({ kind: 'measure', text });
        // Add one worker at a time: clusters that start simultaneously would delay the other clusters' timers.
        if (staying.size < wanted()) addWorker();
      },
      shouldEnd: () => {
        if (staying.size <= wanted() && trials < placement.trialsPerWorker) return false;
        staying.delete(number);
        if (staying.size < wanted()) addWorker();
        return true;
      },
    };
  };
  const folderOf = (number: number): string => join(options.dataFolder, `cluster-${number + 1}`);
  const run = async (number: number): Promise<void> => {
    try {
      if (!signal.aborted) await work(workerOf(number));
    } catch (error) {
      if (!signal.aborted) failures.push(error);
      stop.abort();
    }
    staying.delete(number);
    await removePath(folderOf(number)).catch(() => undefined);
  };
  const addWorker = (): void => {
    staying.add(started);
    const ended: Promise<void> = run(started++).finally(() => running.delete(ended));
    running.add(ended);
  };

  for (let left = wanted(); left > 0; left -= 1) addWorker();
  while (running.size > 0) await Promise.all(running);
  await placement.close();
  if (failures.length > 0) throw failures[0];
}
