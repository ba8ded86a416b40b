// @module-tag slow
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { rangesCsv } from '../../../src/lab/report/rangesCsv';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { trialWith } from '../trial/trials';
import { folderForTest } from '../../folders';

it('the command line’s table settles a tie for the range that Live recommends', async () => {
  const runs = folderForTest();
  const sources = [];
  // Two slow trials give the wider range the longer p99, within chance.
  for (const [electionTimeoutMaxMs, slowestMs] of [
    [300, 400],
    [500, 600],
  ]) {
    const experiment = experimentSchema.parse({ cluster: { ...FIRST_SETTINGS, electionTimeoutMaxMs } });
    const recorder = await RunRecorder.create(runs, experiment, { version: '1' });
    for (let trial = 0; trial < 100; trial++)
      await recorder.append(
        trialWith({ runId: recorder.runId, trial, downtimeMs: trial < 2 ? slowestMs : 200 + trial }),
        [],
      );
    await recorder.close();
    sources.push({ kind: 'run', folder: recorder.folder });
  }
  expect(parse((await rangesCsv(sources, '1')).content, { columns: true })).toMatchObject([
    { label: '150-300 ms', best_measured: '', recommended: 'false' },
    { label: '150-500 ms', best_measured: '', recommended: 'true' },
  ]);
});
