import { expect, it } from 'vitest';
import { runForJson, sweepForJson } from '../../../src/main/cli/printed/storedJson';
import { titleOfRun } from '../../../src/shared/results/runs/title';
import { experimentIn, sweepIn } from './raftLab';

it('a fast run and sweep have their released durability and title in JSON', () => {
  const experiment = experimentIn('--fast --latency 15');
  const run = runForJson({ name: titleOfRun(experiment), experiment });
  expect(run.name).toBe('Leader crash, 5 nodes, 150–300 ms, delay 15 ms, fast');
  const { sweep } = sweepForJson({ sweep: sweepIn('--fast --vary nodes=3,5') });
  expect([experiment, run.experiment, sweep.base].map(({ cluster }) => cluster.durability)).toEqual([
    'fsync',
    'os',
    'os',
  ]);
});

it('a name that the user gave stays as it is in JSON', () => {
  const name = 'Rack 4, latency 15 ms';
  expect(runForJson({ name, experiment: experimentIn('--latency 15') }).name).toBe(name);
});
