import { expect, it } from 'vitest';
import { NO_FAULTS, type Setup } from '../../../src/renderer/state/cluster/setup';
import { curveAxis, isOnAxis, samplesOf } from '../../../src/renderer/state/subject/curveAxis';
import { NO_LOAD } from '../../../src/shared/cluster/load';
import {
  clusterSettingsSchema,
  DEFAULT_SETTINGS,
  type ClusterSettings,
} from '../../../src/shared/cluster/settings';
import { usualSettings } from '../../../src/shared/systems/measured';

const setup = (change: Partial<ClusterSettings> = {}): Setup => ({
  settings: { ...DEFAULT_SETTINGS, ...change },
  system: undefined,
  own: NO_FAULTS,
});
const axis = curveAxis(setup())!;

it('a run of another width is on the curve, however it spells the settings that are off', () => {
  expect(
    isOnAxis(axis, setup({ ...NO_LOAD, arrivals: 'even', leaseReads: false, electionTimeoutMaxMs: 180.1 })),
  ).toBe(true);
});

it.each<Partial<ClusterSettings>>([
  { electionTimeoutMinMs: 100 },
  { heartbeatMs: 50 },
  { nodes: 3 },
  { durability: 'os' },
  { loss: 0.01 },
  { preVote: true },
  { clientLoadPerSecond: 20 },
  { latency: { kind: 'fixed', ms: 1 } },
])('a run with %o is not', (change) => {
  expect(isOnAxis(axis, setup(change))).toBe(false);
});

it('nor is a run with a fault, or of another system', () => {
  expect(isOnAxis(axis, { ...setup(), own: { ...NO_FAULTS, down: [2] } })).toBe(false);
  expect(isOnAxis(axis, { ...setup(), system: 'etcd' })).toBe(false);
});

it('etcd varies its election timeout, within what it accepts; NATS has nothing to vary', () => {
  const etcd = curveAxis({ ...setup(usualSettings('etcd')), system: 'etcd' })!;
  expect(etcd.at(500)?.settings).toMatchObject({ electionTimeoutMinMs: 500, electionTimeoutMaxMs: 900 });
  expect(etcd.at(400)).toBeNull();
  expect(curveAxis({ ...setup(usualSettings('nats')), system: 'nats' })).toBeNull();
});

it.each([1, 150, 40_000])('samples only valid settings from a shortest timeout of %i ms', (ms) => {
  const along = curveAxis(setup({ electionTimeoutMinMs: ms, electionTimeoutMaxMs: ms }))!;
  const samples = samplesOf(along, along.endFor(0));
  expect(samples.length).toBeGreaterThan(3);
  for (const { settings } of samples) expect(clusterSettingsSchema.safeParse(settings).error).toBeUndefined();
});
