// @module-tag slow
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { remedyFor } from '../../../src/tools/diagnose/remedy/remedy';
import type { Findings, OtherFile } from '../../../src/shared/diagnosis/findings';
import { lossy, ONE_WAY_LOSS, pings } from '../../shared/delays/pings';
import { election, findingsOf, HOUR_MS, lasting, stalled, START_MS } from './findings';

const NO_SETTINGS: Pick<Findings, 'settings'> = { settings: { evidence: [] } };
const sample = (path: string): OtherFile => ({
  name: basename(path),
  text: readFileSync(new URL(`../../fixtures/${path}`, import.meta.url), 'utf8'),
});

describe('a longer timeout', () => {
  it('comes second for one stall in a short log, with its cost and without a daily rate', () => {
    const { headline, change, advice, notes, actions } = remedyFor(findingsOf([stalled(3000)]), []);
    expect(headline).toContain(actions[0]!.text);
    expect(headline).toMatch(
      /^Fix the disk of m1: .* only if stalls recur: with them, this election would not have happened, but a real crash would cost about 4\.\d s more\.$/,
    );
    expect(change).toMatchObject({ prevented: [1], survivesPauseMs: 4000, isFallback: true });
    expect(change?.steps.at(-1)).toBe('--heartbeat-interval=500 --election-timeout=5000 --pre-vote=true');
    expect(advice?.request.evidence).toEqual({
      sources: expect.objectContaining({ stallRate: 'assumed' }) as object,
      loggedPauses: { stalls: 1, elections: 1, isSync: true },
    });
    expect(notes.join()).toContain('no daily rate');
  });

  it.each([
    ['one stall that less than triples the cost of a crash', [1200]],
    ['two stalls', [2800, 3000]],
  ])('comes first for %s', (_, lengthsMs) => {
    const { headline, change } = remedyFor(findingsOf(lengthsMs.map((ms) => stalled(ms))), []);
    expect(headline).toMatch(
      /^With election-timeout \d+ ms .* would not have happened; a real crash would cost/,
    );
    expect(change?.isFallback).toBe(false);
  });

  it('counts only the elections that it rules out, and passes their rate to the advisor', () => {
    const others = [election('crash'), election('unknown'), election('leader-stall'), stalled(45_000)];
    const stalls = [1200, 1500, 2000, 2500, 3400].map((ms) => stalled(ms));
    const { headline, change, advice, notes } = remedyFor(
      findingsOf([...stalls, ...others], lasting(3 * HOUR_MS)),
      [],
    );
    expect(headline).toContain('5 of these 9 elections would not have happened');
    expect(change?.prevented).toEqual([1, 2, 3, 4, 5]);
    expect(advice?.request.evidence?.observed).toEqual({ perDay: 48, forMs: 3 * HOUR_MS });
    expect(advice?.request.environment.stalls.perDay).toBeCloseTo((5 * 8) / 3);
    expect(notes.join()).toMatch(
      /1 election followed a stall of 45 s.*1 election followed a stall whose exact length/,
    );
  });

  it('covers the upper bound of an inferred stall, with headroom', () => {
    const { change } = remedyFor(findingsOf([stalled(3000, 'inferred')]), []);
    expect(change?.survivesPauseMs).toBeGreaterThanOrEqual(3600);
  });

  it('is not advised again once it has been applied', () => {
    const present = '--election-timeout=5000 --heartbeat-interval=500';
    const { headline, change } = remedyFor(findingsOf([stalled(3000)]), [], { present });
    expect([headline, change]).toEqual([
      'Keep the current settings: with them, this election would not have happened.',
      null,
    ]);
  });

  it('comes with PreVote where the logs show that it is off', () => {
    const settings = { electionTimeoutMs: 1000, heartbeatMs: 100, preVote: false, evidence: [] };
    expect(remedyFor(findingsOf([stalled(2000)], { version: '3.4.23', settings }), []).headline).toContain(
      ' and PreVote, this election',
    );
  });

  it.each([
    ['consul', '1.7.3', { multiplier: 1 }, 'raft_multiplier 1', /raft_multiplier = \d/],
    ['nomad', null, { electionTimeoutMs: 2000 }, 'raft_multiplier 2', /raft_multiplier = \d/],
    [
      'vault',
      '1.19.0',
      { multiplier: 1, preVote: true },
      'performance_multiplier 1',
      /performance_multiplier = \d/,
    ],
    [
      'hashicorp-raft',
      null,
      { electionTimeoutMs: 1500 },
      'HeartbeatTimeout 1500 ms',
      /config.HeartbeatTimeout/,
    ],
    ['ovsdb', '3.1.0', { electionTimeoutMs: 1500 }, 'election timer 1500 ms', /change-election-timer/],
    [
      'k3s',
      '1.29.3+k3s1',
      { electionTimeoutMs: 1000, heartbeatMs: 100 },
      'election-timeout 1000 ms',
      /etcd-arg/,
    ],
  ] as const)('is written in the configuration keys of %s', (system, version, logged, current, advised) => {
    const findings = findingsOf([stalled(2000, 'process')], {
      system,
      version,
      settings: { ...logged, evidence: [] },
    });
    const remedy = remedyFor(findings, []);
    expect(remedy.current?.setting.inShort).toContain(current);
    expect(remedy.current?.source).toBe('logs');
    expect(remedy.change?.steps.at(-1)).toMatch(advised);
    expect(remedy.change?.survivesPauseMs).toBeGreaterThanOrEqual(2000);
  });
});

