import { version } from '../../package.json';
import { RunRecorder } from '../../src/lab/runs/recorder';
import { simulateTrials } from '../../src/lab/simulation/simulateTrials';
import { FIRST_SETTINGS } from '../../src/shared/cluster/settings';
import { withFast } from '../../src/shared/experiment/chargedWrites';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import { continuedLimitMs } from '../../src/shared/results/timeLimits';
import { PATIENCE_MS } from './support';

/** One trial fewer than a p99 needs, so Live has no verdict yet and still offers Compare. */
export const EARLIER_TRIALS = 99;

/** A comparison ends after its time limit only once its clusters have stopped and its runs are saved. */
export const COMPARE_PATIENCE_MS = continuedLimitMs(0) + PATIENCE_MS;

/**
 * Stores seeded trials of 150–190 and 150–500 ms that a comparison continues. One real trial per range then gives the
 * verdict, however slow the machine is. Nearly half of the first range's elections split, so chance cannot change it.
 */
export async function storeEarlierTrials(runsFolder: string): Promise<void> {
  for (const electionTimeoutMaxMs of [190, 500]) {
    const cluster = { ...FIRST_SETTINGS, electionTimeoutMaxMs };
    const experiment = withFast(experimentSchema.parse({ cluster, seed: 1, trials: EARLIER_TRIALS }), true);
    const recorder = await RunRecorder.create(runsFolder, experiment, { version });
    const simulated = simulateTrials({
      experiment: { ...experiment, engine: 'simulation' },
      runId: recorder.runId,
    });
    await Promise.all(Array.from(simulated, ({ trial, terms }) => recorder.append(trial, terms)));
    await recorder.close();
  }
}
