import { expect, it } from 'vitest';
import { stabilityRules } from '../../../src/lab/predict/electionRules';
import { causesOfElections } from '../../../src/lab/predict/removedInputs';
import { SpuriousModel } from '../../../src/lab/predict/spurious/spuriousModel';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { mainCauses } from '../../../src/shared/predict/causes';
import { describeCluster } from '../../../src/shared/predict/description';

const clusterWith = (latency: string, persist: string, others = {}) =>
  describeCluster({
    ...DEFAULT_SETTINGS,
    nodes: 3,
    preVote: true,
    checkQuorum: true,
    latency: parseDistribution(latency),
    persist: parseDistribution(persist),
    ...others,
  });
const stalls = { perDay: 100, duration: parseDistribution('400') };

it.each([
  ['0.5', '600', {}, ['disk']],
  ['0.5', '1', { loss: 0.2 }, ['network']],
  ['0.5', '1', { stalls }, ['stalls']],
  ['74.8', '1', {}, ['network']],
  ['0.5', '149.8', { writesPerSecond: 0 }, ['disk']],
  ['200', '600', {}, ['network', 'disk']],
  ['0.5', '1', { heartbeatMs: 400 }, []],
])(
  'with a latency of %s, writes of %s and %j, elections come from %j',
  (latency, persist, others, causes) => {
    expect(causesOfElections(clusterWith(latency, persist, others)).toSorted()).toEqual(causes.toSorted());
  },
);

it('new leaders that step down while their first entry is written count against the disk', () => {
  const cluster = clusterWith('0.5', '600', { writesPerSecond: 0 });
  const { disk, network } = new SpuriousModel(cluster).rate(stabilityRules(cluster));
  expect(disk).toBeGreaterThan(1440);
  expect(network).toBe(0);
});

it('the largest of three similar shares is not named alone', () => {
  const shares = { network: 45, disk: 40, stalls: 15 };
  const left = (removed) => removed.reduce((sum, name) => sum - shares[name], 100);
  expect(mainCauses(left)).toEqual(['network', 'disk']);
  expect(mainCauses(() => 0)).toEqual([]);
});
