import { expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../src/shared/cluster/settings';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import { parseExperiment } from '../../src/shared/sweep/experimentFile';
import { folderForTest } from '../folders';
import { measuredOrdeal } from '../torture/measuredOrdeal';
import { randomExperiment } from '../torture/randomExperiment';
import { realOrdeal } from '../torture/realOrdeal';
import { CALM, spawner } from './support';

const optionsFor = (experiment) => ({ spawner, dataFolder: folderForTest(), experiment });

it('real nodes lose no acknowledged write under random process and link faults', async () => {
  const cluster = { ...DEFAULT_SETTINGS, clientLoadPerSecond: 200 };
  const { problems, report } = await realOrdeal(optionsFor(experimentSchema.parse({ cluster, seed: 1 })), 12);
  expect(problems).toEqual([]);
  expect(report.checked.linearizability).toBeGreaterThan(50);
});

it('a fast run that compacts under load reports no violation, and its clocks never go back', async () => {
  const text =
    'fast: true\ntrials: 4\ncluster: { nodes: 3, latency: 10, clientLoadPerSecond: 500, valueBytes: 8000 }';
  const experiment = parseExperiment(text, 'test.yaml');
  const { problems, compactions } = await measuredOrdeal(
    optionsFor({ ...experiment, cluster: { ...experiment.cluster, ...CALM } }),
  );
  expect(problems).toEqual([]);
  expect(compactions).toBeGreaterThan(0);
});

it.each([
  [2, false],
  [12, true],
])('random settings of seed %d (fast: %s) are measured safely', async (seed, fast) => {
  const experiment = randomExperiment(seed);
  expect(experiment).toMatchObject({ fast });
  const { problems, report } = await measuredOrdeal(
    optionsFor({ ...experiment, trials: 2, cluster: { ...experiment.cluster, ...CALM } }),
  );
  expect(problems).toEqual([]);
  expect(report.checked.stateMachineSafety).toBeGreaterThan(0);
});
