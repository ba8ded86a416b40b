import { expect, it } from 'vitest';
import { replayTrial } from '../../../src/lab/replay/replayTrial';
import { seededRandom } from '../../../src/node/random';
import { serverIds } from '../../../src/shared/basics/ids';
import { experimentKindSchema, KIND_TRAITS } from '../../../src/shared/experiment/experimentKinds';
import { faultActionSchema, type FaultAction } from '../../../src/shared/experiment/faultSchedule';
import { skippedFaultsInWords, skippedInSweep } from '../../../src/shared/experiment/skippedFaults';
import { trialRecordSchema } from '../../../src/shared/results/trialColumns';
import { drawFault } from '../../processes/randomFaults';
import { seeds } from '../../seeds';
import { simulated, summaryOf, trialsOf } from './experiments';

const at = (atMs: number, action: FaultAction) => ({ atMs, action });

it('a skipped fault is recorded in each trial, counted in the summary, and described', () => {
  const timeline = [at(10, { type: 'remove', node: 3 }), at(20.5, { type: 'resume', node: 2 })];
  const experiment = simulated({ trials: 3, conditions: { timeline } });
  expect(trialsOf(experiment).map(({ skippedFaults }) => skippedFaults)).toEqual(
    Array(3).fill('remove@10:noLeader resume@20.5:notPaused'),
  );
  const summary = summaryOf(experiment);
  expect(skippedFaultsInWords(summary)).toEqual([
    'The remove at 10 ms was skipped in 3 of 3 trials: there was no leader.',
    'The resume at 20.5 ms was skipped in 3 of 3 trials: the node was not paused.',
  ]);
  const other = summaryOf(simulated({ trials: 4 }));
  expect(other).not.toHaveProperty('skippedFaults');
  expect(skippedInSweep([{ summary }, { summary: other }, { summary }])[0]).toContain('in 6 of 10 trials');
});

it('a fault that is due after the recovery is reported in just the trials that it misses', () => {
  const experiment = simulated({
    trials: 50,
    conditions: { timeline: [at(150, { type: 'crash', node: 'oldLeader' })] },
  });
  const trials = trialsOf(experiment);
  const missed = trials.filter(({ skippedFaults }) => skippedFaults === 'crash@150:trialEnded');
  expect(missed).toEqual(trials.filter(({ downtimeMs }) => downtimeMs < 150));
  expect(skippedFaultsInWords(summaryOf(experiment))).toEqual(
    expect.arrayContaining([
      `The crash at 150 ms was skipped in ${missed.length} of 50 trials: the trial had already ended.`,
      `The crash at 150 ms was skipped in ${50 - missed.length} of 50 trials: the node was not running.`,
    ]),
  );
});

it('a leader crash in pause mode leaves a leader that can resume', () => {
  const conditions = { timeline: [at(10, { type: 'resume', node: 'oldLeader' })] };
  const skipped = (crash: string) => trialsOf(simulated({ trials: 1, crash, conditions }))[0]?.skippedFaults;
  expect([skipped('pause'), skipped('kill')]).toEqual([null, 'resume@10:notPaused']);
});

it('sameLeader is the node that leader last resolved to, even after a new election', () => {
  const timeline = [
    at(0, { type: 'resume', node: 'sameLeader' }),
    ...[100, 3000].flatMap((atMs) => [
      at(atMs, { type: 'pause', node: 'leader' }),
      at(atMs + 2000, { type: 'resume', node: 'sameLeader' }),
    ]),
  ];
  const [trial] = trialsOf(
    simulated({ kind: 'steady', observeMs: 6000, trials: 1, conditions: { timeline } }),
  );
  expect(trial).toMatchObject({ skippedFaults: 'resume@0:noLeader', spuriousElections: 2 });
});

