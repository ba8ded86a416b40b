import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { fakeEtcd, MEMBERS, metricsPage, STATUS, status, type Routes } from './fakeEtcd';
import { raftLab, type Said } from '../../main/cli/raftLab';

beforeEach(() => {
  for (const name of Object.keys(process.env)) if (name.startsWith('ETCDCTL_')) vi.stubEnv(name, '');
});
afterEach(() => vi.unstubAllEnvs());

const LEADER: Routes = { [STATUS]: () => status(), '/metrics': () => [200, metricsPage()] };

const member = async (routes: Routes): Promise<string> => (await fakeEtcd(routes)).address;
const watch = (flags: string): Promise<Said> =>
  raftLab(`watch --for 20 --dial-timeout 60s --command-timeout 60s ${flags}`);

it('watch reports that no leader is seen at the end', async () => {
  const { out } = await watch(
    `--endpoints ${await member({ [STATUS]: () => status({ leader: undefined }) })}`,
  );
  expect(out).toMatch(/Leader seen +not for the last [\d.]+ m?s\n/);
});

it('watch can end between two polls, and reports what it lacks from unwatched members', async () => {
  const address = await member(LEADER);
  const { out, err } = await watch(`--every 60s --json --endpoints ${address}`);
  expect(JSON.parse(out)).toMatchObject({
    everyMs: 60_000,
    events: [{ type: 'leads', leader: address, term: 3 }],
    stillWaitingMs: null,
    environment: { members: 3, fsyncMs: 2, fsyncP99Ms: 3.96, roundTripMs: 0.1, roundTripP99Ms: 0.198 },
  });
  expect(err).toContain('List all members in --endpoints');
});

it('watch sends only read requests', async () => {
  const { address, requests } = await fakeEtcd(LEADER);
  await watch(`--user root:hunter2 --endpoints ${address}`);
  expect(new Set([...requests, 'GET /version'])).toEqual(
    new Set([`POST ${STATUS}`, `POST ${MEMBERS}`, 'GET /metrics', 'GET /version']),
  );
});

it('watch rejects a server that is not etcd', async () => {
  const { code, err } = await watch(
    `--endpoints ${await member({ [STATUS]: () => [200, { hello: 'world' }] })}`,
  );
  expect(code).toBe(2);
  expect(err).toContain('status: the response is not from etcd; /metrics: HTTP 404: 404 page not found');
});

it('watch rejects members of different clusters', async () => {
  const of = (id: string) =>
    member({ [STATUS]: () => status({ header: { member_id: id, cluster_id: id } }) });
  const { code, err } = await watch(`--endpoints ${await of('1')},${await of('2')}`);
  expect(code).toBe(2);
  expect(err).toContain('are in different clusters');
});

it('watch counts a member’s syncs once if two endpoints lead to it', async () => {
  const { out } = await watch(`--endpoints ${await member(LEADER)},${await member(LEADER)}`);
  expect(out).toContain('--persist histogram:1-2:50/2-4:50 ');
});

it('--cluster watches the listed members, and does not count learners as nodes', async () => {
  const listed = await member(LEADER);
  const members = [{ clientURLs: ['unix://socket', `http://${listed}`] }, { isLearner: true }];
  const seed = await member({ ...LEADER, [MEMBERS]: () => [200, { members }] });
  const { out, err } = await watch(`--cluster --json --endpoints ${seed}`);
  expect(JSON.parse(out)).toMatchObject({ endpoints: [{ endpoint: listed }], environment: { members: 1 } });
  expect(err).toContain('1 of 2 members advertise no http:// client URL');
});

it('watch keeps server-supplied text out of the suggested command', async () => {
  const address = await member({ [STATUS]: () => status({ version: '3.5.1; echo $(id)' }) });
  const { out } = await watch(`--endpoints ${address}`);
  expect(out).toMatch(/^ {2}raft-lab advise --for etcd --present etcd:3\.5\.1 [\w .:/-]+$/m);
});

it('watch does not print a URL’s password', async () => {
  const [up, down] = [await member(LEADER), await member({})];
  for (const flags of [`root:hunter2@${down}`, `root:hunter2@${up},http://root:hunter2@${down} --json`]) {
    const { out, err } = await watch(`--endpoints ${flags}`);
    expect(err).toContain(down);
    expect(out + err).not.toContain('hunter2');
  }
});

it.each([
  ['--user root hunter2', 'watch accepts only flags'],
  ['--user:root:hunter2', 'Unknown flag --user for watch.'],
  ['--pasword=hunter2', 'Did you mean --password?'],
  ['--password hunter2', '--password needs --user'],
  ['--user hunter2', 'set ETCDCTL_PASSWORD'],
  ['--endpoints ftp://root:hunter2@127.0.0.1', 'Endpoint 2 is invalid'],
  ['--endpoints http://127.0.0.1:12/hunter2@127.0.0.1', 'Endpoint 2 is invalid'],
  ['--insecure-transport=hunter2', 'must be true or false'],
  ['--cert package.json', 'needs both --cert and --key'],
  ['--cacert package.json', 'has no PEM certificate'],
  ['--cert package.json --key package.json', 'must be a PEM certificate and its unencrypted key'],
])('watch rejects %s without printing the password', async (flags, message) => {
  const { code, err } = await watch(`--endpoints ${await member(LEADER)} ${flags}`);
  expect(code).toBe(2);
  expect(err).toContain(message);
  expect(err).not.toContain('hunter2');
});