describe('no timeout change is advised', () => {
  const unknown = election('unknown', { wouldDecide: 'The log of m1 would settle this.' });
  it.each([
    ['without elections', findingsOf([]), /^These logs give no reason/, /^$/],
    [
      'after a crash',
      findingsOf([election('crash')]),
      /^No timeout would have prevented this/,
      /why m1 ended/,
    ],
    [
      'after a partition',
      findingsOf([election('partition')]),
      /^Check the network between m1/,
      /network between m1/,
    ],
    [
      'for unknown causes',
      findingsOf(Array(30).fill(unknown), lasting(HOUR_MS)),
      /^Find the cause/,
      /log of m1/,
    ],
    ['for a very long stall', findingsOf([stalled(45_000)]), /no reasonable timeout/, /Fix the disk of m1/],
    [
      'for a stall of unknown length',
      findingsOf([election('leader-stall')]),
      /do not show which/,
      /why m1 stalled/,
    ],
    [
      'for a stall that the settings survive',
      findingsOf([stalled(500)]),
      /do not show which/,
      /Fix the disk/,
    ],
    [
      'for NATS',
      findingsOf([election('follower-stall'), stalled(6000)], { system: 'nats', ...NO_SETTINGS }),
      /has no timeout settings/,
      /NATS has no PreVote/,
    ],
  ])('%s', (_, findings, headline, action) => {
    const remedy = remedyFor(findings, []);
    expect(remedy).toMatchObject({ change: null, replay: null });
    expect(remedy.headline).toMatch(headline);
    expect(remedy.actions.map(({ text }) => text).join()).toMatch(action);
  });

  it('where the settings were already raised after the elections', () => {
    const settings = {
      electionTimeoutMs: 5000,
      heartbeatMs: 500,
      changedAtMs: START_MS + 30_000,
      evidence: [],
    };
    const { headline, change } = remedyFor(
      findingsOf([stalled(3000), election('shutdown')], { settings }),
      [],
    );
    expect(change).toBeNull();
    expect(headline).toBe(
      'Keep the current settings: with them, 1 of these 2 elections would not have happened.',
    );
  });

  it('for a long stall whose length is only an upper bound, without calling it too long', () => {
    expect(remedyFor(findingsOf([stalled(45_000, 'inferred')]), []).headline).toMatch(
      /do not show which timeout/,
    );
  });

  it('if a follower deposed the leader, and PreVote is advised first', () => {
    const headline = (member: string) =>
      remedyFor(
        findingsOf([election('partition', { member })], { settings: { preVote: false, evidence: [] } }),
        [],
      ).headline;
    expect(headline('m3')).toMatch(/^Enable PreVote: in this election/);
    expect(headline('m1')).toMatch(/^Check the network/);
  });

  it('after a partition, but PreVote is advised if it is off', () => {
    const partition = (preVote: boolean) =>
      remedyFor(findingsOf([election('partition')], { settings: { preVote, evidence: [] } }), []).actions[0]
        ?.text;
    expect(partition(false)).toMatch(/PreVote is off.*--pre-vote=true/);
    expect(partition(true)).not.toContain('PreVote');
  });
});

