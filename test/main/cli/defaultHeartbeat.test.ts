import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readSweepFile } from '../../../src/lab/sweep/sweepFiles';
import {
  draftOf,
  inputOf,
  readDraft,
  withHeartbeatOfSweep,
} from '../../../src/renderer/state/experiments/draft';
import { withHeartbeat } from '../../../src/renderer/state/experiments/draftEdits';
import { parseExperiment } from '../../../src/shared/sweep/experimentFile';
import { cellExperiments } from '../../../src/shared/sweep/grid';
import { folderForTest } from '../../folders';
import { raftLab, sweepIn } from './raftLab';

const SHORT = { nodeTimeouts: [{ node: 1, range: { minMs: 40, maxMs: 60 } }] };
const heartbeatsOf = (sweep) => cellExperiments(sweep).map((cell) => cell!.cluster.heartbeatMs);

it.each([
  [{ conditions: SHORT }, 20],
  [{ conditions: SHORT, cluster: { electionTimeout: '1000-2000' } }, 20],
  [{ conditions: SHORT, cluster: { heartbeatMs: 75 } }, 75],
  [{ conditions: { nodeTimeouts: [{ node: 1, range: '900-950' }] } }, 75],
])('an experiment file with %j has a heartbeat of %i ms', (file, ms) => {
  expect(parseExperiment(JSON.stringify(file), 'e.json').cluster.heartbeatMs).toBe(ms);
});

it.each([
  ['--vary node-timeouts=none,A=100-120', [50, 50]],
  ['--vary node-timeouts=none,A=100-120 --heartbeat 75', [75, 75]],
  ['--vary node-timeouts=none,A=100-120 --heartbeat 50%', [75, 75]],
  ['--node-timeout A=40-60 --vary election-timeout=150-300,600-900', [20, 20]],
  ['--node-timeout A=40-60 --vary heartbeat=10,30', [10, 30]],
  ['--node-timeout A=2000-3000 --vary election-timeout=150-300,600-900', [75, 300]],
])('sweep %s has the heartbeats %j', (flags, expected) => {
  expect(heartbeatsOf(sweepIn(`--engine simulation ${flags}`))).toEqual(expected);
});

it.each([
  [{ conditions: SHORT }, '', 20],
  [{}, '--node-timeout B=100-120', 50],
  [{ conditions: SHORT, cluster: { heartbeatMs: 30 } }, '', 30],
  [{ conditions: SHORT }, '--heartbeat 30', 30],
])('a sweep file with the base %j and the flags "%s" has a heartbeat of %i ms', async (base, flags, ms) => {
  const folder = folderForTest();
  const path = join(folder, 'sweep.json');
  await writeFile(path, JSON.stringify({ base, axes: [{ parameter: 'latency', values: [1, 2] }] }));
  const line = `sweep --engine simulation --trials 2 --json ${flags}`.trim();
  const { out } = await raftLab(line, path, '--out', folder);
  const { sweepId, folder: stored } = JSON.parse(out);
  expect(heartbeatsOf((await readSweepFile(join(stored, '..'), sweepId)).sweep)).toEqual([ms, ms]);
});

it('the sweep form shows, saves and runs the heartbeat of its ranges per node, until one is entered', () => {
  const axes = [{ parameter: 'nodeTimeouts', values: 'none,1:100-120' }];
  const draft = draftOf({ base: { engine: 'simulation' }, axes });
  const { sweep } = readDraft(draft);
  expect(heartbeatsOf(sweep)).toEqual([50, 50]);
  expect(inputOf(withHeartbeatOfSweep(draft, sweep))).toMatchObject({
    base: { cluster: { heartbeatMs: 50 } },
    heartbeat: 'fixed',
  });
  for (const entered of ['75', '50%'])
    expect(heartbeatsOf(readDraft(withHeartbeat(draft, entered)).sweep)).toEqual([75, 75]);
});
