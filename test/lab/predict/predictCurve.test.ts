// @module-tag slow
import { expect, it } from 'vitest';
import { USUAL_GOALS } from '../../../src/shared/predict/goals';
import { predictCurve } from '../../../src/lab/predict/choice/predictCurve';
import { recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { asSystemHasThem, usualSettings } from '../../../src/shared/systems/measured';
import { describeCluster } from '../../../src/shared/predict/description';
import { useSmallSamples } from '../../tools/advisor/smallSamples';

const fixed = (ms) => ({ latency: { kind: 'fixed', ms } as const });
const curveOf = (settings, more = {}) =>
  predictCurve({ settings, goals: USUAL_GOALS, untilMs: 300, ...more });

it.each([{}, { nodes: 3 }, fixed(1), { nodes: 3, ...fixed(80) }])(
  'with %o the curve passes through the recommended range, and does not zigzag',
  async (changed) => {
    const settings = { ...FIRST_SETTINGS, ...changed };
    const { minMs, maxMs, outlook } = recommendRange(clusterQuestion(describeCluster(settings))).recommended;
    const line = await curveOf(settings, { untilMs: 2 * maxMs });
    expect(new Set(line.map((sample) => sample.minMs))).toEqual(new Set([minMs]));
    expect(line.find((sample) => sample.maxMs === maxMs)).toMatchObject({
      p99Ms: outlook.p99DowntimeMs,
      splitVotes: { value: outlook.splitVotes },
    });
    const rates = line.map(({ splitVotes }) => splitVotes.value);
    expect(rates).toEqual(rates.toSorted((a, b) => b - a));
    // The p99 may have a shoulder where 1% of the crashes need another term, but no spike.
    const peaks = line
      .slice(1, -1)
      .map(({ p99Ms }, i) => p99Ms! / Math.max(line[i]!.p99Ms!, line[i + 2]!.p99Ms!));
    expect(Math.max(...peaks)).toBeLessThan(1.01);
  },
);

it('the curve reaches a long timeout with a bounded number of samples', async () => {
  useSmallSamples();
  const line = await curveOf(FIRST_SETTINGS, { untilMs: 15_000 });
  expect(line.at(-1)!.maxMs).toBeGreaterThanOrEqual(15_000);
  expect(line.length).toBeLessThanOrEqual(24 + 2);
});

it.each([151, 333, 777])('the curve has a sample at the current range of 150–%i ms', async (maxMs) => {
  useSmallSamples();
  const settings = { ...FIRST_SETTINGS, electionTimeoutMaxMs: maxMs };
  const { current, recommended } = recommendRange(clusterQuestion(describeCluster(settings)));
  const line = await curveOf(settings, { untilMs: maxMs });
  const maximums = line.map((sample) => sample.maxMs);
  expect(maximums).toEqual([...new Set(maximums)].sort((a, b) => a - b));
  expect(maximums).toContain(recommended.maxMs);
  expect(line[maximums.indexOf(maxMs)]).toMatchObject({ p99Ms: current.outlook.p99DowntimeMs });
});

it('the curve of 25 nodes simulates few crashes, and its split votes still fall', async () => {
  const line = await curveOf({ ...FIRST_SETTINGS, nodes: 25 });
  expect(line.reduce((sum, { crashes }) => sum + crashes, 0)).toBeLessThan(25_000);
  const rates = line.map(({ splitVotes }) => splitVotes.value).filter((rate) => rate > 0.001);
  expect(rates.length).toBeGreaterThan(3);
  expect(rates).toEqual(rates.toSorted((a, b) => b - a));
});

it('etcd’s curve has a sample at a current timeout that is not round', async () => {
  useSmallSamples();
  const settings = asSystemHasThem('etcd', { ...usualSettings('etcd'), electionTimeoutMinMs: 1300 });
  const line = await curveOf(settings, { system: 'etcd', untilMs: 1300 });
  expect(line.map(({ minMs }) => minMs)).toContain(1300);
});

it('etcd’s curve has only timeouts that etcd accepts', async () => {
  useSmallSamples();
  const line = await curveOf(usualSettings('etcd'), { system: 'etcd', untilMs: 1000 });
  expect([line[0]!.minMs, line.at(-1)!.minMs]).toEqual([500, 2000]);
});

it('the curve has the recommended heartbeat where the current one exceeds the minimum timeout', async () => {
  useSmallSamples();
  const line = await curveOf({ ...FIRST_SETTINGS, heartbeatMs: 200 });
  expect(line.length).toBeGreaterThan(5);
  expect(line.filter(({ minMs, heartbeatMs }) => heartbeatMs >= minMs)).toEqual([]);
});

it('moving the current range along the curve changes none of its other points', async () => {
  const at = (electionTimeoutMaxMs) =>
    curveOf({ ...FIRST_SETTINGS, electionTimeoutMaxMs }, { untilMs: 1000 });
  const usual = await at(300);
  for (const maxMs of [163, 625])
    expect((await at(maxMs)).filter((sample) => sample.maxMs !== maxMs)).toEqual(usual);
});

it('the thread answers other calls between the samples of a curve', async () => {
  let turns = 0;
  const timer = setInterval(() => turns++, 0);
  await curveOf({ ...FIRST_SETTINGS, nodes: 3, ...fixed(7) });
  clearInterval(timer);
  expect(turns).toBeGreaterThan(2);
});

it('a sketch takes a tenth of the crashes, has the table’s figures, and never replaces a full curve', async () => {
  const settings = { ...FIRST_SETTINGS, ...fixed(14) };
  const sketch = await curveOf(settings, { isSketch: true });
  const full = await curveOf(settings);
  const exact = sketch.filter(({ crashes }) => crashes > 2000);
  expect(exact).toHaveLength(2);
  expect(sketch.length).toBeGreaterThan(8);
  expect(full).toEqual(expect.arrayContaining(exact));
  expect(await curveOf(settings, { isSketch: true })).toEqual(full);
});

it('a sample without a split vote has a rate of 0, and not its bound or that of the formula', async () => {
  const timeouts = { electionTimeoutMinMs: 800, electionTimeoutMaxMs: 1000, heartbeatMs: 200 };
  const lan = { nodes: 3, preVote: true, latency: parseDistribution('normal:0.25:0.05') };
  const line = await curveOf({ ...FIRST_SETTINGS, ...lan, ...timeouts }, { untilMs: 1600, isSketch: true });
  const without = line.filter(({ splitVotes }) => splitVotes.low === 0);
  expect(new Set(without.map(({ splitVotes }) => splitVotes.value))).toEqual(new Set([0]));
});

it('there is no curve if every message is lost', async () => {
  expect(await curveOf({ ...FIRST_SETTINGS, loss: 1 })).toEqual([]);
});
