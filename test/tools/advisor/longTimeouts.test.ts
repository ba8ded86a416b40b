// @module-tag slow
import { beforeEach, expect, it } from 'vitest';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import type { SystemId } from '../../../src/shared/systems';
import { timeoutOf } from '../../../src/tools/advisor/candidates';
import { readConfiguration } from '../../../src/tools/advisor/configuration/readKeys';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { raftLab } from '../../main/cli/raftLab';
import { requestFor } from './requests';
import { useSmallSamples } from './smallSamples';

beforeEach(() => {
  useSmallSamples();
});

it.each<[SystemId, string, number]>([
  ['etcd', 'election-timeout=50000', 50_000],
  ['k3s', '--etcd-arg=election-timeout=40000', 40_000],
  ['hashicorp-raft', 'HeartbeatTimeout = 25s\nElectionTimeout = 25s\nLeaderLeaseTimeout = 12s', 25_000],
  ['vault', 'performance_multiplier = 60', 60_000],
  ['ovsdb', 'db-nb-election-timer=60000', 60_000],
  ['kafka', 'controller.quorum.fetch.timeout.ms=60000', 60_000],
  ['redpanda', 'election_timeout_ms=50000', 50_000],
  ['tikv', 'raft-election-timeout-ticks=50', 50_000],
])('a long timeout of %s is judged, also across sites', (id, present, timeoutMs) => {
  const request = requestFor(id, { present });
  const places = parsePlaces('us-east+us-west+london');
  const advice = systemAdvice({ ...request, environment: { ...request.environment, places } });
  expect([advice.verdict, timeoutOf(advice.present.setting)]).toEqual(['keep', timeoutMs]);
  expect(advice.leaders.map(({ commitMs }) => commitMs)).toEqual(Array(3).fill(expect.any(Number)));
});

it('a long timeout is raised within what the system accepts', () => {
  const request = requestFor('etcd', { present: 'election-timeout=32000' });
  const { setting, point } = systemAdvice({ ...request, pauseMs: 38_000 }).advised;
  expect(point.feasible).toBe(true);
  expect(timeoutOf(setting)).toSatisfy((ms: number) => ms > 38_000 && ms <= 50_000);
});

it.each<[SystemId, string, string]>([
  [
    'vault',
    'performance_multiplier = 61',
    'an election timeout of 61000 ms, and the lab supports at most 60000 ms',
  ],
  ['tikv', 'raft-max-election-timeout-ticks = 500', 'wait 499000 ms, and the lab supports at most 180000 ms'],
])('a refusal for %s names the limit that the setting breaks', (id, text, words) => {
  expect(readConfiguration(id, text)).toEqual({ problem: expect.stringContaining(words) });
});

it.each([
  ['etcd', 40_000, 30_000],
  ['ovsdb', 59_500, 59_000],
])(
  'a cluster of %s is refused with the longest timeout that it can have',
  async (id, tooLongMs, longestMs) => {
    const predict = (ms: number) => raftLab(`predict --trials 0 --system ${id} --election-timeout ${ms}`);
    expect((await predict(tooLongMs)).err).toContain(`an election timeout of at most ${longestMs} ms`);
    expect((await predict(longestMs)).code).toBe(0);
  },
);
