import { expect, test } from 'vitest';
import { SYSTEMS, systemIdSchema } from '../../../src/shared/systems';
import { raftLab } from './raftLab';

const unranked = systemIdSchema.options.filter((id) => !SYSTEMS[id].installed.elections.ranked);

test.each(unranked)('the range in the header of %s covers a failover without a lost term', async (id) => {
  const line = `predict --system ${id} --trials 300`;
  const longestWaitMs = Number(/nodes · (?:[\d.]+–)?([\d.]+) ms/.exec((await raftLab(line)).out)?.[1]);
  const { lostTermRate, downtimeMs } = JSON.parse((await raftLab(`${line} --json`)).out).simulated;
  expect(downtimeMs[lostTermRate.value === 0 ? 'max' : 'p50']).toBeLessThan(longestWaitMs + 5);
});

test('the header says that Redpanda’s failover takes several timeouts', async () => {
  expect((await raftLab('predict --system redpanda --trials 0')).out).toMatch(
    /Leader crash .* several timeouts/,
  );
});

test.each(['predict', 'measure', 'sweep'])(
  'the help of %s gives the defaults that apply with --system',
  async (name) => {
    const { out } = await raftLab(`${name} --help`);
    const { cluster } = JSON.parse((await raftLab('predict --system etcd --trials 0 --json')).out);
    expect(out).toMatch(new RegExp(`--nodes .*default: 5; with --system, ${cluster.nodes}\\)`));
    const load =
      name === 'predict' ? `default: ${cluster.clientLoadPerSecond}\\)` : 'with --system, etcd 50\\b';
    expect(out).toMatch(new RegExp(`--load .*${load}`));
    expect(out).toMatch(/--election-timeout .*default: 150-300; with --system, that system’s/);
  },
);
