// @module-tag slow
import { describe, expect, it } from 'vitest';
import { computePrediction } from '../../../src/lab/predict/computePrediction';
import { stabilityOf } from '../../../src/lab/predict/choice/stability';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { summarise } from '../../../src/lab/trial/summary';
import { settingsOf } from '../../../src/shared/experiment/liveSettings';
import { winnersOf } from '../../../src/shared/results/wins';
import { describeExperiment, describeCluster } from '../../../src/shared/predict/description';
import { experimentIn } from '../../main/cli/raftLab';

const TRIALS = 6000;

describe('the failover model', () => {
  it.each([
    '--nodes 3 --election-timeout 400-800 --latency 5 --node-timeout B=450-700 --node-timeout C=500-900',
    '--election-timeout 200-400 --latency 15 --jitter 5 --node-timeout A=150-300',
    '--election-timeout 200-400 --latency 15 --node-timeout A=150-300 --pre-vote --check-quorum',
    '--places us-east+us-east+london+london+singapore --latency 0.5 --election-timeout 450-900 --node-timeout C+D=300-600',
    '--nodes 3 --election-timeout 1000-2000 --heartbeat 100 --timer-quantum 100 --timer-phase own --latency 10',
  ])('agrees with the Raft core at %s', (flags) => {
    const experiment = experimentIn(`--engine simulation --persist 1 --trials ${TRIALS} ${flags}`);
    const core = summarise(
      Array.from(simulateTrials({ experiment }), ({ trial }) => trial),
      null,
    );
    const request = { cluster: describeExperiment(experiment), elections: 20_000, seed: 1 };
    const model = computePrediction(request, null, Infinity).simulated.summary;
    const rate = model.splitVoteRate.value;
    expect(Math.abs(core.splitVoteRate.value - rate)).toBeLessThan(4 * Math.sqrt(rate / TRIALS));
    expect(core.downtimeMs.p50 / model.downtimeMs.p50).toBeCloseTo(1, 1);
    expect(core.downtimeMs.mean / model.downtimeMs.mean).toBeCloseTo(1, 1);
    const predicted = winnersOf(experiment, model);
    for (const [at, { share }] of winnersOf(experiment, core).entries())
      expect(Math.abs(share.value - predicted[at].share.value)).toBeLessThan(0.035);
  });
});

it('a cluster with ranges per node survives the pause of its shortest range', () => {
  const settings = settingsOf(
    experimentIn('--election-timeout 600-900 --heartbeat 50 --node-timeout D=200-300'),
  );
  expect(stabilityOf(describeCluster(settings))).toEqual({
    survivesPauseMs: 150,
    risk: null,
    isFragile: false,
  });
});
