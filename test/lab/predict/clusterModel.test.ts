import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { watched } from '../../../src/lab/predict/cancellation';
import { improvementsFor } from '../../../src/lab/predict/choice/improvements';
import { adviseRange, chooseRange, ruleFor } from '../../../src/lab/predict/choice/recommendRange';
import { stabilityOf } from '../../../src/lab/predict/choice/stability';
import { modelOf, sampleOf } from '../../../src/lab/predict/clusterModel';
import { electionRules } from '../../../src/lab/predict/electionRules';
import { CrashSample } from '../../../src/lab/predict/failovers/crashSample';
import { failoverEnvironment } from '../../../src/lab/predict/failovers/failoverEnvironment';
import { MessageQueue } from '../../../src/lab/predict/failovers/messageQueue';
import { MEDIUM, patientBudget, ROUGH } from '../../../src/lab/predict/failovers/sampleSize';
import { shownFigures } from '../../../src/lab/predict/shownFigures';
import { splitFormula } from '../../../src/shared/cluster/splitProbability';
import { DEFAULT_GOAL } from '../../../src/shared/predict/adviceRequest';
import { withTimeouts } from '../../../src/shared/predict/timeouts';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeExperiment } from '../../../src/shared/predict/description';
import { experimentIn } from '../../main/cli/raftLab';

const clusterOf = (flags) => describeExperiment(experimentIn(`--engine simulation ${flags}`));
const newSample = (cluster) => new CrashSample(electionRules(cluster), failoverEnvironment(cluster), 1);

function eventsOf(work) {
  let events = 0;
  watched((more) => (events += more), work);
  return events;
}

describe('a sample of crashes', () => {
  const cluster = clusterOf('--places a+a+b+b+c@30 --jitter 3 --loss 2% --persist lognormal:4:0.6');

  it('has the same first crashes however long it is, and whatever was simulated in between', () => {
    const grown = newSample(cluster);
    grown.screen(MEDIUM, { p99DowntimeMs: 200, splitVotes: 1 });
    new CrashSample(electionRules(cluster), failoverEnvironment(cluster), 2).take(ROUGH);
    grown.take(MEDIUM);
    expect(grown.take(ROUGH).simulated()).toEqual(newSample(cluster).take(ROUGH).simulated());
  });

  it('ends early only for a limit that it clearly misses', () => {
    const sample = newSample(cluster);
    const p99Ms = sample.take(MEDIUM).p99Ms();
    const screened = (p99DowntimeMs, splitVotes) => sample.screen(MEDIUM, { p99DowntimeMs, splitVotes });
    expect(screened(p99Ms, 1)).toEqual({ crashes: sample.take(MEDIUM), misses: false });
    for (const { crashes, misses } of [screened(p99Ms / 3, 1), screened(Infinity, 0.001)])
      expect([misses, crashes.crashes < 500]).toEqual([true, true]);
  });
});

it('messages arrive by their time, and simultaneous ones in the order of sending', async () => {
  const steps = fc.array(fc.option(fc.nat({ max: 60 }), { freq: 4 }), { maxLength: 400, size: 'max' });
  const property = fc.property(steps, (times) => {
    const queue = new MessageQueue();
    const waiting: { term: number; atMs: number }[] = [];
    for (const [term, atMs] of [...times, ...times.map(() => null)].entries()) {
      if (atMs !== null) {
        queue.add(Object.assign(queue.blank('vote', null, null), { term, atMs }));
        waiting.push({ term, atMs });
        continue;
      }
      const message = queue.next();
      expect(message?.term).toBe(waiting.sort((a, b) => a.atMs - b.atMs).shift()?.term);
      if (message !== undefined) queue.take(message);
    }
  });
  await fc.assert(property, { numRuns: 60 });
});

describe('the model of a cluster', () => {
  it('is one for all timeouts and for a trait that is ruled out, and another for another network', () => {
    const model = modelOf(clusterOf('--latency 7'));
    expect(modelOf(clusterOf('--latency 7 --election-timeout 400-900 --transport udp'))).toBe(model);
    expect(modelOf(clusterOf('--latency 8'))).not.toBe(model);
  });

  it('shares its crashes with a cluster that has other stalls, but not with one under load', () => {
    const sample = sampleOf(clusterOf('--latency 7'));
    expect(sampleOf(clusterOf('--latency 7 --stall 300'))).toBe(sample);
    expect(sampleOf(clusterOf('--latency 7 --load 20'))).not.toBe(sample);
  });

  it('simulates nothing again to show a recommended or an offered range', () => {
    const question = clusterQuestion(clusterOf('--nodes 4 --latency 13 --persist 1'));
    const { recommended } = adviseRange(question);
    const [offer] = improvementsFor(question, recommended);
    const five = { ...question.cluster, nodes: 5 };
    expect(offer.change).toMatchObject({ nodes: 5 });
    expect(eventsOf(() => shownFigures(withTimeouts(question.cluster, recommended)))).toBe(0);
    expect(eventsOf(() => shownFigures(withTimeouts(five, offer.recommended)))).toBe(0);
    expect(adviseRange({ ...question, cluster: five }).recommended).toEqual(offer.recommended);
  });

  it('keeps the hundreds of samples that a downtime goal takes', () => {
    const cluster = clusterOf('--nodes 3 --latency 0.5 --persist 1 --election-timeout 1000-2000');
    const question = {
      ...clusterQuestion(cluster),
      goal: { ...DEFAULT_GOAL, p99DowntimeMs: 100 },
      statedGoals: ['p99DowntimeMs'] as const,
    };
    expect(eventsOf(() => chooseRange(question))).toBeGreaterThan(0);
    expect(eventsOf(() => chooseRange(question))).toBe(0);
  });
});

it('crashes that are slow to simulate end a sample sooner, and show more progress', () => {
  const [udp, tcp] = ['udp', 'tcp'].map((transport) => clusterOf(`--loss 5% --transport ${transport}`));
  const [quick, slow] = [udp, tcp].map((cluster) => patientBudget(cluster, electionRules(cluster)));
  const [few, many] = [udp, tcp].map((cluster) => eventsOf(() => newSample(cluster).take(ROUGH)));
  expect(slow).toBeLessThan(quick / 2);
  expect(many).toBeGreaterThan(2 * few);
});

it.each([
  '--nodes 3 --latency 1 --loss 1% --transport udp',
  '--nodes 5 --latency 1 --stall 150 --stalls-per-day 20',
  '--nodes 5 --latency 40 --pre-vote --check-quorum',
])('the remedy of an unstable range is the first that the search would accept: %s', (flags) => {
  const cluster = clusterOf(`${flags} --persist 1`);
  const { remedy } = stabilityOf(cluster);
  const rule = ruleFor(clusterQuestion(cluster));
  const holds = (timing) => rule.holds({ ...timing, maxMs: 2 * timing.minMs });
  expect(remedy).toBeDefined();
  expect(remedy).toEqual(rule.timings().find(holds));
});

it.each(['', '--pre-vote'])('the split formula is near the simulated rate with a slow disk: %s', (flags) => {
  const cluster = clusterOf(`--nodes 3 --latency 1 --persist 6 ${flags}`);
  const { firstTermSplitRate } = sampleOf(cluster).take({ elections: 10_000, seed: 1 }).simulated().summary;
  expect(Math.abs(splitFormula(cluster) / firstTermSplitRate.value - 1)).toBeLessThan(0.2);
});
