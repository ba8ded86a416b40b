import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Election } from '../../../src/shared/diagnosis/findings';
import {
  asFiles,
  findingsOf,
  incident,
  inShort,
  linesOf,
  WITH_LEADERS_ONLY,
  WITH_WON_TERMS,
} from './incidents';

async function lastElection(name: string, members?: readonly string[]): Promise<Election> {
  const entries = Object.entries(incident(name).logs).filter(([member]) => members?.includes(member) ?? true);
  return (await findingsOf(asFiles(Object.fromEntries(entries)))).elections.at(-1)!;
}

describe('with the logs of all members, diagnose explains the incident', () => {
  it.each(WITH_WON_TERMS.map((one) => [one.name, one] as const))('%s', async (_, { logs, truth, cause }) => {
    const { system, elections, unresolved, members, clusterSize } = await findingsOf(asFiles(logs));
    expect(elections.map(({ term, leader }) => ({ term, member: leader }))).toEqual(truth.leaders);
    const later = elections.filter((election) => election.cause !== 'startup');
    expect(later.map((election) => [election.cause, election.member])).toEqual(
      Array.from({ length: truth.electionsAfterStartup! }, () => [cause, truth.target!.member]),
    );
    expect({ system, unresolved, clusterSize }).toEqual({
      system: truth.system,
      unresolved: null,
      clusterSize: 3,
    });
    expect(members).toEqual(['m1', 'm2', 'm3'].map((name) => ({ name, hasLog: true })));
  });

  /** Their logs do not tell a stall from a partition or from the loss of a host. */
  const UNDECIDED = [
    'etcd35-followers-stall',
    'etcd35-hang-then-kill',
    'nats-follower-partition',
    'nats-stall',
    'ovsdb-followers-stall',
  ];

  it.each(WITH_LEADERS_ONLY.map((one) => [one.name, one] as const))(
    '%s',
    async (name, { logs, truth, cause }) => {
      const { system, elections } = await findingsOf(asFiles(logs));
      expect(system).toBe(truth.system);
      expect(elections[0]).toMatchObject({ leader: truth.leaderBefore, cause: 'startup' });
      expect(elections[1]?.cause).toBe(UNDECIDED.includes(name) ? 'unknown' : cause);
      expect(elections.at(-1)?.leader).toBe(truth.leaderAfter);
    },
  );
});

it('a slow fsync is reported with its duration, its log line and the time without a leader', async () => {
  const election = await lastElection('etcd-17');
  expect(election).toMatchObject({
    previousLeader: 'm1',
    stall: { member: 'm1', kind: 'disk', ms: 3001, wasLeader: true },
    leaderless: { ms: 1162, isLowerBound: false },
  });
  for (const { file, line, text } of election.evidence)
    expect(linesOf(incident('etcd-17').logs[file.replace('.log', '')]!)[line - 1]).toBe(text);
  expect(election.evidence.some(({ text }) => text.includes('slow fdatasync'))).toBe(true);
});

it('a late heartbeat is one stall, though it is logged for each peer, and does not blame the disk', async () => {
  const { stalls } = await findingsOf(asFiles(incident('etcd-01').logs));
  expect(stalls).toMatchObject([{ member: 'm2', kind: 'process', ms: 6106 }]);
});

it.each([
  ['consul-03', 6785],
  ['ovsdb-stall', 7000],
])('the stall that is inferred in %s is at least as long as the true one', async (name, trueMs) => {
  const { stall } = await lastElection(name);
  expect(stall?.kind).toBe('inferred');
  expect(stall?.ms).toBeGreaterThanOrEqual(trueMs);
  expect(stall?.ms).toBeLessThan(trueMs + 3000);
});

