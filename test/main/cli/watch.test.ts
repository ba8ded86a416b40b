import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { raftLab } from './raftLab';

const LEADERLESS = { header: { member_id: '7' }, raftTerm: '3', version: '3.4.23' };

/** The address of a server that always answers the same. */
async function member(status: object, metrics = ''): Promise<string> {
  const server = createServer(({ url }, response) => {
    response.end(url === '/metrics' ? metrics : JSON.stringify(status));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => {
    server.close().closeAllConnections();
  });
  await once(server, 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it('says that clients still wait where nobody leads at the end', async () => {
  const { out } = await raftLab('watch --for 20 --endpoints', await member(LEADERLESS));
  expect(out).toMatch(/Clients waited +[\d.]+ s, and still do: nobody leads\n/);
});

it('ends between two questions, and says what it misses of members that are not watched', async () => {
  const peer = 'etcd_network_peer_round_trip_time_seconds_bucket{To="1b",le="+Inf"} 0';
  const address = await member({ ...LEADERLESS, leader: '7' }, peer);
  const { out, err } = await raftLab('watch --for 20 --every 60s --json --endpoints', address);
  expect(JSON.parse(out)).toMatchObject({
    events: [{ type: 'leads', leader: address }],
    stillWaitingMs: null,
  });
  expect(err).toContain('Give --endpoints of all members');
});

it('refuses a server that is not etcd', async () => {
  const { code, err } = await raftLab('watch --endpoints', await member({ hello: 'world' }));
  expect(code).toBe(2);
  expect(err).toContain('(its answer is not a status of etcd).');
});
