import { describe, expect, it } from 'vitest';
import { kneeSections } from '../../../src/shared/blocks/sweepBlocks';
import { metricOf } from '../../../src/shared/results/metrics';
import { sweepAnswer } from '../../../src/shared/sweep/answer';
import { arrange } from '../../../src/shared/sweep/arrangement';
import { parseSweep } from '../../../src/shared/sweep/experimentFile';
import { gridSize } from '../../../src/shared/sweep/grid';
import { kneeLook } from '../../../src/shared/sweep/kneeLook';
import { preferredCells } from '../../../src/shared/sweep/preferredCells';
import { metricsOf } from '../../../src/shared/sweep/readings';
import { remarksOnSettings } from '../../../src/shared/sweep/settingRemarks';
import { DEFAULT_THRESHOLDS } from '../../../src/shared/sweep/thresholds';
import { cell, summary } from './grid';

const range = (minMs, maxMs) => ({ minMs, maxMs });
const own = (...nodes) => nodes.map((node) => ({ node, range: range(150, 800) }));
const SIMULATED = { engine: 'simulation' };
const SITES = { cluster: { places: { sites: ['us-east', 'london', 'india'] } } };
const ALL_OWN = { cluster: { nodes: 3 }, conditions: { nodeTimeouts: own(1, 2, 3) } };

function sweepOf(base, axes, more = {}) {
  const listed = Object.entries(axes).map(([parameter, values]) => ({ parameter, values }));
  return parseSweep(JSON.stringify({ base, axes: listed, ...more }), 'sweep.json');
}

/** Cells whose figures differ as clearly as chance can ever make them. */
const cellsOf = (sweep) =>
  Array.from({ length: gridSize(sweep.axes) }, (_, i) =>
    cell(i, { ...summary(200 - 40 * i, 1000, 900 - 100 * i), calculatedSpuriousPerDay: 0 }, sweep),
  );

describe('an axis without effect', () => {
  const links = [
    { from: 1, to: 2, delay: 5 },
    { from: 2, to: 1, delay: 5 },
  ];
  const slowDisks = [1, 2].map((node) => ({ node, delay: 5 }));

  it.each([
    ['latency', '1,50', SITES, 'a round trip from “Sites”'],
    ['latency', '1,50', { cluster: { nodes: 2 }, conditions: { links } }, 'every link has its own delay'],
    ['persist', '1,50', { cluster: { nodes: 2 }, conditions: { slowDisks } }, 'its own write time'],
    ['electionTimeout', '150-300,150-900', ALL_OWN, 'its own range'],
    ['electionTimeoutMax', '300,900', ALL_OWN, 'its own range'],
    ['timeoutWidth', '150,900', ALL_OWN, 'its own range'],
    ['timeoutWidth', '150,900', { conditions: { nodeTimeouts: own(1, 2, 3, 4), down: [5] } }, 'own range'],
    ['arrivals', 'even,poisson', {}, 'no clients'],
    ['arrivals', 'even,poisson', { cluster: { clients: 4 } }, 'closed-loop'],
    ['valueSize', '64,1024', {}, 'no clients'],
    ['durability', 'fsync,os', { ...SIMULATED, environment: { persist: 0 } }, 'a simulated write'],
    ['crash', 'kill,pause', SIMULATED, 'falls silent'],
    ['timerPhase', 'shared,own', SIMULATED, 'do not tick'],
    ['trialCap', '5000,9000', { kind: 'steady' }, '“Observation”'],
    ['checkQuorum', 'off,on', { system: 'etcd' }, 'etcd always has CheckQuorum'],
    ['electionTimeout', '1000-2000,1000-4000', { system: 'etcd' }, 'etcd derives the maximum'],
    ['heartbeat', '100,200', { system: 'ovsdb' }, 'three heartbeats per election timer'],
    ['heartbeat', '75,50%', {}, 'come to the same'],
  ])('is named with the reason: %s=%s in %j', (id, values, base, why) => {
    const remarks = remarksOnSettings(sweepOf(base, { [id]: values }));
    expect(remarks).toEqual([expect.stringMatching(new RegExp(`^Varying [^:]+ has no effect: .*${why}`))]);
  });

  it.each([
    [SITES, { latency: '1,50', nodes: '3,5' }],
    [ALL_OWN, { timeoutWidth: '150,900', nodes: '3,5' }],
    [{ conditions: { nodeTimeouts: own(1, 2, 3, 4) } }, { timeoutWidth: '150,900' }],
    [{}, { arrivals: 'even,poisson', load: '0,10' }],
    [SIMULATED, { timerPhase: 'shared,own', timerQuantum: '0,4' }],
    [{ system: 'etcd' }, { electionTimeout: '1000,2000', preVote: 'off,on' }],
    [{}, { latency: '5' }],
  ])('is not one that matters in some cells: %j by %j', (base, axes) => {
    expect(remarksOnSettings(sweepOf(base, axes))).toEqual([]);
  });

  it('is said to move the heartbeat, if that keeps its share of the minimum', () => {
    const said = (heartbeat) =>
      remarksOnSettings(sweepOf(ALL_OWN, { electionTimeoutMin: '150,200' }, { heartbeat }))[0];
    expect(said('proportional')).toContain('has no effect, except on the heartbeat:');
    expect(said('fixed')).toContain('has no effect:');
  });

  it('has no recommended range, except in the cells where it matters', () => {
    const sweep = sweepOf(ALL_OWN, { nodes: '3,5', electionTimeout: '150-300,150-900' });
    expect(preferredCells(sweep, cellsOf(sweep)).map((one) => one.cell)).toEqual([3]);
  });

  it.each([
    ['electionTimeout', '150-300,150-900', ALL_OWN, 'No range is recommended.'],
    ['electionTimeoutMin', '150,200', ALL_OWN, 'No value is recommended.'],
    ['latency', '1,50', SITES, 'No value is recommended.'],
  ])('has no trend, outline or threshold: %s', (id, values, base, headline) => {
    const sweep = sweepOf(base, { [id]: values });
    const cells = cellsOf(sweep);
    const metric = metricOf('p99', metricsOf(sweep));
    const answer = sweepAnswer(sweep, cells, metric, true);
    expect(answer?.headline).toBe(headline);
    expect(answer?.why.match(/has no effect/g)).toHaveLength(1);
    expect(kneeLook(sweep, cells, arrange(sweep.axes), metric, DEFAULT_THRESHOLDS)).toMatchObject({
      cells: { size: 0 },
      sentence: expect.stringContaining('has no effect'),
    });
    expect(kneeSections({ sweep, cells })).toEqual([]);
  });

  it('leaves the answer to the next axis', () => {
    const sweep = sweepOf(SITES, { latency: '1,50', loss: '0,5%' });
    const answer = sweepAnswer(sweep, cellsOf(sweep), metricOf('p99', metricsOf(sweep)), true);
    expect(answer?.headline).toMatch(/^Changing loss /);
    expect(answer?.why).toContain('Varying latency has no effect');
  });
});

it('a fixed setting without effect is named, unless it has its default', () => {
  const said = (cluster) =>
    remarksOnSettings(sweepOf({ cluster: { ...SITES.cluster, ...cluster } }, { loss: '0,5%' }));
  expect(said({})).toEqual([]);
  expect(said({ latency: 5, keySkew: 1 })).toEqual([
    expect.stringMatching(/^Latency has no effect: /),
    expect.stringMatching(/^Key skew has no effect: /),
  ]);
});
