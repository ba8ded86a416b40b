import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** Other systems whose servers the lab measures, and their programs. */
const PROGRAMS = /** @type {const} */ ([
  ['etcd', 'etcd'],
  ['NATS', 'nats-server'],
  ['OVSDB', 'ovsdb-server'],
]);

/** Where these programs are: the tests that need them are left out where they are not. Null: not installed. */
export function findSystems(env = process.env) {
  const folders = [...(env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/usr/local/sbin'];
  const suffix = process.platform === 'win32' ? '.exe' : '';
  return PROGRAMS.map(([system, program]) => {
    const paths = folders.filter(Boolean).map((folder) => join(folder, program + suffix));
    return /** @type {const} */ ([system, paths.find((path) => existsSync(path)) ?? null]);
  });
}
