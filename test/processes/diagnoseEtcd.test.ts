import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { post } from '../../src/lab/systems/post';
import { findSyncGate } from '../../src/lab/systems/syncGate';
import type { Diagnosis } from '../../src/shared/diagnosis/diagnosis';
import { folderForTest } from '../folders';
import { raftLab } from '../main/cli/raftLab';
import { etcdMembers, type EtcdMember } from './etcdMembers';
import { until } from './support';
import { needs } from '../needs';

const STALL_MS = 3000;

async function ask({ address }: EtcdMember, path: string, body: object): Promise<unknown> {
  return JSON.parse(await post(Number(address.split(':')[1]), path, body, new AbortController().signal));
}

const write = (member: EtcdMember) => ask(member, '/v3/kv/put', { key: 'aw==', value: 'dg==' });

/** The leader and its term by etcd's own API, once a write has passed through every member. */
async function leadership(members: readonly EtcdMember[]): Promise<{ leader: number; term: number }> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      for (const member of members) await write(member);
      const statuses = (await Promise.all(
        members.map((member) => ask(member, '/v3/maintenance/status', {})),
      )) as {
        header: { member_id: string };
        leader: string;
        raftTerm: string;
      }[];
      const leader = statuses.findIndex((status) => status.header.member_id === status.leader);
      return { leader, term: Number(statuses[leader]!.raftTerm) };
    } catch (error) {
      if (attempt === 5) throw error;
    }
  }
}

async function stallDisk(member: EtcdMember): Promise<void> {
  const logged = member.log().length;
  member.delaySyncs(STALL_MS);
  // A leader that is deposed fails the write.
  const written = write(member).catch(() => null);
  await until('the slow sync is logged', () =>
    /slow fdatasync.*"took":"(?:[3-9]|\d\d)\.?\d*s/.test(member.log().slice(logged)),
  );
  member.delaySyncs(0);
  await written;
}

it(
  'the advice for a disk stall that deposed a real etcd leader keeps it through the same stall',
  needs('etcd', 'Linux'),
  async () => {
    const folder = folderForTest();
    const gate = await findSyncGate('.wal');
    if ('problem' in gate) throw new Error(`A slow disk ${gate.problem}.`);
    const members = await etcdMembers(folder, [{}, {}, {}], 'http', gate);
    async function diagnose(): Promise<Diagnosis> {
      const paths = members.map((_, i) => join(folder, `m${i}.log`));
      await Promise.all(members.map((member, i) => writeFile(paths[i]!, member.log())));
      const { code, out, err } = await raftLab('diagnose --json', ...paths);
      expect({ code, err }).toEqual({ code: 0, err: '' });
      return JSON.parse(out) as Diagnosis;
    }

    await Promise.all(members.map((member) => member.start()));
    const before = await leadership(members);
    await stallDisk(members[before.leader]!);
    expect((await leadership(members)).term).toBeGreaterThan(before.term);

    const { elections, remedy, stalls } = await diagnose();
    const place = elections.findIndex(({ term }) => term! > before.term);
    // The logs are deleted with the test's folder, so a failure must say what they showed.
    const found = JSON.stringify({ ...elections[place], stalls });
    expect(elections[place], found).toMatchObject({
      cause: 'leader-stall',
      member: `m${before.leader}`,
      stall: { kind: 'disk' },
    });
    expect(remedy.current?.source).toBe('logs');
    expect(remedy.change?.prevented).toContain(place);

    const flags = [...remedy.change!.steps.at(-1)!.matchAll(/--([\w-]+)=(\w+)/g)];
    const advised = Object.fromEntries(flags.map(([, key, value]) => [key!, JSON.parse(value!) as unknown]));
    await Promise.all(members.map((member) => member.crash()));
    await Promise.all(members.map((member) => member.start(advised)));
    const tuned = await leadership(members);
    await stallDisk(members[tuned.leader]!);
    expect(await leadership(members)).toEqual(tuned);

    const again = await diagnose();
    expect(again.settings.electionTimeoutMs).toBe(advised['election-timeout']);
    expect(again.stalls.filter(({ kind, ms }) => kind === 'disk' && ms >= STALL_MS)).not.toEqual([]);
    expect(again.elections.filter(({ term }) => term! > tuned.term)).toEqual([]);
  },
);