describe('the current settings', () => {
  const file = (text: string, name = 'etcd.env'): OtherFile => ({ name, text });

  it('are marked as assumed if no input shows them', () => {
    const { current, headline, notes } = remedyFor(
      findingsOf([stalled(3000)], { ...NO_SETTINGS, clusterSize: null }),
      [],
    );
    expect(current?.source).toBe('assumed');
    expect(headline).toContain('than with the assumed settings');
    expect(notes.join()).toMatch(/defaults of etcd are assumed.*assumes 3 voting members/);
  });

  it('come from a file, whose syntax the advice keeps', () => {
    const remedy = remedyFor(findingsOf([stalled(3000)], NO_SETTINGS), [file('ETCD_ELECTION_TIMEOUT=2000')]);
    expect(remedy.current).toMatchObject({ source: 'file', survivesPauseMs: 1800 });
    expect(remedy.change?.steps.at(-1)).toContain('ETCD_ELECTION_TIMEOUT=5000');
    expect(remedy.otherFiles).toMatchObject([{ usedAs: 'configuration' }]);
  });

  it('keep the version from the logs when the file is JSON', () => {
    const findings = findingsOf([], { system: 'consul', version: '1.7.3', ...NO_SETTINGS });
    const { current } = remedyFor(findings, [file('{ "performance": { "raft_multiplier": 2 } }')]);
    expect(current?.setting.inShort).toBe('raft_multiplier 2, no pre-vote (by version)');
  });

  it('come from the logs if a file contradicts them, and the conflict is reported', () => {
    const remedy = remedyFor(findingsOf([stalled(3000)]), [file('ETCD_ELECTION_TIMEOUT=5000')]);
    expect(remedy.current).toMatchObject({ source: 'logs', survivesPauseMs: 800 });
    expect(remedy.notes[0]).toMatch(
      /^etcd.env sets election-timeout 5000 ms.* the logs show election-timeout 1000 ms/,
    );
    expect(remedy.otherFiles).toMatchObject([{ usedAs: null }]);
  });

  it('are the shortest of the servers in one file, even if the logs are from another server', () => {
    const findings = findingsOf([], {
      settings: { electionTimeoutMs: 5000, heartbeatMs: 100, evidence: [] },
    });
    const { current, notes } = remedyFor(findings, [
      file('etcd --name a --election-timeout 5000\netcd --name b'),
    ]);
    expect(current?.survivesPauseMs).toBe(800);
    expect(notes[0]).toMatch(/On b: election-timeout 1000 ms.* On a: election-timeout 5000 ms/);
  });

  it.each([
    ['/tmp/consul.d/zz.hcl', 'raft_multiplier 2'],
    ['C:\\consul.d\\consul.hcl.bak', 'raft_multiplier 10'],
  ])('come from the files that a server loads, which may include %s', (path, inShort) => {
    const files = [
      file('performance { raft_multiplier = 2 }', path),
      file('performance { raft_multiplier = 10 }', '/tmp/consul.d/consul.hcl'),
    ];
    const { current } = remedyFor({ ...findingsOf([], NO_SETTINGS), system: 'consul' }, files);
    expect(current?.setting.inShort).toBe(inShort);
  });

  it('are the shorter ones of two files', () => {
    const files = [file('ETCD_ELECTION_TIMEOUT=5000', 'a'), file('ETCD_ELECTION_TIMEOUT=2000', 'b')];
    expect(remedyFor(findingsOf([], NO_SETTINGS), files).notes).toEqual([
      'a and b set different timeouts. The shorter one, in b, is used. Leave it out if the other overrides it.',
    ]);
  });

  it.each([
    ['b', 800],
    ['a', 4800],
  ])('count the defaults in a second file only if it is another server’s: %s', (name, pauseMs) => {
    const files = [file('ETCD_NAME=a\nETCD_ELECTION_TIMEOUT=5000', 'one'), file(`ETCD_NAME=${name}`, 'two')];
    expect(remedyFor(findingsOf([], NO_SETTINGS), files).current?.survivesPauseMs).toBe(pauseMs);
  });

  it('come from the user if given, combined with those in the logs', () => {
    const findings = findingsOf([], {
      settings: { electionTimeoutMs: 2000, heartbeatMs: 200, evidence: [] },
    });
    const overridden = remedyFor(findings, [], { present: 'election-timeout=3000' });
    expect(overridden.current?.source).toBe('given');
    expect(overridden.notes[0]).toContain('Yours is used');
    expect(remedyFor(findings, [], { present: 'pre-vote=false' }).current?.setting.inShort).toBe(
      'election-timeout 2000 ms, heartbeat-interval 200 ms, no pre-vote',
    );
    expect(() => remedyFor(findings, [], { present: 'election-timeout=10' })).toThrow(/at least 5/);
  });
});

