import { messageOf } from '../../shared/basics/errors';
import { whyNotFailureIn } from '../../shared/experiment/failureTrials';
import { formatJson } from '../runs/jsonFile';
import { vanishedError } from '../runs/vanished';
import { compareMachines, readMachines } from './machines';
import { measureSweep, type MeasureSweepOptions } from './measureSweep';
import { simulateSweep, type SimulateSweepOptions } from './simulateSweep';
import type { SweepLog } from './sweepLog';

export type RunSweepOptions = SimulateSweepOptions & MeasureSweepOptions;

/**
 * Runs a sweep's remaining trials. Aborting stops it and keeps the finished trials, so that it can be resumed.
 *
 * @throws LabError if the sweep cannot be completed; finished trials are kept
 */
export async function runSweep(log: SweepLog, options: RunSweepOptions): Promise<void> {
  await toItsEnd(log, () =>
    log.sweep.base.engine === 'simulation' ? simulateSweep(log, options) : measureSweep(log, options),
  );
}

/**
 * Runs `work`, then saves the sweep's final state: done, stopped or failed.
 *
 * @param work runs the trials of the sweep's cells
 * @throws any error from `work`
 */
export async function toItsEnd(log: SweepLog, work: () => Promise<void>): Promise<void> {
  try {
    failImpossibleCells(log);
    await work();
    // A stopped simulation ignores the errors of its last batches.
    log.requireSaved();
    if (
      log.sweep.base.engine === 'processes' &&
      (log.machines ?? (await readMachines(log.folder))) !== null
    ) {
      log.machines = await compareMachines(log.folder, log.size);
      await log.writeDerived('machines', formatJson(log.machines));
    }
    await log.end(log.isComplete ? 'done' : 'stopped', null);
  } catch (error) {
    const vanished = vanishedError(log.folder, 'sweep');
    // Rethrow the original error even if saving the failure fails too, for example on a full disk.
    await log.end('failed', messageOf(vanished ?? error)).catch(() => undefined);
    if (vanished !== null) throw vanished;
    throw error;
  }
}

/** Ends the cells whose cluster cannot have their failure, such as the smaller ones of a sweep over the nodes. */
function failImpossibleCells(log: SweepLog): void {
  for (const [cell, experiment] of log.experiments.entries()) {
    const why = experiment.failure && whyNotFailureIn(experiment.failure, experiment);
    if (why) log.fail(cell, why);
  }
}
