import { expect, it } from 'vitest';
import { experimentSchema } from '../../../../src/shared/experiment/experiment';
import { parseDistribution } from '../../../../src/shared/delays/distribution';
import { runForJson, titleOfRun } from '../../../../src/shared/results/runs/title';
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
])('the run %j has the title "%s"', (experiment, title) => {
  expect(titleOfRun(experimentSchema.parse(experiment))).toBe(title);
});

it('a title says "latency", and keeps the released "delay" in JSON', () => {
  const links = [{ from: 1, to: 2, delay: parseDistribution('40') }];
  const experiment = experimentSchema.parse({
    cluster: { ...DEFAULT_SETTINGS, latency: parseDistribution('15') },
    conditions: { links },
  });
  const name = titleOfRun(experiment);
  expect(name).toContain('A→B delay 40 ms, latency 15 ms');
  expect(runForJson({ name, experiment }).name).toContain('A→B delay 40 ms, delay 15 ms');
});
