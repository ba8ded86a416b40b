import { expect } from 'vitest';
import { RunRecorder } from '../../src/lab/runs/recorder';
import { FIRST_SETTINGS } from '../../src/shared/cluster/settings';
import { withFlush } from '../../src/shared/experiment/chargedWrites';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import { trialWith } from '../lab/trial/trials';
import type { LabWindow } from './labWindow';

/** Stores a comparison of two ranges with the window's first settings, and one run at a latency of 20 ms. */
export async function storeComparison(runsFolder: string): Promise<void> {
  for (const [ms, electionTimeoutMaxMs, splitEvery] of [
    [15, 300, 10],
    [15, 500, 200],
    [20, 300, 5],
  ]) {
    const cluster = { ...FIRST_SETTINGS, electionTimeoutMaxMs, latency: { kind: 'fixed', ms } };
    const experiment = withFlush(experimentSchema.parse({ cluster, trials: 1000, fast: true }), false);
    const recorder = await RunRecorder.create(runsFolder, experiment, { version: '1' });
    for (let trial = 0; trial < 1000; trial++) {
      const splitTerms = Number(trial % splitEvery === 0);
      const record = trialWith({
        runId: recorder.runId,
        trial,
        splitTerms,
        downtimeMs: 200 + 400 * splitTerms + trial / 10,
      });
      await recorder.append(record, []);
    }
    await recorder.close();
  }
}

/** Exports the stored comparison before it is predicted, and changes the latency without waiting for the file. */
export async function expectTableOfTheClick(window: LabWindow): Promise<void> {
  await window.ranges.nth(1).waitFor();
  const rows = await window.saved(async () => {
    await window.page.keyboard.press('e');
    await window.set('Latency, one way', 20);
  });
  const predicted = { latency: '15', bad_day_downtime_p99_ms: expect.stringMatching(/^\d{3}/) };
  expect(rows).toMatchObject([
    { label: '150-300 ms', split: '100', recommended: 'false', ...predicted },
    { label: '150-500 ms', split: '5', recommended: 'true', ...predicted },
  ]);
  await expect.poll(() => window.ranges.count()).toBe(1);
}