it('a crashed node that is removed and added again keeps its disk', () => {
  const timeline = [
    at(0, { type: 'transfer', to: 2 }),
    at(200, { type: 'crash', node: 3 }),
    at(300, { type: 'remove', node: 3 }),
    at(500, { type: 'add', node: 3 }),
  ];
  const experiment = simulated({ kind: 'steady', observeMs: 1000, trials: 1, conditions: { timeline } });
  const { facts } = replayTrial({ experiment }, 0);
  expect(
    facts.filter(({ node, fact }) => node === 3 && fact.type === 'termAdvanced' && fact.term === 3),
  ).toHaveLength(1);
});

it('after a removal, a tie between two of three voters counts as split, not as noQuorum', () => {
  const timeline = [
    at(0, { type: 'remove', node: 5 }),
    at(0, { type: 'remove', node: 4 }),
    at(500, { type: 'crash', node: 1 }),
    at(510, { type: 'campaign', node: 2 }),
    at(510, { type: 'campaign', node: 3 }),
  ];
  const { failedTerms } = summaryOf(simulated({ kind: 'steady', observeMs: 2000, conditions: { timeline } }));
  expect(failedTerms.split).toBeGreaterThanOrEqual(40);
  expect(failedTerms.noQuorum).toBe(0);
});

it('a removal that loses its majority stays pending, and takes effect when the majority is back', () => {
  const timeline = [
    at(0, { type: 'remove', node: 3 }),
    at(1, { type: 'pause', node: 2 }),
    at(15_000, { type: 'add', node: 3 }),
    at(15_001, { type: 'resume', node: 2 }),
    at(18_000, { type: 'crash', node: 3 }),
  ];
  const given = { kind: 'steady', observeMs: 20_000, trials: 1, conditions: { timeline } };
  expect(trialsOf(simulated(given, { nodes: 3 }))[0]?.skippedFaults).toBe(
    'add@15000:changing crash@18000:absent',
  );
});

function problemOf(work: () => unknown): string {
  try {
    work();
    return '';
  } catch (error) {
    return String(error);
  }
}

it('losing a committed entry with durability memory ends the run with an explanation', () => {
  const timeline = [
    at(0, { type: 'isolate', node: 3 }),
    at(500, { type: 'isolate', node: 1 }),
    at(510, { type: 'crash', node: 2 }),
    at(520, { type: 'restart', node: 2 }),
    at(530, { type: 'rejoin', node: 3 }),
    at(2000, { type: 'heal' }),
  ];
  const given = { kind: 'workload', observeMs: 4000, trials: 1, conditions: { timeline } };
  const run = (durability: 'memory' | 'os') => () =>
    trialsOf(simulated(given, { nodes: 3, clientLoadPerSecond: 20, durability }));
  expect(problemOf(run('memory'))).toMatch(
    /^LabError: A died \(.*\): with durability memory, restarted nodes forget/,
  );
  expect(problemOf(run('os'))).toBe('');
});

it.each(experimentKindSchema.options)('random schedules give valid trials of the kind %s', (kind) => {
  const types = faultActionSchema.options.map(({ shape }) => shape.type.value);
  for (const seed of seeds(30)) {
    const random = seededRandom(seed);
    const nodes = 3 + (seed % 3);
    const timeline = Array.from({ length: 40 }, () =>
      at(random() * 2000, drawFault(random, types, serverIds(nodes))),
    );
    const experiment = simulated(
      {
        kind,
        seed,
        trials: 1,
        trialCapMs: 4000,
        ...(KIND_TRAITS[kind].observes && { observeMs: 3000 }),
        conditions: { timeline },
      },
      {
        nodes,
        durability: seed % 2 === 0 ? 'memory' : 'fsync',
        clientLoadPerSecond: 20,
        preVote: seed % 4 === 0,
      },
    );
    const problem = problemOf(() => trialsOf(experiment).map((trial) => trialRecordSchema.parse(trial)));
    expect(problem, `seed ${seed}`).toMatch(/^$|^LabError: .* with durability memory/);
  }
});
