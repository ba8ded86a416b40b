import { unfinishedInWords } from '../../shared/results/runStatistics';
import { derivedSeed } from '../basics/seeds';
import { removeDataFolder } from '../cluster/dataFolder';
import type { SetAlarm } from '../processes/alarmClock';
import type { PlacementOptions, RunEvent } from '../processes/placement';
import { makeNodeData } from '../runs/nodeData';
import type { Spawner } from '../spawn/spawner';
import { CellTraces } from './cellTraces';
import { CountedTrials } from './countedTrials';
import type { SweepLog } from './sweepLog';
import { Turns } from './turns';
import { measureVisits, processesOf, VISIT_TRIALS, type VisitPlan } from './visits';

export interface MeasureSweepOptions extends Pick<PlacementOptions, 'onCluster'> {
  readonly spawner: Spawner;
  /** Aborting this signal stops the sweep after a grace period for the running trials. */
  readonly signal: AbortSignal;
  readonly onEvent?: (event: RunEvent) => void;
  /** Whether to store traces, up to a size limit, so that trials can be opened as timelines. Defaults to false. */
  readonly keepTraces?: boolean;
  /** Timer used to schedule disturbances. By default, all clusters share one. */
  readonly setAlarm?: SetAlarm;
}

/**
 * Measures a sweep's remaining trials on real nodes, using `measureVisits`.
 *
 * @throws LabError if clusters cannot be started or trials cannot be stored
 */
export async function measureSweep(log: SweepLog, options: MeasureSweepOptions): Promise<void> {
  await log.predictCells(options.signal);
  const { base } = log.sweep;
  const { trialsDone } = log.progress;
  const traces = options.keepTraces === true ? new CellTraces(log) : null;
  const turns = turnsOfClusters(log);
  const counted = new CountedTrials(log);
  const plan: VisitPlan = {
    // Derive a new seed on resume, so that the sweep does not repeat the timeouts of its first trials.
    seed: trialsDone === 0 ? base.seed : derivedSeed(base.seed, trialsDone),
    originMs: log.originMs,
    stalls: log.stalls,
    next: () => {
      const turn = turns.next(log.wants);
      if (turn === null) return null;
      const { cell } = turn;
      const { from, to } = log.handOut(cell, VISIT_TRIALS);
      return { cell, experiment: log.experimentOf(cell), runId: log.runIdOf(cell), from, to };
    },
    isOver: (cell) => log.isOver(cell),
    runTrial: ({ cell }, run, stop) => counted.run(cell, run, stop),
    fail: (cell, problem) => {
      log.fail(cell, problem);
    },
    ...(traces && { trace: (cluster, cell) => traces.follow(cluster, cell) }),
  };
  const dataFolder = await makeNodeData(log.folder);
  try {
    await measureVisits(plan, {
      ...options,
      dataFolder,
      experiments: log.experiments,
      maxClusters: Math.ceil(log.progress.trialsTotal / VISIT_TRIALS),
    }).catch(async (error: unknown) => {
      // Keep the finished trials if possible, but report the error that ended the sweep.
      await counted.close().catch(() => undefined);
      throw error;
    });
    await counted.close();
    const text = unfinishedInWords(counted);
    if (text !== null) options.onEvent?.({ kind: 'measure', text });
  } finally {
    await removeDataFolder(dataFolder);
  }
}

/** Creates the order of the cells' turns, in which cells that can share a cluster run consecutively. */
export function turnsOfClusters({ experiments, sweep }: Pick<SweepLog, 'experiments' | 'sweep'>): Turns {
  const groups = Map.groupBy(experiments.entries(), ([, experiment]) => processesOf(experiment));
  const cells = Array.from(groups.values(), (group) => group.map(([cell]) => cell));
  return new Turns(cells, sweep.base.seed);
}
