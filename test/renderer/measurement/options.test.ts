import { describe, expect, it } from 'vitest';
import {
  asMeasured,
  requestOf as requestFor,
  taskInWords as taskFor,
  unfit,
  DEFAULT_OPTIONS,
} from '../../../src/renderer/state/measurement/options';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { measurementRequestSchema } from '../../../src/shared/contract/measurement';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { EXPERIMENT_KINDS } from '../../../src/shared/experiment/experimentKinds';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { NO_FAULTS } from '../../../src/shared/pools/setup';

const LOADED = { ...DEFAULT_SETTINGS, clientLoadPerSecond: 100 };

const SETUP = { settings: FIRST_SETTINGS, system: undefined, own: NO_FAULTS };
const requestOf = (options) => requestFor(options, SETUP);
const taskInWords = (options) => taskFor(options, SETUP);

it('a quick measurement gets more time when faults leave only nodes with long ranges', () => {
  const nodeTimeouts = [3, 4, 5].map((node) => ({ node, range: { minMs: 3000, maxMs: 6000 } }));
  const healthy = { ...SETUP, settings: { ...FIRST_SETTINGS, nodeTimeouts } };
  const faulty = { ...healthy, own: { ...NO_FAULTS, down: [1] } };
  expect(requestFor(DEFAULT_OPTIONS, healthy).timeLimitMs).toBe(30_000);
  expect(requestFor(DEFAULT_OPTIONS, faulty).timeLimitMs).toBe(120_000);
  expect(taskFor(DEFAULT_OPTIONS, faulty)).toContain('2 min');
});

describe('a measurement request', () => {
  it.each(EXPERIMENT_KINDS)('for %s has only the options of that kind', (kind) => {
    const request = measurementRequestSchema.parse(
      requestOf(asMeasured({ ...DEFAULT_OPTIONS, kind, crash: 'pause' }, undefined)),
    );
    expect(experimentSchema.safeParse({ ...request, cluster: LOADED }).success).toBe(true);
    expect(request.crash).toBe(kind === 'leader-crash' ? 'pause' : 'kill');
  });

  it('is 100 kills on the live cluster if fast mode is off or unavailable', () => {
    const kills = { kind: 'leader-crash', trials: 100, crash: 'kill' };
    expect(requestOf(asMeasured(DEFAULT_OPTIONS, 'etcd'))).toEqual(kills);
    expect(requestOf(asMeasured({ ...DEFAULT_OPTIONS, fast: false }, undefined))).toEqual(kills);
  });

  it('defaults to fast leader crashes with a random seed, until ± 1 point or for 30 s', () => {
    expect(requestOf(asMeasured(DEFAULT_OPTIONS, undefined))).toEqual({
      kind: 'leader-crash',
      crash: 'kill',
      fast: true,
      trials: 20_000,
      precision: { halfWidth: 0.01, minTrials: 1000 },
      timeLimitMs: 30_000,
    });
  });

  it.each([
    ['split', { halfWidth: 0.02, minTrials: 100 }],
    ['p50', { downtime: 'p50', halfWidthMs: 5, minTrials: 100 }],
    ['p99', { downtime: 'p99', halfWidthMs: 5, minTrials: 100 }],
  ] as const)('runs until %s reaches its precision, up to a maximum number of trials', (until, precision) => {
    const request = requestOf({ ...DEFAULT_OPTIONS, until, mostTrials: 700 });
    expect(measurementRequestSchema.parse(request)).toMatchObject({ trials: 700, precision });
  });

  it('without elections ends after a fixed number of trials, whatever another kind had set', () => {
    const request = requestOf({ ...DEFAULT_OPTIONS, kind: 'steady', until: 'split' });
    expect(request).toMatchObject({ kind: 'steady', trials: 100 });
    expect(request).not.toHaveProperty('precision');
  });

  it('has a text description', () => {
    expect(taskInWords({ ...DEFAULT_OPTIONS, until: 'trials', trials: 1 })).toBe('1 leader crash');
    expect(taskInWords(asMeasured({ ...DEFAULT_OPTIONS, kind: 'cold-start' }, undefined))).toBe(
      '100 cold starts',
    );
    expect(taskInWords({ ...DEFAULT_OPTIONS, until: 'split' })).toBe('leader crashes to ± 2.0%');
    expect(taskInWords({ ...DEFAULT_OPTIONS, until: 'p99' })).toBe('leader crashes to ± 5 ms');
  });

  it('reports in advance what the cluster lacks', () => {
    expect(unfit({ kind: 'workload' }, DEFAULT_SETTINGS)).toMatch(/needs clients/);
    expect(unfit({ kind: 'workload' }, LOADED)).toBeNull();
    expect(unfit({ kind: 'leader-crash' }, { ...LOADED, nodes: 2 })).toMatch(/fewer than three/);
    expect(unfit({ kind: 'steady' }, { ...LOADED, nodes: 2 })).toBeNull();
  });
});