it.each([
  ['etcd-03', '00:47.787'],
  ['etcd-16', '01:27.493'],
  ['etcd-01', '00:27.577'],
  ['consul-02', '01:50.465'],
  ['consul-03', '02:10.815'],
  ['consul-04', '02:33.282'],
  ['vault-02', '51:35.801'],
])('the time without a leader in %s agrees with the moment of the fault', async (name, minuteAndSecond) => {
  const { atMs, leaderless } = await lastElection(name);
  const trueMs = atMs! - Date.parse(`${new Date(atMs!).toISOString().slice(0, 14)}${minuteAndSecond}Z`);
  expect(leaderless!.ms).toBeLessThan(trueMs + 150);
  expect(leaderless!.ms).toBeGreaterThan(leaderless!.isLowerBound ? 0 : trueMs - 150);
});

it('two simultaneous candidates are a split vote, but an isolated member’s terms are not', async () => {
  expect(await lastElection('consul-04')).toMatchObject({
    splitVotes: 1,
    failedTerms: [{ term: 3, isSplitVote: true }],
  });
  expect(await lastElection('etcd-text-stall')).toMatchObject({ splitVotes: 1 });
  expect(await lastElection('etcd-05')).toMatchObject({ splitVotes: 0, failedTermCount: 6 });
  expect(await lastElection('etcd-text-partition', ['m1', 'm2'])).toMatchObject({ splitVotes: 0 });
});

it('without the decisive log, the diagnosis lists the possible causes and names that log', async () => {
  const stalled = await lastElection('etcd-01', ['m1', 'm3']);
  expect(stalled).toMatchObject({ cause: 'unknown', member: null, wouldDecide: /log of m2/ });
  expect(stalled.candidates).toEqual(expect.arrayContaining(['leader-stall', 'partition']));
  expect((await lastElection('etcd-06', ['m1', 'm3'])).candidates).toEqual(['shutdown', 'transfer']);
});

it('a leader whose successor is in no log is reported, and not taken for a quiet cluster', async () => {
  const findings = await findingsOf({ 'm1.log': incident('vault-06').logs['m1']! });
  expect(inShort(findings)).toEqual(['2:m1 startup', '3:m1 startup']);
  expect(findings.unresolved?.explanation).toMatch(/the leader m1 was told to stop/);
  expect(findings.notes.join()).toMatch(/no log of m2.*some may be missing/);
});

it.each([
  ['etcd-16', { electionTimeoutMs: 1000, heartbeatMs: 100, preVote: true }],
  ['etcd-06', { electionTimeoutMs: 1000, heartbeatMs: 100, preVote: false }],
  ['etcd35-transfer', { electionTimeoutMs: 1000, heartbeatMs: 100, preVote: true }],
  // It starts with three times the timeouts.
  ['vault-04', { multiplier: 1, preVote: true }],
  ['consul-03', { multiplier: 1 }],
  ['consul-07', {}],
])('the settings in %s are read, and none is assumed', async (name, expected) => {
  const { settings } = await findingsOf(asFiles(incident(name).logs));
  expect({ ...settings, evidence: undefined }).toEqual(expected);
});

describe('under journald', () => {
  const journal = (name: string, program: string, insert: string) =>
    asFiles(incident(name).logs, (text, member) => {
      const lines = linesOf(text).map((line) => `Dec 26 06:50:30 ${member} ${program}[7]: ${line}`);
      const restart = lines.findLastIndex((line) => line.includes('Running: '));
      if (restart > 0 && insert !== '')
        lines.splice(restart, 0, `2026-12-26T06:50:37+0000 ${member} systemd[1]: ${insert}`);
      return lines.join('\n');
    });

  it.each([
    ['', 'unknown'],
    ['Stopping k3s.service - Lightweight Kubernetes...', 'shutdown'],
    ['k3s.service: Main process exited, code=killed, status=9/KILL', 'crash'],
    ['Stopping etcd-backup.service...', 'unknown'],
  ])('a restart of k3s, whose etcd logs no signal, after "%s" is diagnosed as %s', async (line, cause) => {
    const findings = await findingsOf(journal('etcd35-crash', 'k3s', line));
    expect([findings.system, findings.elections.at(-1)?.cause]).toEqual(['k3s', cause]);
  });
});

