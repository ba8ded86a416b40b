import { describe, expect, it } from 'vitest';
import { changePlan } from '../../../src/tools/advisor/changePlan';
import { SystemJudge } from '../../../src/tools/advisor/systemJudge';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { SYSTEMS, type SystemId } from '../../../src/shared/systems';
import { waitQuantile } from '../../../src/shared/systems/elections';
import type { SystemSetting } from '../../../src/shared/systems/system';
import { requestFor } from './requests';

const settingOf = (system: SystemId, text: string): SystemSetting => {
  const read = SYSTEMS[system].read(text);
  if ('problem' in read) throw new Error(read.problem);
  return read;
};

describe('the rollout plan for a configuration change', () => {
  const judge = new SystemJudge(requestFor('etcd', { nodes: 5 }), SYSTEMS.etcd.installed);
  const planFor = (system: SystemId, from: string, to: string) =>
    changePlan(SYSTEMS[system], settingOf(system, from), settingOf(system, to), judge);

  it('has one step if old and new timeouts are compatible, and none if nothing changes', () => {
    const from = 'heartbeat-interval=100 election-timeout=1000';
    const steps = planFor('etcd', from, 'heartbeat-interval=80 election-timeout=800');
    expect(steps.map(({ setting }) => setting.text)).toEqual([
      '--heartbeat-interval=80 --election-timeout=800 --pre-vote=true',
    ]);
    expect(planFor('etcd', from, from)).toEqual([]);
  });

  it.each([
    ['heartbeat-interval=500 election-timeout=5000', 'heartbeat-interval=10 election-timeout=100'],
    ['heartbeat-interval=10 election-timeout=100', 'heartbeat-interval=500 election-timeout=5000'],
  ])('has an intermediate step if one side’s heartbeat exceeds the other’s timeout: %s', (from, to) => {
    const steps = planFor('etcd', from, to);
    expect(steps.length).toBeGreaterThan(1);
    for (const { spurious } of steps) expect(spurious.perDay).toBeLessThan(1);
    const settings = [settingOf('etcd', from), ...steps.map(({ setting }) => setting)];
    for (const [i, { elections }] of settings.slice(1).entries()) {
      const before = settings[i]!.elections;
      expect(waitQuantile(elections.follower, 0)).toBeGreaterThan(before.heartbeatMs);
      expect(waitQuantile(before.follower, 0)).toBeGreaterThan(elections.heartbeatMs);
    }
  });

  it('never lets a TiKV leader’s read lease outlast the followers’ timeout', () => {
    const { advised, present, change } = systemAdvice(requestFor('tikv', { goal: { p99DowntimeMs: 500 } }));
    const settings = [present.setting, ...change.map(({ setting }) => setting)];
    expect(change.length).toBeGreaterThan(1);
    expect(settings.at(-1)).toEqual(advised.setting);
    for (const [i, { elections }] of settings.slice(1).entries()) {
      const before = settings[i]!.elections;
      expect(before.readLeaseMs).toBeLessThanOrEqual(waitQuantile(elections.follower, 0));
      expect(elections.readLeaseMs).toBeLessThanOrEqual(waitQuantile(before.follower, 0));
    }
  });

  it('at most doubles the timer of OVSDB per step', () => {
    const steps = planFor('ovsdb', 'election-timer=1000', 'election-timer=9000');
    expect(steps.map(({ setting }) => setting.timing.electionTimeoutMinMs)).toEqual([2000, 4000, 8000, 9000]);
  });

  it('has several steps if one key sets both the timeout and the heartbeat', () => {
    const keys = (ms: number): string =>
      ['HeartbeatTimeout', 'ElectionTimeout', 'LeaderLeaseTimeout']
        .map((key, i) => `${key} = ${i === 2 ? ms / 2 : ms} * time.Millisecond`)
        .join('\n');
    const steps = planFor('hashicorp-raft', keys(10_000), keys(400));
    expect(steps.length).toBeGreaterThan(1);
    for (const { spurious } of steps) expect(spurious.perDay).toBeLessThan(1);
  });
});
