import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

export const STATUS = '/v3/maintenance/status';
export const LOGIN = '/v3/auth/authenticate';
export const MEMBERS = '/v3/cluster/member/list';

/** An object is sent as JSON. Null closes the connection. */
export type Reply = readonly [status: number, body: string | object] | null;
export type Routes = Record<
  string,
  (request: { body: string; token: string | undefined }) => Reply | Promise<Reply>
>;

/** A server that answers 404 on other paths, and ends with the test. */
export async function fakeEtcd(routes: Routes): Promise<{ address: string; requests: string[] }> {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    const { method = '', url = '', headers } = request;
    requests.push(`${method} ${url}`);
    void text(request).then(async (body) => {
      const route = routes[url] ?? ((): Reply => [404, '404 page not found\n']);
      const reply = await route({ body, token: headers.authorization });
      if (reply === null) request.socket.destroy();
      else
        response.writeHead(reply[0]).end(typeof reply[1] === 'string' ? reply[1] : JSON.stringify(reply[1]));
    });
  }).listen(0, '127.0.0.1');
  onTestFinished(() => {
    server.close().closeAllConnections();
  });
  await once(server, 'listening');
  return { address: `127.0.0.1:${(server.address() as AddressInfo).port}`, requests };
}

/** Of member 26, which is 1a in its metrics. */
export function status(fields: object = {}): Reply {
  return [200, { header: { member_id: '26' }, leader: '26', raftTerm: '3', version: '3.4.23', ...fields }];
}

/** The metrics of a leader with two peers. Its syncs take 1 to 4 ms, and the slow ones 2 to 4 s. */
export function metricsPage({
  syncs = 100,
  slowSyncs = 0,
  changesSeen = 1,
  startedAtMs = 1e12,
} = {}): string {
  return `# TYPE etcd_disk_wal_fsync_duration_seconds histogram
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} 0
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.002"} ${syncs / 2}
etcd_disk_wal_fsync_duration_seconds_bucket{le="0.004"} ${syncs}
etcd_disk_wal_fsync_duration_seconds_bucket{le="2.048"} ${syncs}
etcd_disk_wal_fsync_duration_seconds_bucket{le="4.096"} ${syncs + slowSyncs}
etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} ${syncs + slowSyncs}
etcd_network_peer_round_trip_time_seconds_bucket{To="1b",le="0.0001"} 0
etcd_network_peer_round_trip_time_seconds_bucket{To="1b",le="0.0002"} 10
etcd_network_peer_round_trip_time_seconds_bucket{To="1b",le="+Inf"} 10
etcd_network_peer_round_trip_time_seconds_bucket{To="2c",le="0.0001"} 10
etcd_network_peer_round_trip_time_seconds_bucket{To="2c",le="0.0002"} 10
etcd_network_peer_round_trip_time_seconds_bucket{To="2c",le="+Inf"} 10
etcd_server_has_leader 1
etcd_server_id{server_id="1a"} 1
etcd_server_is_leader 1
etcd_server_leader_changes_seen_total ${changesSeen}
etcd_server_version{server_version="3.4.23"} 1
process_start_time_seconds ${startedAtMs / 1000}
`;
}
