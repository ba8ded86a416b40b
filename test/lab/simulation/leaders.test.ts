// @module-tag slow
import { describe, expect, it } from 'vitest';
import { forecastOf } from '../../../src/lab/predict/forecast';
import { simulateTrial, simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { summarise } from '../../../src/lab/trial/summary';
import { winnersOf } from '../../../src/shared/results/wins';
import { parseExperiment } from '../../../src/shared/sweep/experimentFile';

const simulated = (yaml) => parseExperiment(`engine: simulation\n${yaml}`, 'test.yaml');
const trialsOf = (experiment, from?, to?) =>
  Array.from(simulateTrials({ experiment }, from, to), ({ trial }) => trial);

const PREFERS_C = `cluster: { electionTimeout: 400-800, heartbeatMs: 50, latency: 1 }
conditions: { nodeTimeouts: [{ node: 3, range: 150-200 }] }
`;
const SITES = 'places: us-east+us-east+london+london+singapore, electionTimeout: 300-900';

describe('the leader of a simulated trial', () => {
  it.each([
    ['ranges per node', PREFERS_C],
    ['sites', `cluster: { ${SITES} }\n`],
    ['sites and clients', `cluster: { ${SITES}, clientLoadPerSecond: 2 }\n`],
  ])('is the previous winner with %s', (_, yaml) => {
    const trials = trialsOf(simulated(`${yaml}trials: 100`));
    expect(trials.slice(1).map(({ oldLeader }) => oldLeader)).toEqual(
      trials.slice(0, -1).map(({ newLeader }) => newLeader),
    );
    expect(new Set(trials.map(({ oldLeader }) => oldLeader)).size).toBeGreaterThan(3);
  });

  it('is the preferred node in every second crash, and that node wins all the others', () => {
    const experiment = simulated(`${PREFERS_C}trials: 400`);
    const { share } = winnersOf(experiment, summarise(trialsOf(experiment), null))[2];
    expect([share.successes, share.n]).toEqual([200, 200]);
  });

  it('is the preferred node while nothing disturbs the cluster', () => {
    const trials = trialsOf(simulated(`${PREFERS_C}kind: steady\nobserveMs: 200\ntrials: 20`));
    expect(new Set(trials.map(({ oldLeader }) => oldLeader))).toEqual(new Set([3]));
  });

  it.each([0, 2])(
    'is a node that times out between heartbeats and so deposes all others, at a load of %i',
    (load) => {
      const cluster = `cluster: { latency: 1, heartbeatMs: 75, clientLoadPerSecond: ${load} }`;
      const conditions = 'conditions: { nodeTimeouts: [{ node: 2, range: 20-30 }] }';
      const trials = trialsOf(simulated(`${cluster}\n${conditions}\ntrials: 30`));
      expect(trials.filter(({ oldLeader }) => oldLeader === 2).length).toBeGreaterThanOrEqual(27);
    },
  );

  it('does not depend on where a batch begins', () => {
    const experiment = simulated(`cluster: { ${SITES} }\ntrials: 260`);
    const all = trialsOf(experiment);
    expect(trialsOf(experiment, 137, 260)).toEqual(all.slice(137));
    expect(simulateTrial({ experiment }, 199).trial).toEqual(all[199]);
  });

  it('leaves the split-vote rate of sites within its interval', () => {
    const yaml = 'cluster: { places: us-east+us-east+london+india+singapore, electionTimeout: 300-1500 }\n';
    const exact = forecastOf(simulated(yaml), { elections: 100_000, seed: 1, budgetEvents: Infinity }).usual;
    const covered = Array.from({ length: 20 }, (_, seed) => {
      const { low, high } = summarise(
        trialsOf(simulated(`${yaml}seed: ${seed}\ntrials: 2000`)),
        null,
      ).splitVoteRate;
      return low <= exact.splitVotes && exact.splitVotes <= high;
    });
    expect(covered.filter(Boolean).length).toBeGreaterThanOrEqual(17);
  });
});