it('an absence of elections counts as an observation only with the logs of all members', () => {
  const observed = (clusterSize: number) =>
    remedyFor(findingsOf([], { ...lasting(HOUR_MS), clusterSize }), []).advice?.request.evidence?.observed;
  expect([observed(3), observed(5)]).toEqual([{ perDay: 0, forMs: HOUR_MS }, undefined]);
});

describe('files other than logs', () => {
  it('are each used or explained', () => {
    const files = [
      'advise/disk/etcd-healthy.metrics',
      'advise/disk/etcd-slow-disk.metrics',
      'predict/ping/ping-output.txt',
      'advise/disk/fio-no-sync.txt',
    ].map(sample);
    const { otherFiles, advice } = remedyFor(findingsOf([]), [
      ...files,
      { name: 'core', text: null },
      { name: 'todo.txt', text: '1\n2\n3\n' },
    ]);
    expect(Object.fromEntries(otherFiles.map(({ name, usedAs }) => [name, usedAs]))).toEqual({
      'etcd-healthy.metrics': null,
      'etcd-slow-disk.metrics': 'disk',
      'ping-output.txt': 'network',
      'fio-no-sync.txt': null,
      core: null,
      'todo.txt': null,
    });
    expect(advice?.request.evidence?.sources).toMatchObject({ persist: 'measured', latency: 'measured' });
  });

  it('give the loss of a ping file that is not the slowest', () => {
    const far = { name: 'far.txt', text: '64 bytes from 192.0.2.2: icmp_seq=1 ttl=57 time=30 ms' };
    const near = { name: 'near.txt', text: pings('192.0.2.1', lossy(2)) };
    expect(remedyFor(findingsOf([]), [far, near]).advice?.request.environment).toMatchObject({
      latency: { samplesMs: [15] },
      loss: ONE_WAY_LOSS,
    });
  });

  it('can prompt a change, without a claim that it prevents any election in the logs', () => {
    const { headline, change } = remedyFor(findingsOf([election('crash')]), [
      sample('advise/disk/etcd-slow-disk.metrics'),
    ]);
    expect(change?.prevented).toEqual([]);
    expect(headline).toMatch(/^The advisor recommends .* do not show that this would have prevented any/);
  });

  it('of another system are not used', () => {
    const findings = findingsOf([], { system: 'consul', version: null, ...NO_SETTINGS });
    const { otherFiles } = remedyFor(findings, [
      sample('advise/disk/etcd-slow-disk.metrics'),
      sample('advise/configuration/vault/vault.hcl'),
    ]);
    expect(otherFiles.map(({ usedAs }) => usedAs)).toEqual([null, null]);
  });
});
