import { expect, it } from 'vitest';
import { runOnNewClusters } from '../../src/lab/processes/runOnNewClusters';
import { DEFAULT_SETTINGS } from '../../src/shared/cluster/settings';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import type { TrialRecord } from '../../src/shared/results/trialRecord';
import { folderForSuite } from '../folders';
import { CALM, spawner } from '../processes/support';

const folder = folderForSuite();

it('a leader with a hung disk keeps its followers through heartbeats, but cannot commit', async () => {
  const trials: TrialRecord[] = [];
  await runOnNewClusters({
    experiment: experimentSchema.parse({
      kind: 'workload',
      // Of two nodes both must write.
      cluster: { ...DEFAULT_SETTINGS, ...CALM, nodes: 2, clientLoadPerSecond: 50 },
      observeMs: 2000,
      conditions: {
        timeline: [
          { atMs: 500, action: { type: 'slowDisk', node: 'leader', delay: { kind: 'fixed', ms: 60_000 } } },
        ],
      },
      trials: 2,
      concurrency: 1,
    }),
    spawner,
    runsFolder: folder,
    version: '0.0.0',
    signal: new AbortController().signal,
    onProgress: ({ newTrials }) => trials.push(...newTrials),
  });
  // The second one begins with a disk that works.
  expect(trials).toHaveLength(2);
  for (const { clientDowntimeMs, spuriousElections, acknowledgedCommands } of trials) {
    expect(clientDowntimeMs).toBeGreaterThan(1000);
    expect(spuriousElections).toBe(0);
    expect(acknowledgedCommands).toBeGreaterThan(0);
  }
});
