import { describe, expect, it } from 'vitest';
import { wilson } from '../../../src/shared/basics/proportion';
import { addedDelayInWords, addedDelayOf } from '../../../src/shared/predict/addedDelay';
import { remarksOnRun } from '../../../src/shared/blocks/machineRemarks';
import { parseExperiment, parseSweep } from '../../../src/shared/sweep/experimentFile';

const parse = (text: string) => parseExperiment(text, 'test.yaml');
const withCluster = (cluster: string) => parse(`cluster: { ${cluster} }`);

it('a millisecond adds 0.7 points at the default range and 15 ms of latency', () => {
  const added = addedDelayOf(withCluster('latency: 15'), { addedDelayMs: 1 });
  expect(addedDelayInWords(added!)).toBe('1.00 ms per vote request, about 0.7 points of the rate');
});

it('no share of the rate is claimed where nodes have ranges of their own', () => {
  const experiment = parse('conditions: { nodeTimeouts: [{ node: 1, range: { minMs: 100, maxMs: 120 } }] }');
  expect(addedDelayOf(experiment, { addedDelayMs: 1 })).toMatchObject({ meanMs: 1, splitVoteRate: null });
});

it.each([
  ['electionTimeout: 150-155, latency: 0.5, durability: memory', 0.02, true],
  ['electionTimeout: 150-150, latency: 15', 0.3, true],
  ['latency: 15', 8, true],
  ['latency: 15', 1.5, false],
  ['latency: 0', 1.5, false],
])('the range of %s with %d ms of added delay is too narrow: %s', (cluster, addedDelayMs, isNarrow) => {
  const remarks = remarksOnRun(withCluster(cluster), { addedDelayMs });
  expect(remarks).toEqual(isNarrow ? [expect.stringContaining('too narrow for this machine')] : []);
});

it('one stall in a few trials does not make a range too narrow', () => {
  const experiment = withCluster('latency: 15');
  expect(addedDelayOf(experiment, { addedDelayMs: 8, trials: 3 })?.tooNarrow).toBe(false);
  expect(addedDelayOf(experiment, { addedDelayMs: 8, trials: 20 })?.tooNarrow).toBe(true);
});

describe('experiment files', () => {
  it.each([
    ['engine: simulation', /real nodes only/],
    ['system: etcd', /etcd cannot share a process/],
    ['kind: steady', /only leader-crash/],
    ['crash: pause', /cannot be a pause/],
    ['concurrency: 4', /concurrency must be auto/],
  ])('refuse fast with %s, and say why', (line, reason) => {
    expect(() => parse(`fast: true\n${line}`)).toThrow(reason);
  });

  it('refuse a fast sweep with a cell that cannot be fast', () => {
    const text = 'base: { fast: true }\naxes: [{ parameter: kind, values: "leader-crash,cold-start" }]';
    expect(() => parseSweep(text, 'test.yaml')).toThrow(/only leader-crash/);
  });

  it('get a random seed on real nodes, 1 in a simulation, and keep their own', () => {
    expect(new Set([1, 2, 3].map(() => parse('{}').seed)).size).toBeGreaterThan(1);
    expect(parse('engine: simulation').seed).toBe(1);
    expect(parse('seed: 1').seed).toBe(1);
  });
});

it('the part of the rate attributed to added delay never exceeds the measured rate', () => {
  const narrow = parseExperiment('cluster: { electionTimeout: 150-155, latency: 0.5 }', 'narrow.yaml');
  const partOf = (splits: number) =>
    addedDelayOf(narrow, { addedDelayMs: 1.92, trials: 400, splitVoteRate: wilson(splits, 400) })!
      .splitVoteRate;
  expect(partOf(43)).toBeNull();
  expect(partOf(280)).toBeCloseTo(0.61, 1);
});
