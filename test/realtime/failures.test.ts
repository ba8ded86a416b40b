import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { runOnNewClusters } from '../../src/lab/processes/runOnNewClusters';
import { loadTrials } from '../../src/lab/runs/library';
import { membersFor } from '../../src/lab/systems/systemSpawner';
import { folderForTest } from '../folders';
import { experimentIn } from '../main/cli/raftLab';
import { needs } from '../needs';
import { spawner } from '../processes/support';

/** The second trial shows that the first one's failure was repaired. */
async function twoTrials(flags: string) {
  const experiment = experimentIn(`--nodes 5 --trials 2 --concurrency 1 ${flags}`);
  const folder = folderForTest();
  const { runFolder } = await runOnNewClusters({
    experiment,
    ...(await membersFor(experiment, spawner)),
    runsFolder: folder,
    version: '0.0.0',
    signal: new AbortController().signal,
    onProgress: () => undefined,
  });
  const trials = await loadTrials(folder, basename(runFolder!));
  expect(trials).toHaveLength(2);
  return trials;
}

const OWN_NODES = '--election-timeout 300-600 --heartbeat 30 --durability os';

it('a deaf leader without CheckQuorum blocks real nodes, and counts as no leader', async () => {
  for (const trial of await twoTrials(`${OWN_NODES} --failure leader-deaf --observe 3s`)) {
    expect(trial.availability).toBe('stuck');
    expect(trial.downtimeMs).toBeGreaterThan(2500);
  }
});

it('real nodes with PreVote and CheckQuorum recover from one-hub', async () => {
  for (const trial of await twoTrials(`${OWN_NODES} --failure one-hub --pre-vote --check-quorum`)) {
    expect(trial.availability).toBe('recovers');
    expect(trial.clientDowntimeMs).toBeGreaterThan(300);
  }
});

it('etcd replaces a deaf leader', needs('etcd'), async () => {
  for (const trial of await twoTrials('--system etcd --election-timeout 500 --failure leader-deaf')) {
    expect(trial.availability).toBe('recovers');
    expect(trial.downtimeMs).toBeGreaterThan(500);
  }
});
