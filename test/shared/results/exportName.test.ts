import { expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { runsInName } from '../../../src/shared/results/exportName';
import { usualSettings } from '../../../src/shared/systems/measured';

const run = (electionTimeoutMaxMs, { nodes = 5, preVote = false, ...others } = {}) => ({
  experiment: {
    ...experimentSchema.parse({ cluster: { ...DEFAULT_SETTINGS, nodes, preVote, electionTimeoutMaxMs } }),
    ...others,
  },
});

it.each([
  ['leader-crash-5-nodes-150-300-ms', [run(300)]],
  ['leader-crash-5-nodes-150-300-ms', [run(300), run(300)]],
  ['leader-crash-5-nodes-150-300-ms-prevote', [run(300, { preVote: true })]],
  [
    'leader-crash-etcd-3-nodes-1000-1900-ms',
    [{ experiment: experimentSchema.parse({ system: 'etcd', cluster: usualSettings('etcd') }) }],
  ],
  ['150-300-ms-vs-150-500-ms-5-nodes', [run(300, { name: 'narrow' }), run(500, { name: 'wide' })]],
  ['leader-crash-5-nodes-vs-3-nodes-150-300-ms', [run(300), run(300, { nodes: 3 })]],
  ['leader-crash-by-election-timeout-5-nodes', [run(300), run(400), run(500), run(600)]],
  ['lan-5-nodes-150-300-ms', [run(300, { name: 'lan-5-nodes-150-300-ms' })]],
  ['5-nodes-150-300-ms', [run(300, { name: '../🗳' })]],
])('the files of runs are named after what differs, and then what they share: %s', (name, runs) => {
  expect(runsInName(runs)).toBe(name);
});
