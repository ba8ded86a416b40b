import { expect, it } from 'vitest';
import { experimentSchema } from '../../../../src/shared/experiment/experiment';
import { titleOfRun } from '../../../../src/shared/results/runs/title';
import { usualSettings } from '../../../../src/shared/systems/measured';
import { DEFAULT_SETTINGS } from '../../../../src/shared/cluster/settings';

const cutBetween = (some: number[], others: number[]) => ({
  conditions: {
    links: some.flatMap((a) =>
      others.flatMap((b) => [
        { from: a, to: b, cut: true },
        { from: b, to: a, cut: true },
      ]),
    ),
  },
});

it.each([
  [cutBetween([1], [2, 3, 4, 5]), 'Leader crash, 5 nodes, 150–300 ms, A isolated'],
  [cutBetween([1, 4], [2, 3, 5]), 'Leader crash, 5 nodes, 150–300 ms, partition AD / BCE'],
  [{ conditions: { down: [3] }, crash: 'pause' }, 'Leader crash, 5 nodes, 150–300 ms, C down, leader paused'],
  [
    { cluster: { ...DEFAULT_SETTINGS, heartbeatMs: 30, loss: 0.1, clients: 8, durability: 'os' } },
    'Leader crash, 5 nodes, 150–300 ms, heartbeat 30 ms, loss 10%, load 8 clients, durability os',
  ],
  [{}, 'Leader crash, 5 nodes, 150–300 ms'],
  [{ name: 'Before the upgrade' }, 'Before the upgrade'],
  [
    { system: 'etcd', cluster: { ...usualSettings('etcd'), nodes: 3 } },
    'Leader crash, etcd, 3 nodes, 1000–1900 ms, CheckQuorum',
  ],
])('%j is called "%s"', (experiment, title) => {
  expect(titleOfRun(experimentSchema.parse(experiment))).toBe(title);
});
