import { expect, it } from 'vitest';
import { runOnNewClusters } from '../../src/lab/processes/runOnNewClusters';
import { summarise } from '../../src/lab/trial/summary';
import { folderForTest } from '../folders';
import { trialsOf } from '../lab/simulation/experiments';
import { experimentIn } from '../main/cli/raftLab';
import { spawner } from '../processes/support';

const FLAGS =
  '--nodes 3 --election-timeout 900-1200 --latency 5 --node-timeout C=200-250 --trials 60 --seed 1';

it('real nodes and the simulator both crash a preferred node in about every second trial, and elect it in the others', async () => {
  const folder = folderForTest();
  const real = await runOnNewClusters({
    experiment: experimentIn(`--fast ${FLAGS}`),
    spawner,
    runsFolder: folder,
    version: 'test',
    signal: new AbortController().signal,
    onProgress: () => undefined,
  });
  const simulated = summarise(trialsOf(experimentIn(`--engine simulation ${FLAGS}`)), null);
  expect(simulated.wins[2]).toEqual({ won: 30, trials: 30 });
  expect(real.wins[2].won).toBe(real.wins[2].trials);
  expect(Math.abs(real.wins[2].trials - 30)).toBeLessThanOrEqual(10);
});
