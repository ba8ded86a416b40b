// @module-tag slow
import { expect, it } from 'vitest';
import { recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { summarise } from '../../../src/lab/trial/summary';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { crashExperiment } from '../../../src/lab/predict/failovers/crashExperiment';
import { describeCluster } from '../../../src/shared/predict/description';
import { withTimeouts } from '../../../src/shared/predict/timeouts';

/** The brute force uses the Raft core and other seeds, so it shares neither simulator nor random numbers with the rule. */
const TRIALS = 5000;
const WIDTH_FACTORS = [0.3, 0.5, 0.65, 0.8, 1.25, 1.6, 2.2];
/** Fewer split votes than this are too few to be compared. */
const COUNTABLE = 10;
/** The sample behind the figures that a recommendation shows. The choice of the range does not depend on the sample. */
const SHOWN = { elections: 100, seed: 1 };

/** Nodes, one-way latency in ms, loss, PreVote: each size twice, and the ends of every other range. */
const CLUSTERS = [
  [3, 0, 0, false],
  [3, 150, 0.05, true],
  [4, 15, 0, true],
  [4, 2, 0.02, false],
  [5, 15, 0, false],
  [5, 80, 0.01, true],
  [6, 40, 0, false],
  [6, 0, 0.001, true],
  [7, 150, 0, true],
  [7, 5, 0.05, false],
  [8, 1, 0.01, false],
  [8, 100, 0, true],
  [9, 30, 0, false],
  [9, 15, 0.02, true],
] as const;

it.each(CLUSTERS.map((cluster, i) => [...cluster, 100 + i] as const))(
  'no sweep from twice the minimum beats the range for %i nodes at %i ms with a loss of %f and PreVote %s',
  (nodes, ms, loss, preVote, seed) => {
    const settings = { ...DEFAULT_SETTINGS, nodes, latency: { kind: 'fixed', ms } as const, loss, preVote };
    const question = clusterQuestion(describeCluster(settings));
    const { minMs, maxMs, heartbeatMs, feasible } = recommendRange(question, SHOWN).recommended;
    const crash = (factor) => {
      const timeouts = { minMs, maxMs: minMs + factor * (maxMs - minMs), heartbeatMs };
      const experiment = crashExperiment(withTimeouts(question.cluster, timeouts), { trials: TRIALS, seed });
      const { downtimeMs, splitVoteRate } = summarise(
        Array.from(simulateTrials({ experiment }), ({ trial }) => trial),
        null,
      );
      return { factor, p99Ms: downtimeMs.p99 ?? Infinity, splits: splitVoteRate.successes };
    };
    const chosen = crash(1);
    const others = WIDTH_FACTORS.filter((factor) => factor * (maxMs - minMs) >= minMs).map(crash);

    expect(feasible).toBe(true);
    expect(
      others.filter(({ p99Ms }) => chosen.p99Ms > 1.1 * p99Ms),
      JSON.stringify(chosen),
    ).toEqual([]);
    const better = others.filter(({ p99Ms, splits }) => p99Ms < chosen.p99Ms && splits <= chosen.splits / 2);
    expect(chosen.splits < COUNTABLE ? [] : better, JSON.stringify(chosen)).toEqual([]);
    const advised = withTimeouts(question.cluster, { minMs, maxMs, heartbeatMs });
    expect(recommendRange({ ...question, cluster: advised }, SHOWN).trade).toMatch(/^Keep /);
  },
);
