import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { LabEvent } from '../../shared/cluster/labEvent';
import type { Reporting } from '../../shared/cluster/control/toNode';
import type { Experiment } from '../../shared/experiment/experiment';
import type { ClusterSettings } from '../../shared/cluster/settings';
import { Cluster } from '../cluster/cluster';
import { memoryFolderWarning } from '../cluster/dataFolder';
import type { Spawner } from '../spawn/spawner';
import { allEnded } from '../basics/wait';
import { AlarmClock, type SetAlarm } from './alarmClock';
import { ConcurrencyGovernor, startingClusters } from './concurrency';

/** Nodes report quickly, as a trial ends with a report. No window shows their timers. */
const TRIAL_REPORTING: Reporting = { intervalMs: 4, deadlines: false };

export interface ParallelClustersOptions {
  readonly spawner: Spawner;
  /** Has a folder for each cluster's logs. */
  readonly dataFolder: string;
  /** How many clusters run side by side; `auto`: as many as the machine can run without late timers. */
  readonly concurrency: Experiment['concurrency'];
  readonly nodes: number;
  /** The greatest load of a cluster; Infinity for a closed one. */
  readonly clientLoadPerSecond: number;
  /** There is no work for more clusters than this. */
  readonly maxClusters: number;
  /** Its abort ends the work. */
  readonly signal: AbortSignal;
  /** Reports what went wrong: trials that start over, nodes that died, a cluster that was given up. */
  readonly onEvent?: (event: LabEvent) => void;
  /** Decides when disturbances happen; absent: one alarm clock for all clusters. */
  readonly setAlarm?: SetAlarm;
}

/** Does a share of the work, on one cluster at a time. */
export interface ClusterWorker {
  /** Counted from 0. */
  readonly number: number;
  readonly signal: AbortSignal;
  readonly setAlarm: SetAlarm;
  /** Starts a cluster. @param generation counts a worker's clusters, for the names of their folders */
  start(settings: ClusterSettings, seed: number, generation?: number): Promise<Cluster>;
  /** Call after each trial. Too many trials that are not clean mean that there are too many clusters. */
  observe(cluster: Cluster, clean: boolean): void;
  /** Must this worker end now, because there are too many clusters? */
  shouldEnd(): boolean;
}

/**
 * Runs several clusters side by side. Resolves when all workers are done, or were stopped. When one fails, the others
 * stop.
 *
 * @param work does one worker's share, and stops the clusters that it has started
 * @throws whatever `work` throws, unless it was stopped
 */
export async function onParallelClusters(
  options: ParallelClustersOptions,
  work: (worker: ClusterWorker) => Promise<void>,
): Promise<void> {
  const { concurrency, maxClusters, signal } = options;
  const auto = concurrency === 'auto';
  const wanted = auto ? startingClusters(availableParallelism(), options) : concurrency;
  const governor = new ConcurrencyGovernor(Math.min(wanted, maxClusters));
  const setAlarm = options.setAlarm ?? new AlarmClock().set;
  const stop = new AbortController();
  const stopped = (): boolean => stop.signal.aborted;
  let tooMany = 0;
  let hasWarned = false;
  const warnOfMemory = async ({ events, settings }: Cluster): Promise<void> => {
    const text = await memoryFolderWarning(options.dataFolder, settings.durability);
    if (text === null || hasWarned) return;
    hasWarned = true;
    events.report({ kind: 'warning', node: null, text, marker: null });
  };

  const workerOf = (number: number): ClusterWorker => ({
    number,
    signal: stop.signal,
    setAlarm,
    start: async (settings, seed, generation) => {
      const name = ['cluster', number + 1, ...(generation === undefined ? [] : [generation])].join('-');
      const cluster = await Cluster.start({
        settings,
        spawner: options.spawner,
        dataFolder: join(options.dataFolder, name),
        seed,
        reporting: TRIAL_REPORTING,
      });
      cluster.events.onEvent((event) => {
        // Each trial that a suspension interrupts reports it.
        if (event.suspendedMs !== undefined) return;
        if (event.kind === 'measure' || event.kind === 'warning') options.onEvent?.(event);
      });
      await warnOfMemory(cluster);
      return cluster;
    },
    observe: (cluster, clean) => {
      if (!auto || !governor.observe(clean)) return;
      tooMany += 1;
      cluster.events.report({
        kind: 'measure',
        node: null,
        text: `Too many timers were late: reducing the number of parallel clusters to ${governor.clusters}`,
        marker: null,
      });
    },
    shouldEnd: () => {
      if (tooMany === 0) return false;
      tooMany -= 1;
      return true;
    },
  });
  const run = async (number: number): Promise<void> => {
    try {
      if (!stopped()) await work(workerOf(number));
    } catch (error) {
      if (stopped()) return;
      stop.abort();
      throw error;
    }
  };

  const onAbort = (): void => {
    stop.abort();
  };
  signal.addEventListener('abort', onAbort);
  if (signal.aborted) onAbort();
  try {
    const workers = Array.from({ length: governor.clusters }, (_, number) => run(number));
    await allEnded(workers);
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}
