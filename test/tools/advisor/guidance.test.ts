// @module-tag slow
import { describe, expect, it } from 'vitest';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { oneWay } from '../../../src/shared/predict/adviceInputs';
import { SYSTEMS, systemIdSchema, type SystemId } from '../../../src/shared/systems';
import { requestFor, type Given } from './requests';

const guidanceFor = (system: SystemId, given?: Given): string =>
  systemAdvice(requestFor(system, given)).guidance.join('\n');
const roundTrip = (ms: number, p99Ms?: number): Given => ({ latency: { delay: oneWay(ms, p99Ms) } });

it.each(systemIdSchema.options.filter((id) => id !== 'consul'))(
  'the defaults of %s on a fast network depart from no guideline',
  (system) => {
    expect(guidanceFor(system, roundTrip(1))).toBe('');
  },
);

describe('etcd’s rule of ten round trips', () => {
  it('is named with both timeouts and the reason where the advice is shorter', () => {
    expect(guidanceFor('etcd', roundTrip(350))).toMatch(
      /ten round trips\. The advice is a timeout of 1000 ms, not 3500 ms, because it meets the goals/,
    );
    expect(guidanceFor('etcd', { ...roundTrip(130), goal: { p99DowntimeMs: 4000 } })).toContain(
      '700 ms, not 1300 ms, because the latter misses your goal',
    );
  });

  it('is not named where the advice follows it', () => {
    expect(guidanceFor('etcd', roundTrip(100))).toBe('');
  });

  it('applies to the slowest link between sites, and to embedded etcd', () => {
    const request = requestFor('k3s');
    const environment = { ...request.environment, places: parsePlaces('a+a+b@600') };
    expect(systemAdvice({ ...request, environment }).guidance[0]).toContain('5000 ms, not 6000 ms');
  });
});

it('etcd’s heartbeat guideline is named only for a known round trip', () => {
  const observed = { perDay: 12 };
  expect(guidanceFor('etcd', roundTrip(350))).toContain('100 ms at a round trip of 350 ms');
  expect(guidanceFor('etcd', { ...roundTrip(2), observed })).toContain('300 ms at a round trip of 2.0 ms');
  expect(guidanceFor('etcd', { observed })).toBe('');
});

it('Consul’s production multiplier is named with its gain and cost, unless the advice is that multiplier', () => {
  expect(guidanceFor('consul')).toMatch(
    /raft_multiplier 1 for production.*5000 ms, not 1000 ms.*p99 downtime of 2\d{3} ms.*pause of 400 ms instead of 2400 ms/,
  );
  expect(guidanceFor('consul', { observed: { perDay: 0.5 } })).toContain('would not keep the leader stable');
  expect(guidanceFor('consul', { present: 'raft_multiplier = 1' })).toBe('');
});

it.each([
  ['vault', 'performance_multiplier at 5'],
  ['rabbitmq', 'leaving the poll interval alone'],
] as const)('a timeout of %s below its default departs from the vendor’s advice', (system, words) => {
  expect(guidanceFor(system, { goal: { p99DowntimeMs: 6000 } })).toContain(words);
});

it.each([
  ['consul', roundTrip(49, 99), roundTrip(50, 99), 'under 50 ms on average'],
  ['consul', roundTrip(20, 99), roundTrip(20, 100), 'under 100 ms at p99'],
  ['nomad', roundTrip(9), roundTrip(10), 'under 10 ms'],
  ['vault', roundTrip(7), roundTrip(8), 'under 8 ms'],
  ['redpanda', roundTrip(49), roundTrip(50), 'under 50 ms'],
  ['rabbitmq', roundTrip(50, 100), roundTrip(50, 101), 'above 100 ms'],
  ['rabbitmq', {}, { loss: 0.01 }, '1.0% loss'],
  ['kafka', roundTrip(49), roundTrip(50), 'across data centers'],
  ['k3s', roundTrip(9), roundTrip(10), 'one location'],
  ['etcd', roundTrip(50), { ...roundTrip(50), present: 'controlPlaneHardwareSpeed: Standard' }, 'Red Hat'],
] as const)('the network limit of %s is named only beyond it (%#)', (system, within, beyond, words) => {
  expect(guidanceFor(system, within)).not.toContain(words);
  expect(guidanceFor(system, beyond)).toContain(words);
});

it('every text that a refusal offers for turning PreVote off does so', () => {
  const offered = Object.values(SYSTEMS).filter(({ preVoteOff }) => preVoteOff !== undefined);
  expect(offered).toHaveLength(7);
  for (const system of offered)
    expect(system.read(system.preVoteOff!), system.id).toMatchObject({ elections: { preVote: false } });
});