it('a few pasted lines that end in a higher term are not taken for a quiet cluster', async () => {
  const read = (name: string) =>
    findingsOf({ [name]: readFileSync(join(import.meta.dirname, '../../fixtures/advise/logs', name)) });
  const k3s = await read('k3s-journal-log.txt');
  expect(k3s.unresolved?.explanation).toMatch(/node-a was without one in term 9/);
  expect(k3s.stalls).toMatchObject([{ kind: 'disk', ms: 6200 }]);
  const consul = await read('consul-log.txt');
  expect(consul.unresolved?.explanation).toMatch(/lost its majority/);
  expect(consul.settings.multiplier).toBe(1);
});

it.each([
  [
    'a lost leader',
    'Mar 03 10:00:01 a etcd[1]: raft.node: 16bfaba70624bfa5 lost leader 2c6fe7de88030497 at term 9',
    /lost its leader/,
  ],
  [
    'a higher term',
    '2026/03/03 10:00:01 [ERR] raft: peer 192.0.2.2:4647 has newer term, stopping replication',
    /stepped down/,
  ],
  [
    'lost leadership',
    '2026-03-03T10:00:01.100Z [INFO]  agent.server: cluster leadership lost',
    /stepped down/,
  ],
  [
    'a candidacy',
    '2026-03-03T10:00:01.100Z [INFO]  storage.raft: entering candidate state: term=243',
    /term 243/,
  ],
  [
    'a member that the others refuse',
    [1, 3, 5]
      .flatMap((second) => [
        `Mar 03 10:00:0${second} a consul[7]: raft: Election timeout reached, restarting election`,
        `Mar 03 10:00:0${second} b consul[7]: raft: Rejecting vote request from 192.0.2.1:8300 since we have a leader: 192.0.2.3:8300`,
      ])
      .join('\n'),
    /a timed out at least 3 times, while b still had a leader/,
  ],
])('%s without a winner is reported', async (_, paste, explanation) => {
  expect((await findingsOf({ paste })).unresolved?.explanation).toMatch(explanation);
});

it('a stalled leader’s late lines are not taken for a wrong clock', async () => {
  const since = (text: string) =>
    linesOf(text)
      .filter((line) => /T07:02:1\d/.test(line))
      .join('\n');
  const findings = await findingsOf(asFiles(incident('consul-03').logs, since));
  expect(inShort(findings)).toEqual(['4:m2 leader-stall']);
  expect(findings.notes.join()).not.toMatch(/clock/);
});

it('a recreated cluster is diagnosed as a startup, unless it has another ID', async () => {
  const both = (id: string) => {
    const later = Object.entries(asFiles(incident('etcd-03').logs)).map(
      ([name, text]) => [`new/${name}`, text.replaceAll('e398a7449b85a00b', id)] as const,
    );
    return findingsOf({ ...asFiles(incident('etcd-17').logs), ...Object.fromEntries(later) });
  };
  const elections = inShort(await both('f0d1bf0871ef5c68'));
  expect(elections).toEqual(['2:m1 startup', '3:m3 leader-stall', '2:m3 startup', '3:m2 crash']);
  await expect(both('e398a7449b85a00b')).rejects.toThrow(/different clusters.*from new\/m1\.log:6/);
});

it('a client’s line in an OVSDB log is not mistaken for a server restart', async () => {
  const client = '2026-12-26T06:50:20Z|00001|reconnect|INFO|unix:/run/db.sock: connecting...\n';
  expect(
    (await findingsOf(asFiles(incident('ovsdb-crash').logs, (text) => text + client))).unresolved,
  ).toBeNull();
});

it('split votes are unknown in logs without terms', async () => {
  expect((await lastElection('nats-crash')).splitVotes).toBeNull();
});
