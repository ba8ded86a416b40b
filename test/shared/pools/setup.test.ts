import { describe, expect, it } from 'vitest';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { ASSUMED_WRITE, withFlush } from '../../../src/shared/experiment/chargedWrites';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { restated } from '../../../src/shared/experiment/liveSettings';
import { clusterKey } from '../../../src/shared/pools/design';
import { beyondSetup, experimentOf, NO_FAULTS, sameSetup, setupOf } from '../../../src/shared/pools/setup';

const fixed = (ms) => ({ kind: 'fixed', ms });
const setupWith = (change) => ({
  settings: { ...FIRST_SETTINGS, ...change },
  system: undefined,
  own: NO_FAULTS,
});
const STALLS = { perDay: 3, duration: fixed(400) };

const METHODS = {
  'a process per node': (setup) => experimentOf(setup),
  'fast mode': (setup) =>
    withFlush({ ...experimentOf(setup), fast: true }, false, setup.settings.persist ?? null),
  'fast mode with flushes': (setup) => ({ ...experimentOf(setup), fast: true }),
};

describe.each(Object.entries(METHODS))('a run with %s', (_, measure) => {
  it.each([
    {},
    { persist: fixed(0) },
    { persist: ASSUMED_WRITE },
    { persist: { kind: 'lognormal', medianMs: 12, sigma: 0.8 } },
    { durability: 'os' },
    { durability: 'os', persist: fixed(5) },
    { durability: 'memory', persist: fixed(5) },
    { stalls: STALLS, writesPerSecond: 0 },
  ])('of %j belongs to those settings, and to none with another disk', (change) => {
    const [setup, other] = [setupWith(change), setupWith({ ...change, persist: fixed(7) })];
    const run = experimentSchema.parse(measure(setup));
    expect(beyondSetup(run)).toEqual([]);
    expect(clusterKey(setupOf(run))).toBe(clusterKey(setup));
    expect(sameSetup(setupOf(restated(run, setup.settings)), setup)).toBe(true);
    expect(sameSetup(setupOf(restated(run, other.settings)), other)).toBe(false);
  });
});

it.each([
  [fixed(0), fixed(0)],
  [ASSUMED_WRITE, undefined],
])('a simulation with writes of %j gives Live a write time of %j', (persist, stated) => {
  const run = experimentSchema.parse({ engine: 'simulation', environment: { persist } });
  expect(setupOf(restated(run, FIRST_SETTINGS)).settings.persist).toEqual(stated);
});

it('a write rate of 0 is another setup than an assumed one', () => {
  expect(sameSetup(setupWith({ writesPerSecond: 0 }), setupWith({}))).toBe(false);
});
