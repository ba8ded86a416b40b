import { expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { runsInName } from '../../../src/shared/results/exportName';

const run = (electionTimeoutMaxMs, { nodes = 5, ...others } = {}) => ({
  ...experimentSchema.parse({ cluster: { ...DEFAULT_SETTINGS, nodes, electionTimeoutMaxMs } }),
  ...others,
});

it.each([
  ['leader-crash-5-nodes-150-300-ms', [run(300)]],
  ['leader-crash-5-nodes-150-300-ms', [run(300), run(300)]],
  ['leader-crash-etcd-3-nodes-150-300-ms', [run(300, { nodes: 3, system: 'etcd' })]],
  ['5-nodes-150-300-ms-vs-150-500-ms', [run(300, { name: 'narrow' }), run(500, { name: 'wide' })]],
  ['leader-crash-150-300-ms', [run(300), run(300, { nodes: 3 })]],
  ['leader-crash-5-nodes-4-ranges', [run(300), run(400), run(500), run(600)]],
  ['lan-5-nodes-150-300-ms', [run(300, { name: 'lan-5-nodes-150-300-ms' })]],
  ['5-nodes-150-300-ms', [run(300, { name: '../🗳' })]],
])('the files of runs are named after their nodes and ranges: %s', (name, runs) => {
  expect(runsInName(runs)).toBe(name);
});
