import { describe, expect, it } from 'vitest';
import { allowanceMs, DelayGovernor } from '../../../src/lab/processes/delayGovernor';
import { hostingFor } from '../../../src/lab/processes/hosting';
import { GRACE_MS } from '../../../src/lab/runs/grace';
import { leastTimeMs } from '../../../src/lab/runs/startOrder';
import { planCells } from '../../../src/lab/sweep/plan';
import { remarksOnRun } from '../../../src/shared/blocks/machineRemarks';
import { withFast } from '../../../src/shared/experiment/chargedWrites';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { stretchOf, withStretch } from '../../../src/shared/experiment/stretching';
import { storedSweepSchema } from '../../../src/shared/migrations/sweep';
import { parseExperiment, parseSweep } from '../../../src/shared/sweep/experimentFile';
import { withStretchPerCell } from '../../../src/shared/sweep/sweep';

const stored = (cluster, more = '') =>
  parseExperiment(`fast: true\ncluster: { ${cluster} }\n${more}`, 'test');
const fresh = (cluster, more = '') => withStretch(stored(cluster, more));

describe('the factor of a new fast run', () => {
  it.each([
    ['latency: 0.3', 5],
    ['latency: 0.3, clientLoadPerSecond: 20', 5],
    ['latency: 0, electionTimeout: 12-24, heartbeatMs: 6', 8],
    ['latency: 0.3, clientLoadPerSecond: 1', 4],
    ['latency: 1', 3],
    ['latency: 3', 2],
    ['latency: 5', 1],
    ['latency: 5, preVote: true', 2],
    ['latency: 15', 1],
    ['latency: 0.3, electionTimeout: 150-600', 3],
    ['latency: 0.3, electionTimeout: 1000-2000', 2],
    ['latency: 0.3, electionTimeout: 5000-10000', 1],
    ['latency: 0.3, durability: fsync', 1],
    ['latency: 0.3, clients: 4', 1],
  ])('with %s is %d', (cluster, factor) => {
    expect(fresh(cluster).stretch).toBe(factor);
  });

  it('is 1 if a fault schedule makes trials long', () => {
    const schedule = 'conditions: { timeline: [{ atMs: 2000, action: { type: heal } }] }';
    expect(fresh('latency: 0.3', schedule).stretch).toBe(1);
  });

  it('is the one that its file states, unless that is impossible', () => {
    expect([1, 3].map((k) => fresh('latency: 0.3', `stretch: ${k}`).stretch)).toEqual([1, 3]);
    expect(() => fresh('durability: fsync', 'stretch: 3')).toThrow(/a real flush cannot be slowed/);
    expect(() => fresh('clients: 4', 'stretch: 3')).toThrow(/closed-loop clients/);
    expect(() => stored('', 'stretch: 9')).toThrow(/stretch/);
    expect(() => parseExperiment('stretch: 1', 'test')).toThrow(/applies only to fast mode/);
  });

  it('does not reach a run without fast mode', () => {
    expect(withStretch(parseExperiment('{}', 'test'))).not.toHaveProperty('stretch');
    expect(stretchOf(experimentSchema.parse(withFast(fresh('latency: 0.3'), false))).factor).toBe(1);
  });
});

it('each cell of a new sweep has its own factor, and a stored sweep without one keeps full speed', () => {
  const sweep = parseSweep(
    'base: { fast: true }\naxes: [{ parameter: latency, values: "0.3,1,15" }]',
    'test',
  );
  const factors = (one) => planCells(one).map(({ experiment }) => experiment.stretch);
  expect(factors(withStretchPerCell(sweep))).toEqual([5, 3, 1]);
  expect(factors(sweep)).toEqual([undefined, undefined, undefined]);
});

it('a stored sweep’s cell keeps the factor with which version 0.5.0 measured it', () => {
  const base = {
    fast: true,
    stretch: 'auto',
    cluster: { nodes: 3, checkQuorum: true },
    conditions: { nodeTimeouts: [{ node: 3, range: { minMs: 500, maxMs: 900 } }] },
  };
  const axes = [{ parameter: 'latency', values: '0.3,0.5' }];
  const [{ experiment }] = planCells(
    storedSweepSchema.parse(parseSweep(JSON.stringify({ base, axes }), 'test')),
  );
  expect(experiment.stretch).toBe(5);
  expect(withStretch({ ...experiment, stretch: 'auto' }).stretch).toBe(3);
});

it('a new sweep stores the factor of a run for a cell that awaits a slow node, also if it repeats a sweep', () => {
  const base = {
    fast: true,
    stretch: 'auto',
    cluster: { nodes: 3, preVote: true, checkQuorum: true },
    conditions: { nodeTimeouts: [{ node: 3, range: { minMs: 4000, maxMs: 5000 } }] },
  };
  const reread = (sweep) => parseSweep(JSON.stringify(sweep), 'test');
  const factors = (sweep) =>
    planCells(storedSweepSchema.parse(reread(sweep))).map(({ experiment }) => experiment.stretch);
  const old = reread({ base, axes: [{ parameter: 'latency', values: '0.3,0.5' }] });
  const recorded = { ...old, cellStretches: [2, 3] };
  expect(factors(old)).toEqual([5, 5]);
  expect(factors(recorded)).toEqual([2, 3]);
  for (const sweep of [old, recorded]) expect(factors(withStretchPerCell(sweep))).toEqual([1, 1]);
});

describe('a slowed run', () => {
  const [slowed, plain] = [fresh('latency: 0.3'), stored('latency: 0.3')];

  it('starts with more clusters, under the same limit on added delay', () => {
    const first = (one) => new DelayGovernor([one], hostingFor([one]).absorbedMs, () => 0).clusters;
    expect(first(slowed)).toBeGreaterThanOrEqual(5 * first(plain));
    expect(allowanceMs(slowed)).toBe(allowanceMs(plain));
    expect(hostingFor([slowed]).absorbedMs).toBeCloseTo(5 * hostingFor([plain]).absorbedMs, 9);
  });

  it('counts after a stop only the trials that had real time for two terms', () => {
    expect(leastTimeMs(slowed)).toBeCloseTo(5 * 3 * 303.2);
    expect(leastTimeMs(fresh('latency: 0.3, clientLoadPerSecond: 2'))).toBeCloseTo(5 * (3 * 303.2 + 500));
    expect(leastTimeMs(fresh('latency: 70', 'stretch: 4'))).toBe(4 * GRACE_MS);
    expect(leastTimeMs(plain)).toBeLessThan(GRACE_MS);
  });

  it('says so', () => {
    expect(remarksOnRun(slowed, {}).join(' ')).toContain('The nodes ran in 5× slow motion');
    expect(remarksOnRun(plain, {}).join(' ')).not.toContain('slow motion');
  });
});
