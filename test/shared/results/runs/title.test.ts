import { expect, it } from 'vitest';
import { experimentSchema } from '../../../../src/shared/experiment/experiment';
import { parseDistribution } from '../../../../src/shared/delays/distribution';
import { titleOfComparison, titleOfRun } from '../../../../src/shared/results/runs/title';
import { usualSettings } from '../../../../src/shared/systems/measured';
import { DEFAULT_SETTINGS } from '../../../../src/shared/cluster/settings';
import { nameSchema } from '../../../../src/shared/results/labels';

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
  [{ conditions: { down: [3] }, crash: 'pause' }, 'Leader crash, 5 nodes, 150–300 ms, leader paused, C down'],
  [
    { cluster: { ...DEFAULT_SETTINGS, heartbeatMs: 30, loss: 0.1, clients: 8, durability: 'os' } },
    '5 nodes, 150–300 ms, heartbeat 30 ms, loss 10%, 8 clients, durability os',
  ],
  [{}, 'Leader crash, 5 nodes, 150–300 ms'],
  [{ name: 'Before the upgrade' }, 'Before the upgrade'],
  [
    { system: 'etcd', cluster: { ...usualSettings('etcd'), nodes: 3 } },
    'Leader crash, etcd, 3 nodes, 1000–1900 ms',
  ],
])('the run %j has the title "%s"', (experiment, title) => {
  expect(titleOfRun(experimentSchema.parse(experiment))).toBe(title);
});

const DISK = { persist: parseDistribution('lognormal:4:0.866') };
const runOf = (cluster, name = undefined) => {
  const latency = parseDistribution('lognormal:0.6:0.52');
  const experiment = experimentSchema.parse({
    name,
    cluster: { ...DEFAULT_SETTINGS, latency, ...cluster },
    environment: DISK,
  });
  return { name: titleOfRun(experiment), experiment };
};

it('a generated title fits the name field, and loses its least important settings first', () => {
  const { name } = runOf({
    nodes: 3,
    preVote: true,
    checkQuorum: true,
    loss: 0.01,
    clientLoadPerSecond: 200,
  });
  expect(name).toBe('3 nodes, 150–300 ms, PreVote, CheckQuorum, disk 4 ms (p99 30), …');
  expect(nameSchema.parse(name)).toBe(name);
});

it.each([
  ['no PreVote vs PreVote', [runOf({}), runOf({ preVote: true })]],
  ['before and after', [runOf({}, 'before'), runOf({ preVote: true }, 'after')]],
  [
    '4 runs that differ in nodes and PreVote',
    [3, 5].flatMap((nodes) => [runOf({ nodes }), runOf({ nodes, preVote: true })]),
  ],
  ['2 runs compared', [runOf({}), runOf({})]],
])('a comparison has the title "%s"', (title, runs) => {
  expect(titleOfComparison(runs)).toBe(title);
});
