import { once } from 'node:events';
import { createServer } from 'node:http';

/** As much of a member's status as `watch` reads. */
const STATUS = { header: { member_id: '1' }, leader: '1', raftTerm: '2', version: '3.4.23' };

/**
 * Serves one etcd member on loopback while `work` runs.
 *
 * @template T
 * @param {(address: string) => Promise<T>} work
 */
export async function withMockEtcd(work) {
  const server = createServer(({ url }, answer) =>
    answer.end(url === '/metrics' ? '' : JSON.stringify(STATUS)),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return work(`http://127.0.0.1:${port}`).finally(() => server.close());
}
