// @module-tag slow
import { describe, expect, it } from 'vitest';
import { settingsPreferring } from '../../../src/lab/predict/choice/preferLeaders';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { withheldVotes } from '../../../src/shared/cluster/withheldVotes';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { asExperimentFields } from '../../../src/shared/experiment/liveSettings';
import { clusterIn } from '../../main/cli/raftLab';

/** The share of elections that a preferred node wins on the Raft core, of those in which one can stand. */
function shareOnCore(settings, preferred) {
  const environment = { persist: { kind: 'fixed', ms: 1 } };
  const input = { engine: 'simulation', trials: 1500, seed: 7, environment, ...asExperimentFields(settings) };
  const trials = Array.from(
    simulateTrials({ experiment: experimentSchema.parse(input) }),
    ({ trial }) => trial,
  );
  const chances = trials.filter(({ oldLeader }) => preferred.some((node) => node !== oldLeader));
  return chances.filter(({ newLeader }) => preferred.includes(newLeader)).length / chances.length;
}

describe.each(['--load 2', '--pre-vote', '--check-quorum', '--pre-vote --check-quorum'])(
  'with %s',
  (options) => {
    it.each([
      ['--nodes 5 --latency 5', [1]],
      ['--nodes 3 --latency 0', [2]],
      ['--nodes 3 --latency 5 --jitter 2', [1]],
      ['--places us-east+london+india', [1]],
      ['--places us-east+london+india', [3]],
      ['--nodes 5 --places us-east+london+singapore --latency 0.5', [1, 4]],
    ])('at %s, nodes %j win at least 97 in 100 elections', (flags, preferred) => {
      const settings = settingsPreferring(clusterIn(`${flags} ${options}`), preferred);
      expect(withheldVotes(settings)).toBeNull();
      expect(shareOnCore(settings, preferred)).toBeGreaterThanOrEqual(0.97);
    });
  },
);

it('preferring no node takes a preference back', () => {
  const recommended = clusterIn('--latency 15 --election-timeout 150-500');
  expect(settingsPreferring(settingsPreferring(recommended, [2]), [])).toEqual(recommended);
});

it.each(['--nodes 1', '--nodes 2', '--loss 1', '--election-timeout 50000-60000'])(
  'a cluster with %s still gets legal ranges',
  (flags) => {
    const settings = settingsPreferring(clusterIn(`${flags} --check-quorum`), [1]);
    expect(
      experimentSchema.safeParse({ kind: 'steady', ...asExperimentFields(settings) }).error,
    ).toBeUndefined();
  },
);
