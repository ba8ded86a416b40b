import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { packTrials, TrialPacker, unpackTrials } from '../../../src/lab/trial/packedTrials';
import type { FinishedTrial } from '../../../src/lab/trial/finishedTrial';
import { outcomeKindSchema } from '../../../src/shared/results/trialColumns';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { crashModeSchema, engineSchema } from '../../../src/shared/experiment/fields';
import { EXPERIMENT_KINDS } from '../../../src/shared/experiment/experimentKinds';
import {
  failedTermClassSchema,
  type TermRecord,
  type TrialRecord,
} from '../../../src/shared/results/trialRecord';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';

type Arbitraries<T> = { [Field in keyof T]: fc.Arbitrary<T[Field]> };

/** Objects as literals make them. */
const PLAIN = { noNullPrototype: true } as const;
/** Every bit counts: −0 and the infinities, too. */
const number = fc.double({ noNaN: true });
const orNull = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | null> => fc.option(value, { nil: null });
const flag = fc.boolean();

const ofTheRun = {
  runId: fc.string(),
  seed: fc.integer(),
  nodes: number,
  electionTimeoutMinMs: number,
  electionTimeoutMaxMs: number,
  heartbeatMs: number,
  latency: fc.string(),
  loss: number,
  preVote: flag,
  checkQuorum: flag,
  crashMode: fc.constantFrom(...crashModeSchema.options),
  engine: fc.constantFrom(...engineSchema.options),
  kind: fc.constantFrom(...EXPERIMENT_KINDS),
};

/** A column that is missing here does not compile. */
const ofATrial: Arbitraries<Omit<TrialRecord, keyof typeof ofTheRun>> = {
  trial: fc.nat(),
  alive: number,
  scheduledCrashMs: number,
  crashMs: number,
  detectedMs: orNull(number),
  electedMs: orNull(number),
  recoveredMs: orNull(number),
  downtimeMs: orNull(number),
  oldLeader: orNull(number),
  newLeader: orNull(number),
  oldTerm: number,
  newTerm: orNull(number),
  termsUsed: orNull(number),
  splitTerms: number,
  preemptedTerms: number,
  refusedTerms: number,
  noQuorumTerms: number,
  lostTerms: number,
  maxTimerLateMs: number,
  clean: flag,
  outcome: fc.constantFrom(...outcomeKindSchema.options),
  firstTermSplit: flag,
  observedMs: orNull(number),
  spuriousElections: orNull(number),
  spuriousLateHeartbeat: orNull(number),
  spuriousLostDatagrams: orNull(number),
  spuriousStall: orNull(number),
  spuriousPaused: orNull(number),
  spuriousAsymmetricLink: orNull(number),
  termInflation: orNull(number),
  leaderDeposed: orNull(flag),
  clientDowntimeMs: orNull(number),
  acknowledgedCommands: orNull(number),
  commitMsCounts: orNull(fc.string()),
  commitP50Ms: orNull(number),
  commitP99Ms: orNull(number),
  startedOver: orNull(number),
  host: orNull(fc.string()),
  addedDelayMs: fc.option(fc.double({ noNaN: true, noDefaultInfinity: true })),
  skippedFaults: orNull(fc.constantFrom('remove@350:noLeader', 'crash@0:notRunning heal@0.5:failed')),
  availability: orNull(fc.constantFrom('unaffected', 'recovers', 'repeats', 'stuck')),
  shareWithoutCommits: orNull(fc.double({ min: 0, max: 1, noNaN: true })),
};

const ofATerm: Arbitraries<Omit<TermRecord, 'runId' | 'trial'>> = {
  term: number,
  candidates: fc.array(number),
  votes: fc.array(fc.record({ voter: number, candidate: number }, PLAIN)),
  leader: orNull(number),
  outcome: fc.constantFrom('won', ...failedTermClassSchema.options),
  startedMs: number,
  endedMs: orNull(number),
};

const run: fc.Arbitrary<FinishedTrial[]> = fc
  .tuple(
    fc.record(ofTheRun, PLAIN),
    fc.array(fc.record({ trial: fc.record(ofATrial, PLAIN), terms: fc.array(fc.record(ofATerm, PLAIN)) })),
  )
  .map(([shared, trials]) =>
    trials.map(({ trial, terms }) => ({
      trial: { ...shared, ...trial },
      terms: terms.map((term) => ({ runId: shared.runId, trial: trial.trial, ...term })),
    })),
  );

describe('trials packed for transfer between threads', () => {
  it('are unpacked bit for bit', async () => {
    await fc.assert(
      fc.property(run, (finished) => {
        expect(unpackTrials(structuredClone(packTrials(finished)))).toStrictEqual(finished);
      }),
    );
  });

  it.each(EXPERIMENT_KINDS)('are unpacked unchanged, with columns in order: %s', (kind) => {
    const experiment = experimentSchema.parse({
      kind,
      engine: 'simulation',
      trials: 20,
      cluster: { ...DEFAULT_SETTINGS, loss: 0.02, clientLoadPerSecond: 20 },
    });
    const finished = [...simulateTrials({ experiment, runId: 'a run' })];
    const arrived = unpackTrials(structuredClone(packTrials(finished)));
    expect(JSON.stringify(arrived)).toBe(JSON.stringify(finished));
  });

  it('can be an empty batch', () => {
    expect(unpackTrials(packTrials([]))).toEqual([]);
  });
});

it('a partly filled packer returns the trials it has, whatever the order of their fields', () => {
  const experiment = experimentSchema.parse({ engine: 'simulation', cluster: DEFAULT_SETTINGS, trials: 3 });
  const finished = [...simulateTrials({ experiment })];
  const packer = new TrialPacker(10);
  for (const { trial, terms } of finished) {
    const { downtimeMs, ...others } = trial;
    packer.add({ trial: trial.trial === 1 ? { downtimeMs, ...others } : trial, terms });
  }
  expect(unpackTrials(packer.finish())).toEqual(finished);
});
