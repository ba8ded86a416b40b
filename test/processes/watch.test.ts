import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createSecureContext, type SecureContext } from 'node:tls';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { freePort } from '../../src/lab/systems/freePort';
import { HttpConnection } from '../../src/tools/watch/httpConnection';
import type { Watched } from '../../src/tools/watch/watchEtcd';
import { folderForTest } from '../folders';
import { etcdMembers, makeCertificate, type EtcdMember } from './etcdMembers';
import { until } from './support';
import { startIn, type Started } from './terminal';
import { needs } from '../needs';

const PASSWORD = 'correct-horse';
const CLIENT_TLS = '--cacert ca.crt --cert root.crt --key root.key';
const PATIENT = '--dial-timeout 60s --command-timeout 60s';

let folder: string;

beforeEach(() => {
  for (const name of Object.keys(process.env)) if (name.startsWith('ETCDCTL_')) vi.stubEnv(name, '');
  folder = folderForTest();
});
afterEach(() => vi.unstubAllEnvs());

function start(line: string): Started {
  const started = startIn(folder, ...line.trim().split(' '));
  onTestFinished(() => void started.child.kill('SIGKILL'));
  return started;
}

async function run(line: string): Promise<{ code: number | null; out: string; err: string }> {
  const { ended, out, err } = start(line);
  return { code: (await ended).code, out: out(), err: err() };
}

const glance = (flags: string) => run(`watch --for 1 --json ${PATIENT} ${flags}`);

async function endpointsSeen(flags: string): Promise<Watched['endpoints']> {
  const { code, out, err } = await glance(flags);
  expect(code, err).toBe(0);
  expect(out + err).not.toContain(PASSWORD);
  return (JSON.parse(out) as Watched).endpoints;
}

async function enableAuth(url: string, secureContext?: SecureContext): Promise<void> {
  const timeouts = { dialTimeoutMs: 60_000, requestTimeoutMs: 60_000 };
  const connection = new HttpConnection(new URL(url), { secureContext, ...timeouts });
  for (const [path, body] of Object.entries({
    'user/add': { name: 'root', password: PASSWORD },
    'role/add': { name: 'root' },
    'user/grant': { user: 'root', role: 'root' },
    enable: {},
  })) {
    expect(await connection.send(`/v3/auth/${path}`, { body })).toMatchObject({ status: 200 });
  }
  connection.close();
}

async function tlsMember(usage?: string): Promise<string> {
  await makeCertificate(folder, 'ca');
  await makeCertificate(folder, 'server', usage);
  await makeCertificate(folder, 'root');
  const security = {
    'cert-file': join(folder, 'server.crt'),
    'key-file': join(folder, 'server.key'),
    'trusted-ca-file': join(folder, 'ca.crt'),
    'client-cert-auth': true,
  };
  const [member] = await etcdMembers(folder, [{ 'client-transport-security': security }], 'https');
  await member!.start();
  return member!.address;
}

/** The endpoint of the last event, if that names a leader. */
const leaderIn = (watch: Started): string | undefined =>
  / {2}(\S+) (?:leads|is seen as leader again).*\n$/.exec(watch.out())?.[1];

async function finish(watch: Started): Promise<string> {
  watch.child.kill('SIGINT');
  expect((await watch.ended).code).toBe(0);
  return watch.out();
}

