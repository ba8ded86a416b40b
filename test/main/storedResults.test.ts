import { cpSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { relabelRun } from '../../src/lab/runs/library';
import { deleteRun } from '../../src/lab/runs/trash';
import { beginUnfinished } from '../../src/lab/runs/unfinished';
import { storedResults } from '../../src/main/storedResults';
import { FileOffers } from '../../src/service/windows/fileOffers';
import { AMONG_OTHERS, copyRun } from '../lab/runs/copiedRuns';
import { needs } from '../needs';
import { folderForTest } from '../folders';

const SWEEP = '2026-12-18T15-08-44Z-range-and-latency';
const RELEASED_SWEEP = join(import.meta.dirname, '../fixtures/released/format-1/sweeps', SWEEP);

let runs, runId;
beforeEach(() => {
  runs = folderForTest();
  runId = copyRun(runs, 0);
});

const newLab = () => storedResults(runs, join(runs, 'sweeps'), new FileOffers());

describe('the list of the trash', () => {
  it('has what an earlier lab deleted, latest first, with its labels and a token that restores it', async () => {
    const labels = { name: 'Narrow', tags: ['lan'], pinned: true };
    await relabelRun(runs, { runId, ...labels });
    await deleteRun(runs, runId, 1000);
    cpSync(RELEASED_SWEEP, join(runs, 'sweeps/.trash', `${SWEEP}~2000`), { recursive: true });
    const lab = newLab();
    const [sweep, run] = await lab.listTrash();
    expect(sweep).toMatchObject({
      kind: 'sweep',
      id: SWEEP,
      startedAt: expect.stringMatching(/^2026-12-18/),
    });
    expect(run).toMatchObject({ kind: 'run', id: runId, deletedAt: '1970-01-01T00:00:01.000Z', ...labels });
    await lab.restoreSweep(sweep.undoToken);
    await lab.restoreRun(run.undoToken);
    expect([await lab.listTrash(), await lab.describeRuns([runId])]).toMatchObject([[], [labels]]);
  });

  it('names a relative link and a damaged run', needs('POSIX'), async () => {
    const damaged = copyRun(runs, 1);
    rmSync(join(runs, damaged, 'experiment.json'));
    symlinkSync(runId, join(runs, 'latest'));
    await deleteRun(runs, damaged, 1000);
    await deleteRun(runs, 'latest', 2000);
    expect(await newLab().listTrash()).toMatchObject([{ id: 'latest', name: 'copy 0.' }, { name: 'copy-1' }]);
  });

  it('leaves out the user’s folders and an unfinished import', async () => {
    cpSync(join(AMONG_OTHERS, 'thesis'), join(runs, '.trash/thesis~1'), { recursive: true });
    const { folder } = await beginUnfinished(runs, new Date(), 'import');
    cpSync(join(runs, runId), folder, { recursive: true });
    expect(await newLab().listTrash()).toEqual([]);
  });
});
