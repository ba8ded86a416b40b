import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { measureWords, shellLine } from '../../../src/lab/report/measureCommand';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { experimentIn } from './raftLab';

const delay = fc.oneof(
  fc.record({ kind: fc.constant('fixed'), ms: fc.integer({ min: 0, max: 200 }).map((n) => n / 4) }),
  fc.record({
    kind: fc.constant('lognormal'),
    medianMs: fc.integer({ min: 1, max: 50 }),
    sigma: fc.constant(0.5),
  }),
  fc.record({
    kind: fc.constant('spikes'),
    usual: fc.constant({ kind: 'empirical', samplesMs: [0.2, 0.3, 1.7] }),
    share: fc.constant(0.01),
    spike: fc.constant({ kind: 'exponential', meanMs: 200 }),
  }),
);
const settings = fc.record({
  nodes: fc.integer({ min: 3, max: 25 }),
  electionTimeoutMinMs: fc.integer({ min: 10, max: 300 }).map((n) => n / 2),
  electionTimeoutMaxMs: fc.integer({ min: 150, max: 900 }),
  heartbeatMs: fc.integer({ min: 2, max: 300 }).map((n) => n / 4),
  preVote: fc.boolean(),
  checkQuorum: fc.boolean(),
  latency: delay,
  loss: fc.constantFrom(0, 0.01, 0.25),
  durability: fc.constantFrom('fsync', 'os', 'memory'),
  clientLoadPerSecond: fc.constant(0),
});
const experiments = fc
  .record({
    name: fc.constantFrom('leader-crash', 'a b', "it's", '-x', '=1', 'größe'),
    engine: fc.constant('simulation'),
    cluster: settings,
    environment: fc.record({ persist: delay, timerNoise: delay }),
    trials: fc.integer({ min: 100, max: 1_000_000 }),
    precision: fc.constantFrom(null, { halfWidth: 0.01 }, { downtime: 'p99', halfWidthMs: 12.5 }),
    concurrency: fc.constantFrom('auto', 1, 4),
    seed: fc.integer({ min: 0, max: 0xffff_ffff }),
    trialCapMs: fc.constantFrom(30_000, 500),
  })
  .map((given) => experimentSchema.parse(given));

it('the command line in a report reproduces the same experiment', async () => {
  await fc.assert(
    fc.property(experiments, (experiment) => {
      const [, ...words] = measureWords(experiment)!;
      expect(experimentIn('', ...words)).toEqual(experiment);
    }),
    { numRuns: 50 },
  );
});

it.each([
  '--system etcd --election-timeout 500 --heartbeat 50 --pre-vote --load 0',
  '--system ovsdb --election-timeout 2000',
  '--system nats',
  '--clients 8 --reads 50% --lease-reads',
])('the command line of a run on real processes reproduces the same experiment: %s', (line) => {
  const experiment = experimentIn(line);
  const [, ...words] = measureWords(experiment)!;
  expect(experimentIn('', ...words)).toEqual(experiment);
});

it.each(['--down 1', '--nodes 7 --down C+G', '--timer-quantum 15.6'])(
  'the command line in a report keeps %s',
  (line) => {
    const experiment = experimentIn(`--engine simulation ${line}`);
    const [, ...words] = measureWords(experiment)!;
    expect(experimentIn('', ...words)).toEqual(experiment);
  },
);

it('an experiment that flags cannot express has no command line', () => {
  expect(measureWords(experimentSchema.parse({ kind: 'steady' }))).toBeNull();
  expect(measureWords(experimentSchema.parse({ conditions: { crashOffset: 0.5 } }))).toBeNull();
  for (const environment of [
    { extraEntries: [0, 1] },
    { clockDriftPpm: 100 },
    { lossBursts: { meanGapMs: 1000, meanLengthMs: 20 } },
    { persist: { kind: 'empirical', samplesMs: Array.from({ length: 500 }, (_, i) => i) } },
  ]) {
    expect(measureWords(experimentSchema.parse({ engine: 'simulation', environment }))).toBeNull();
  }
});

it('words are quoted for a shell where they need it', () => {
  expect(shellLine(['--name', "it's <b>", '--latency', 'uniform:30:40'])).toBe(
    "--name 'it'\\''s <b>' --latency uniform:30:40",
  );
});

it('a stretch that no flag can state leaves only the experiment file to repeat a run', () => {
  const words = (stretch) => measureWords({ ...experimentIn('--fast --latency 0.3'), stretch });
  expect(words(2)).toBeNull();
  expect(words(1)).toContain('--no-stretch');
  expect(words('auto')).toContain('--fast');
});
