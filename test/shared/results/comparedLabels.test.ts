import { expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { comparedLabels } from '../../../src/shared/results/runs/title';

it.each([
  [
    [
      { electionTimeoutMaxMs: 200 },
      { electionTimeoutMinMs: 300, electionTimeoutMaxMs: 600, heartbeatMs: 75 },
    ],
    ['150–200 ms', '300–600 ms'],
  ],
  [
    [{ nodes: 3 }, { nodes: 5, preVote: true }],
    ['3 nodes', '5 nodes, PreVote'],
  ],
  [
    [{}, { preVote: true }],
    ['no PreVote', 'PreVote'],
  ],
  [
    [{}, {}, { nodes: 3 }],
    ['A run', 'B run', '3 nodes'],
  ],
])('compared runs with %j are labelled %j', (clusters, labels) => {
  const runs = clusters.map((cluster) => ({
    name: 'run',
    experiment: experimentSchema.parse({ cluster: { ...DEFAULT_SETTINGS, ...cluster } }),
  }));
  expect(comparedLabels(runs)).toEqual(labels);
});
