import { cpSync, readdirSync, rmSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { RunCatalog } from '../../../src/lab/runs/catalog';
import { listRuns, relabelRun } from '../../../src/lab/runs/library';
import { runsIn } from '../../../src/lab/runs/runSource';
import { leftOutInWords, poolsOf } from '../../../src/shared/pools/pool';
import { runResults } from '../../../src/shared/pools/result';
import { folderForTest } from '../../folders';
import { AMONG_OTHERS, copyRun } from './copiedRuns';

const RELEASED = 'test/fixtures/released';
let folder, source, catalog: RunCatalog;
beforeEach(() => {
  folder = folderForTest();
  source = runsIn(folder);
  catalog = new RunCatalog(source);
});

const find = (query, by = 'started') => catalog.find({ query, order: { by, descending: true } });

it('the window lists the same runs and settings as the command line, in every released format', async () => {
  for (const set of readdirSync(RELEASED).filter((name) => name.startsWith('format-')))
    cpSync(join(RELEASED, set, 'runs'), folder, { recursive: true });
  cpSync(AMONG_OTHERS, folder, { recursive: true });
  const runs = await listRuns(folder);
  expect(runs.length).toBeGreaterThan(30);
  expect(await source.heads()).toEqual(
    runs.map((run) => ({ ...run, summary: undefined, damage: undefined })),
  );
});

it('listing and searching read no results, and an unchanged run is not opened again', async () => {
  const ids = [copyRun(folder, 0), copyRun(folder, 1, { preVote: true })];
  const infoOf = vi.spyOn(source, 'infoOf');
  expect((await catalog.list()).runIds).toEqual(ids);
  expect(await find('pre-vote')).toEqual([ids[1]]);
  expect(infoOf).not.toHaveBeenCalled();
  expect((await source.heads())[0]).toBe((await source.heads())[0]);
});

it('a new list shows the labels, damage, deletions and runs of other processes', async () => {
  const [cut, tagged, gone] = [0, 1, 2].map((number) => copyRun(folder, number));
  await catalog.list();
  expect([await find('', 'trials'), await find('rack')]).toEqual([[cut, tagged, gone], []]);
  truncateSync(join(folder, cut, 'trials.csv'), 4000);
  await relabelRun(folder, { runId: tagged, tags: ['rack'] });
  rmSync(join(folder, gone), { recursive: true });
  const added = copyRun(folder, 3);
  expect((await catalog.list()).tags).toEqual([{ tag: 'rack', runs: 1 }]);
  expect([await find('', 'trials'), await find('rack')]).toEqual([[tagged, added, cut], [tagged]]);
});

it('Live gets the 20 newest usable runs of each design on its network, and says how many are left out', async () => {
  const ids = Array.from({ length: 24 }, (_, number) => copyRun(folder, number));
  const otherRange = copyRun(folder, 30, { electionTimeoutMaxMs: 9000, preVote: true });
  copyRun(folder, 31, { loss: 0.01 });
  rmSync(join(folder, ids[0], 'trials.csv'));
  const { clusters } = await catalog.list();
  expect(clusters).toHaveLength(2);
  const runs = await catalog.ofCluster({ cluster: clusters[0], selectedId: ids[23] });
  expect(runs.map(({ runId }) => runId)).toEqual([...ids.slice(1, 21), ids[23], otherRange]);
  const pools = poolsOf(runResults(runs, undefined), [], new Map());
  expect(pools.map(leftOutInWords)).toEqual([['2 older runs not counted'], []]);
});
