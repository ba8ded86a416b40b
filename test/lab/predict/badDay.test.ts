// @module-tag slow
import { describe, expect, it } from 'vitest';
import { recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { badDayOf } from '../../../src/lab/predict/shownFigures';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { MS_PER_DAY } from '../../../src/shared/basics/quantity';
import { badDayBlocks, badDayInWords } from '../../../src/shared/blocks/adviceBlocks';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { delayQuantile } from '../../../src/shared/delays/delayTail';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { deposesLeaders } from '../../../src/shared/predict/advice';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { onBadDay } from '../../../src/shared/results/rangeRule';
import { describeCluster } from '../../../src/shared/predict/description';

const SMALL = { elections: 500, seed: 1 };

function clusterOf(latency, minMs, maxMs, { writeMs = 1, ...more } = {}) {
  const settings = {
    ...DEFAULT_SETTINGS,
    nodes: 3,
    latency: parseDistribution(latency),
    electionTimeoutMinMs: minMs,
    electionTimeoutMaxMs: maxMs,
    preVote: true,
    checkQuorum: true,
    ...more,
  };
  const environment = describeCluster({
    ...settings,
    persist: { kind: 'fixed', ms: writeMs },
    writesPerSecond: 0,
  });
  return { settings, environment, badDay: badDayOf(environment, SMALL) };
}

/** Counts the spurious elections that the Raft core has on a bad day. Each trial starts with a new leader. */
function simulated({ settings, environment }, trials, observeMs) {
  const { latency, persist } = onBadDay(environment);
  const experiment = experimentSchema.parse({
    kind: 'steady',
    engine: 'simulation',
    seed: 1,
    trials,
    observeMs,
    cluster: { ...settings, latency },
    environment: { persist },
  });
  return Array.from(simulateTrials({ experiment })).reduce(
    (sum, { trial }) => sum + trial.spuriousElections!,
    0,
  );
}

describe('on a bad day', () => {
  it.each([
    ['a round trip and a write just fit in the minimum', '34.5', {}, false],
    ['a round trip fits in the minimum, but not with a write', '36', {}, true],
    ['slow writes alone outlast the minimum', '15', { nodes: 5, writeMs: 50 }, true],
    ['slow replies meet no CheckQuorum', '36', { checkQuorum: false }, false],
  ])('the calculation and the Raft core agree if %s', (_, latency, more, deposes) => {
    // A normal distribution gets no jitter on a bad day, which would blur these limits.
    const cluster = clusterOf(`normal:${latency}:0`, 150, 500, more);
    expect([deposesLeaders(cluster.badDay), simulated(cluster, 2, 20_000) > 0]).toEqual([deposes, deposes]);
  });

  it('the rate of spurious elections is within a factor of two of the simulated one', () => {
    const cluster = clusterOf('lognormal:30:0.3', 150, 600, { writeMs: 20 });
    const [trials, observeMs] = [4, 3_600_000];
    const ratio =
      simulated(cluster, trials, observeMs) /
      ((cluster.badDay.spuriousPerDay * trials * observeMs) / MS_PER_DAY);
    expect(Math.abs(Math.log2(ratio))).toBeLessThan(1);
  });

  it('new leaders that step down in a row count, although an established one would last', () => {
    const cluster = clusterOf('lognormal:75:0.3', 250, 1000, { nodes: 7 });
    const perNewTerm = simulated(cluster, 20, 120_000) / 20;
    expect(deposesLeaders(cluster.badDay)).toBe(true);
    expect(Math.abs(Math.log2(cluster.badDay.spuriousPerDay / perNewTerm))).toBeLessThan(1);
  });

  it('a range whose votes cannot return in time is said to elect no leader, as a warning', () => {
    const { settings, badDay } = clusterOf('70', 150, 300, { checkQuorum: false });
    expect(badDayBlocks(settings, badDay)).toMatchObject([
      {
        value: {
          text: expect.stringMatching(/150–300 ms does not reliably elect a leader\.$/),
          tone: 'warn',
        },
      },
    ]);
  });
});

it.each([
  ['lognormal:75:0.3', 250, 1000, 'with one node down'],
  ['40', 150, 900, 'on a bad day'],
])(
  'at a latency of %s, the recommended range keeps its leader on a bad day, unlike %i–%i ms',
  (latency, fromMs, toMs, gravest) => {
    const before = clusterOf(latency, fromMs, toMs);
    const { recommended, badDay, trade } = recommendRange(
      clusterQuestion(describeCluster(before.settings)),
      SMALL,
    );
    const { minMs, maxMs, heartbeatMs } = recommended;
    expect(trade).toContain(`: keeps a stable leader even ${gravest}, `);
    expect(badDayInWords(before.settings, before.badDay)).toContain('deposes healthy leaders');
    expect(deposesLeaders(badDay)).toBe(false);
    expect(simulated(clusterOf(latency, minMs, maxMs, { heartbeatMs }), 10, 60_000)).toBe(0);
  },
);

it.each([
  ['1', 10, 10],
  ['30', 60, 60],
  ['2+0.1%:200', 10, 406],
  ['empirical:0.1/0.1/0.1/5', 10, 19.8],
  ['lognormal:1:0.7', 10, 63.7],
])(
  'a bad day turns writes of %s into a median of %d ms, and one in a million into %d ms',
  (persist, ...expected) => {
    const slow = onBadDay({ ...DEFAULT_SETTINGS, persist: parseDistribution(persist) }).persist;
    expect([0.5, 1 - 1e-6].map((share) => delayQuantile(share, slow))).toEqual(
      expected.map((ms) => expect.closeTo(ms, 1)),
    );
  },
);
