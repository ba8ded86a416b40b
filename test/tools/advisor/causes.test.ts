// @module-tag slow
import { expect, it } from 'vitest';
import { ASSUMED_STALLS } from '../../../src/shared/cluster/machineSettings';
import { computeAdvice } from '../../../src/tools/advisor/computeAdvice';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { delay, requestFor, type Given } from './requests';

const present = 'HeartbeatTimeout: 90ms\nElectionTimeout: 90ms\nLeaderLeaseTimeout: 45ms';
const withShortTimeouts = (given: Given) => systemAdvice(requestFor('hashicorp-raft', { present, ...given }));
const stall = { delay: ASSUMED_STALLS.duration };
const goal = { p99DowntimeMs: 300 };

it('the same stalls are a finding if they were entered, and something to measure if not', () => {
  const entered = withShortTimeouts({ goal, stall });
  expect(entered).toMatchObject({
    verdict: 'fix-stalls',
    headline: 'Fix the stalls first: no setting meets the goals',
  });
  expect(entered.why.join()).toContain('The main cause is server stalls, given the assumed stall rate.');
  const assumed = withShortTimeouts({ goal });
  expect(assumed).toMatchObject({
    verdict: 'find-cause',
    headline: expect.stringMatching(/^Measure the stalls first.*assumed/),
  });
  expect(assumed.why.join()).not.toContain('main cause');
});

it.each<[Given, string]>([
  [{}, ', if your cluster has the assumed stall length and stall rate'],
  [{ stall }, ''],
  [{ observed: { perDay: 4 } }, ''],
])('a raise is conditional only if assumptions alone call for it: %j', (given, condition) => {
  const { headline, advised } = withShortTimeouts(given);
  expect(headline).toBe(`Raise the timeouts to ${advised.setting.inShort}${condition}`);
});

it('an assumed disk is not called slow', () => {
  const request = requestFor('consul', { persist: delay('5+1%:20000') });
  expect(systemAdvice(request).verdict).toBe('fix-disk');
  expect(systemAdvice({ ...request, evidence: { sources: {} } }).headline).toBe('Keep the defaults');
});

it.each<[Given, string, string]>([
  [{}, 'Stalls and slow disk syncs', 'assumed'],
  [{ persist: { ...delay('empirical:1/2'), facts: {} } }, 'Stalls', 'assumed'],
  [{ stall }, 'Stalls', 'entered'],
])('the warning on thin evidence follows the sources: %j', (given, what, source) => {
  expect(systemAdvice(requestFor('etcd', given)).warnings.join()).toContain(
    `${what} are a common cause of elections. Their length was ${source}, not measured`,
  );
});

const ownAdvice = (given: Given, current?) =>
  computeAdvice({ ...requestFor('etcd', given), system: undefined, current }).why.join(' ');

it('writes of 600 ms are not blamed on an assumed latency of 0.5 ms', () => {
  const why = ownAdvice({ persist: delay('600') });
  expect(why).toContain('mostly by replies that wait for slow writes');
  expect(why).not.toMatch(/assumed latency|network|late or lost/);
});

it('a heartbeat that outlasts the timeout is blamed on no input', () => {
  const why = ownAdvice({}, { minMs: 150, maxMs: 300, heartbeatMs: 400 });
  expect(why).toContain('even without any delay, loss or stall');
  expect(why).not.toMatch(/mostly|Measure/);
});

it.each<[Given, RegExp]>([
  [{ persist: delay('3000') }, /^Fix the disk first/],
  [{ latency: delay('1200') }, /^Fix the network first/],
])('replies that are too late on a bad day name what delays them: %j', (given, headline) => {
  const long = 'HeartbeatTimeout: 10s\nElectionTimeout: 10s\nLeaderLeaseTimeout: 5s';
  expect(systemAdvice(requestFor('hashicorp-raft', { present: long, ...given })).headline).toMatch(headline);
});

it('a lease that is shorter than any interval between messages is blamed on no input', () => {
  const present = 'HeartbeatTimeout: 10s\nElectionTimeout: 10s\nCommitTimeout: 2s';
  const why = systemAdvice(requestFor('hashicorp-raft', { present })).why.join(' ');
  expect(why).toContain('The settings themselves cause these elections');
  expect(why).not.toContain('Measure the network');
});

it('a round trip that outlasts every possible lease is not kept, and is blamed on the network', () => {
  const present = 'HeartbeatTimeout: 10s\nElectionTimeout: 10s\nLeaderLeaseTimeout: 10s';
  const advice = systemAdvice(requestFor('hashicorp-raft', { present, latency: delay('6000') }));
  expect(advice.headline).toBe('Fix the network first: no setting meets the goals');
  expect(advice.present.point.outlook.spurious.network).toBeGreaterThan(1440);
});
