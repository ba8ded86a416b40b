// @module-tag slow
import { expect, it } from 'vitest';
import { survivesPauseMs } from '../../../src/lab/predict/spurious/stallModel';
import { SYSTEMS } from '../../../src/shared/systems';
import { heartbeatsOnly, meanContactMs } from '../../../src/shared/systems/elections';
import { timeoutOf } from '../../../src/tools/advisor/candidates';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { delay, requestFor, type Given } from './requests';

const LONG = 'cfg.HeartbeatTimeout = 10 * time.Second\ncfg.ElectionTimeout = 10 * time.Second';
const servers = (...multipliers: number[]) =>
  multipliers
    .map(
      (value, i) =>
        `# host ${i}\nnode_name = "s${i}"\nserver = true\nperformance { raft_multiplier = ${value} }`,
    )
    .join('\n');
const perDay = ({ point }) => point.outlook.spurious.perDay;

it.each([
  ['consul', 'performance { raft_multiplier = 10 }', 75, 4900],
  ['vault', 'storage "raft" { performance_multiplier = 10 }', 75, 4900],
  ['nomad', 'server { raft_multiplier = 10 }', 750, 4000],
  ['hashicorp-raft', LONG, 75, 400],
  ['hashicorp-raft', `${LONG}\ncfg.CommitTimeout = 200 * time.Millisecond`, 300, 100],
  ['hashicorp-raft', 'HeartbeatTimeout: 200ms\nElectionTimeout: 200ms\nLeaderLeaseTimeout: 100ms', 30, 70],
] as const)(
  '%s with %j is heard every %d ms, and survives a pause of %d ms',
  (id, text, everyMs, pauseMs) => {
    const { elections } = SYSTEMS[id].read(text) as never;
    expect([meanContactMs(elections), survivesPauseMs(elections)]).toEqual([everyMs, pauseMs]);
  },
);

it('a Consul leader at multiplier 10 keeps followers at 1, even with slow writes, and they are still made equal', () => {
  const present = servers(10, 1, 1);
  const advice = systemAdvice(requestFor('consul', { present }));
  expect(perDay(advice.present)).toBeLessThan(0.001);
  expect(advice.advised.setting.inShort).toBe('raft_multiplier 1');
  expect(advice.why.join()).toContain('stable only thanks to the AppendEntries');
  expect(perDay(systemAdvice(requestFor('consul', { present, persist: delay('600') })).present)).toBeLessThan(
    0.001,
  );
});

it('a Nomad leader’s AppendEntries are judged against its own lease, not that of a faster server', () => {
  const present = [7, 1, 1].map(
    (value, i) => `# host ${i}\nname = "s${i}"\nserver { raft_multiplier = ${value} }`,
  );
  const advice = systemAdvice(requestFor('nomad', { present: present.join('\n') }));
  expect(advice.present.point.outlook.survivesPauseMs).toBe(300);
  expect(perDay(advice.present)).toBeLessThan(0.001);
});

it('a lease that only AppendEntries renew holds with a fast disk, and is lost behind slow writes', () => {
  const withWrites = (ms: string) =>
    systemAdvice(requestFor('hashicorp-raft', { present: LONG, persist: delay(ms) }));
  const [fast, slow] = [withWrites('5'), withWrites('600')];
  expect(perDay(fast.present)).toBeLessThan(0.001);
  expect(slow.present.point.outlook.spurious.disk).toBeGreaterThan(1440);
  for (const { advised } of [fast, slow]) {
    expect(advised.setting.inShort).toContain('LeaderLeaseTimeout 5000 ms');
    expect(perDay(advised)).toBeLessThan(0.001);
  }
});

it.each<[Given, number]>([
  [{ stall: delay('2000') }, 7000],
  [{ stall: delay('380'), present: 'performance { raft_multiplier = 1 }' }, 2000],
  [{ stall: delay('exponential:400'), present: 'performance { raft_multiplier = 1 }' }, 5000],
  [{ stall: delay('800'), goal: { p99DowntimeMs: 9000 } }, 3000],
])('the advice for %j holds on heartbeats alone', (given, timeoutMs) => {
  const { advised } = systemAdvice(requestFor('consul', given));
  expect(timeoutOf(advised.setting)).toBe(timeoutMs);
  const stall = given.stall?.delay;
  if (stall?.kind === 'fixed')
    expect(survivesPauseMs(heartbeatsOnly(advised.setting.elections))).toBeGreaterThan(stall.ms);
});

it('AppendEntries that are late on a slow link add no elections, as heartbeats have their own connection', () => {
  const given = { present: 'performance_multiplier = 2', latency: delay('lognormal:60:0.8') };
  expect(systemAdvice(requestFor('vault', given)).verdict).toBe('keep');
});

it.each(['performance_multiplier = 1', 'performance_multiplier = 2'])(
  'a downtime goal that only AppendEntries would allow is not met from %s',
  (present) => {
    const advice = systemAdvice(
      requestFor('vault', { present, stall: delay('800'), goal: { p99DowntimeMs: 6000 } }),
    );
    expect(advice).toMatchObject({ verdict: 'fix-stalls', change: [] });
    expect(advice.why.join()).toContain('On heartbeats alone, the shortest timeout that is stable');
  },
);

it('a CommitTimeout stays in the advised text, and one without a value is named but not refused', () => {
  const adviceWith = (value: string) =>
    systemAdvice(requestFor('hashicorp-raft', { present: `${LONG}\ncfg.CommitTimeout = ${value}` }));
  const read = adviceWith('2 * time.Second');
  expect(perDay(read.present)).toBeGreaterThan(1440);
  expect(read.advised.setting.text).toContain('config.CommitTimeout = 2000 * time.Millisecond');
  expect(adviceWith('options.Commit').origin.join()).toContain('so 50 ms is assumed');
});
