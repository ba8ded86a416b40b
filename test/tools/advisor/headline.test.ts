// @module-tag slow
import { beforeEach, describe, expect, it } from 'vitest';
import { survivesPauseMs } from '../../../src/lab/predict/spurious/stallModel';
import { SYSTEMS, systemIdSchema } from '../../../src/shared/systems';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { delay, requestFor } from './requests';
import { useSmallSamples } from './smallSamples';

beforeEach(() => {
  useSmallSamples(200);
});

const STALLS = { stall: delay('12000') };
const changedLines = (text, before) => text.split(/\n| (?=--)/).filter((line) => !before.includes(line));

describe.each(systemIdSchema.options.filter((id) => SYSTEMS[id].needs !== null))(
  'the headline for %s',
  (id) => {
    it.each([...new Set(['', SYSTEMS[id].preVoteOff ?? ''])])(
      'has every changed option of "%s"',
      (present) => {
        const { installed } = SYSTEMS[id];
        const pauseMs = 1.1 * survivesPauseMs(installed.elections);
        const advice = systemAdvice({ ...requestFor(id, { present: present || undefined }), pauseMs });
        const changed = changedLines(advice.change.at(-1)!.setting.text, advice.present.setting.text);
        const named = advice.headline.match(/\d+/g)!;
        const values = changed.flatMap((line) => /\d+(?=\D*$)/.exec(line)?.[0] ?? []);
        expect(values.length).toBeGreaterThan(0);
        // TiKV's highest tick count is exclusive, and the headline gives the last one that can be drawn.
        for (const value of values) {
          const at = named.findIndex(
            (one) => one === value || (id === 'tikv' && Number(one) + 1 === Number(value)),
          );
          expect(at, `${value} in ${advice.headline}`).not.toBe(-1);
          named.splice(at, 1);
        }
        expect(advice.headline.includes('turn on PreVote')).toBe(
          changed.some((line) => /pre-?vote/i.test(line)),
        );
      },
    );
  },
);

it.each([
  [
    'ETCD_ELECTION_TIMEOUT=1000 etcd --heartbeat-interval=100',
    '--heartbeat-interval=H --pre-vote=true\nETCD_ELECTION_TIMEOUT=T',
  ],
  [
    '[Service]\nEnvironment=ETCD_HEARTBEAT_INTERVAL=100\nExecStart=/usr/bin/etcd --election-timeout 1000',
    'Environment=ETCD_HEARTBEAT_INTERVAL=H\n--election-timeout=T --pre-vote=true',
  ],
  [
    'command:\n  - --election-timeout=1000\n  - --heartbeat-interval=100\nenv:\n  - name: ETCD_PRE_VOTE\n    value: "false"',
    '- --heartbeat-interval=H\n- --election-timeout=T\n- name: ETCD_PRE_VOTE\n  value: "true"',
  ],
  [
    'export ETCD_ELECTION_TIMEOUT=1000\nexec etcd --pre-vote',
    'export ETCD_HEARTBEAT_INTERVAL=H\nexport ETCD_ELECTION_TIMEOUT=T\n--pre-vote=true',
  ],
  [
    '# ETCD_ELECTION_TIMEOUT=500\netcd --election-timeout=1000',
    '--heartbeat-interval=H --election-timeout=T --pre-vote=true',
  ],
])('each of etcd’s options keeps its form in %j', (present, form) => {
  const { text, elections } = systemAdvice(requestFor('etcd', { present, ...STALLS })).advised.setting;
  const { heartbeatMs } = elections;
  expect(text).toBe(form.replace(/=H\b/, `=${heartbeatMs}`).replace(/=T\b/, `=${10 * heartbeatMs}`));
  expect(SYSTEMS.etcd.read(text)).toMatchObject({ elections });
});

describe('hashicorp/raft', () => {
  const present = 'cfg.HeartbeatTimeout = 4 * time.Second\ncfg.ElectionTimeout = 6 * time.Second';
  const adviceAt = (ms) => systemAdvice(requestFor('hashicorp-raft', { present, stall: delay(ms) }));

  it('gets only a longer lease where that suffices, which costs no downtime', () => {
    const { headline, advised, present: before } = adviceAt('2000');
    expect(headline).toBe(
      'Raise only the lease: HeartbeatTimeout 4000 ms, ElectionTimeout 6000 ms, LeaderLeaseTimeout 3500 ms',
    );
    expect(advised.point.outlook.p99DowntimeMs).toBe(before.point.outlook.p99DowntimeMs);
  });

  it('gets longer timeouts for a stall that the followers do not outlast with headroom', () => {
    expect(adviceAt('3200').headline).toMatch(/raise the timeouts/i);
  });
});