describe('watch on real etcd', needs('etcd'), () => {
  it('uses client certificates, and falls back to metrics once auth makes the gateway refuse them', async () => {
    const address = await tlsMember();
    const endpoints = `--endpoints ${address}`;
    expect(await endpointsSeen(`${endpoints} ${CLIENT_TLS} --cluster`)).toMatchObject([{ source: 'status' }]);
    const identified = `${endpoints} --cert root.crt --key root.key`;
    expect(await endpointsSeen(`${identified} --insecure-skip-tls-verify`)).toMatchObject([
      { source: 'status' },
    ]);
    expect(await glance(identified)).toMatchObject({
      code: 2,
      err: expect.stringContaining('check --cacert') as string,
    });
    expect((await glance(`${endpoints} --cacert ca.crt`)).code).toBe(2);

    const [ca, cert, key] = await Promise.all(
      ['ca.crt', 'root.crt', 'root.key'].map((name) => readFile(join(folder, name))),
    );
    await enableAuth(`https://${address}`, createSecureContext({ ca, cert, key }));
    vi.stubEnv('ETCDCTL_ENDPOINTS', address);
    vi.stubEnv('ETCDCTL_CACERT', 'ca.crt');
    vi.stubEnv('ETCDCTL_CERT', 'root.crt');
    vi.stubEnv('ETCDCTL_KEY', 'root.key');
    vi.stubEnv('ETCDCTL_USER', `root:${PASSWORD}`);
    expect(await endpointsSeen('')).toMatchObject([
      { source: 'metrics', problem: expect.stringMatching(/^HTTP 400: CommonName/) as string },
    ]);
  });

  it('uses the metrics where the server certificate does not let the gateway connect', async () => {
    expect(await endpointsSeen(`--endpoints ${await tlsMember('serverAuth')} ${CLIENT_TLS}`)).toMatchObject([
      { source: 'metrics', problem: expect.stringMatching(/^HTTP 503/) as string },
    ]);
  });

  it('reads the status with a password, and a metrics URL without one', async () => {
    const metrics = `http://127.0.0.1:${await freePort()}`;
    const [member] = await etcdMembers(folder, [{ 'listen-metrics-urls': metrics }]);
    await member!.start();
    await enableAuth(`http://${member!.address}`);
    const [byStatus] = await endpointsSeen(
      `--endpoints ${member!.address} --user root --password ${PASSWORD}`,
    );
    expect(byStatus).toMatchObject({ source: 'status' });
    expect(await endpointsSeen(`--endpoints ${metrics}`)).toMatchObject([
      { source: 'metrics', id: byStatus!.id },
    ]);
  });

  it('follows a crash and a late start where only one member has the gateway', async () => {
    const off = { 'enable-grpc-gateway': false };
    const members = await etcdMembers(folder, [off, off, {}]);
    const [first, second, late] = members as [EtcdMember, EtcdMember, EtcdMember];
    await Promise.all([first.start(), second.start()]);
    const refused = await glance(`--endpoints ${first.address} --cluster`);
    expect(refused).toMatchObject({ code: 2, err: expect.stringContaining('HTTP 404') as string });

    const addresses = members.map(({ address }) => address).join();
    const watch = start(`watch --metrics-every 100 ${PATIENT} --endpoints ${addresses}`);
    await until('the third member is missed', () => watch.err().includes(`${late.address}: cannot be read`));
    await late.start();
    await until('it is read', () => watch.err().includes(`${late.address}: reading its status`));
    const leader = await until('a leader', () => members.find(({ address }) => address === leaderIn(watch)));
    await leader.crash();
    await until('another leader', () => ![undefined, leader.address].includes(leaderIn(watch)));
    const out = await finish(watch);
    expect(watch.err()).toContain(`${first.address}: no status (HTTP 404`);
    expect(out).toContain(`${leader.address} is no longer seen as leader`);
    expect(out).toMatch(/Elections +[1-9]/);
    expect(out).toMatch(/\/metrics, every 100 ms \(no terms/);
  });

  it('does not mistake its own suspension for an outage or a pause of the cluster', async () => {
    const members = await etcdMembers(folder, [{}]);
    await members[0]!.start();
    const watch = start(`watch --dial-timeout 60s --command-timeout 2s --endpoints ${members[0]!.address}`);
    await until('a leader', () => leaderIn(watch));
    // The member stops first, as both do when their machine sleeps, so that a request is in flight.
    members[0]!.signal('SIGSTOP');
    await sleep(150);
    watch.child.kill('SIGSTOP');
    await sleep(4000);
    watch.child.kill('SIGCONT');
    members[0]!.signal('SIGCONT');
    await until('the note', () => /The lab was suspended for \d/.test(watch.err()));
    const out = await finish(watch);
    expect(out).not.toContain('no longer seen as leader');
    expect(out).not.toMatch(/longest [3-9](\.\d+)? s/);
  });

  it('prints an advise command that changes the settings if the leader keeps being deposed', async () => {
    const members = await etcdMembers(folder, [{}, {}, {}]);
    await Promise.all(members.map((member) => member.start()));
    const watch = start(`watch ${PATIENT} --endpoints ${members.map(({ address }) => address).join()}`);
    for (let i = 0; i < 5; i++) {
      const leader = await until('a leader', () =>
        members.find(({ address }) => address === leaderIn(watch)),
      );
      leader.signal('SIGSTOP');
      await until('another leader', () => ![undefined, leader.address].includes(leaderIn(watch)));
      leader.signal('SIGCONT');
    }
    const out = await finish(watch);
    const terms = Array.from(out.matchAll(/leads term (\d+)/g), ([, term]) => Number(term));
    expect(terms).toEqual([...new Set(terms)].sort((a, b) => a - b));
    expect(out).toMatch(new RegExp(`Elections +${terms.length - 1}\n`));
    expect(out).toMatch(/Pauses +\d+ · longest/);

    const [, command = ''] = /^ {2}raft-lab (advise .*)$/m.exec(out) ?? [];
    expect(JSON.parse((await run(`${command} --json`)).out)).toMatchObject({
      verdict: expect.stringMatching(/^(raise|fix-stalls|fix-disk|find-cause)$/) as string,
    });
  });
});
