import { spawnSync } from 'node:child_process';
import { existsSync, statfsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { hasPackaging } from '../scripts/lib/packaging.mjs';
import { hasRedis } from '../scripts/lib/redis.mjs';
import { thirdPartyPath } from './testData';

const TMPFS_MAGIC = 0x01021994;

function hasProgram(name: string): boolean {
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/usr/local/sbin'];
  const file = process.platform === 'win32' ? `${name}.exe` : name;
  return folders.filter(Boolean).some((folder) => existsSync(join(folder, file)));
}

/** Finds a Python that has pandas. The first on the PATH may not see the packages of the distribution. */
export function pythonWithPandas(): string | undefined {
  return ['python3', '/usr/bin/python3'].find(
    (python) => spawnSync(python, ['-c', 'import pandas']).status === 0,
  );
}

/** What a machine may lack. Each name completes the line "not run: 3 tests that need …". */
const REQUIREMENTS: Record<string, () => boolean> = {
  // Windows lacks file modes, shell scripts and signals: `kill` ends a process there, whatever the signal.
  POSIX: () => process.platform !== 'win32',
  Linux: () => process.platform === 'linux',
  x64: () => process.arch === 'x64',
  root: () => process.getuid?.() === 0,
  'a user other than root': () => process.getuid?.() !== 0,
  '/dev/full': () => existsSync('/dev/full'),
  'a tmpfs at /dev/shm': () => existsSync('/dev/shm') && statfsSync('/dev/shm').type === TMPFS_MAGIC,
  'setfacl or macOS': () => process.platform === 'darwin' || hasProgram('setfacl'),
  // Under Wayland, Electron opens no X11 window.
  'X11 and xprop': () =>
    process.platform === 'linux' &&
    !process.env['WAYLAND_DISPLAY'] &&
    spawnSync('xprop', ['-root']).status === 0,
  RAFT_LAB_TEST_DATA: () => thirdPartyPath('.') !== null,
  'the tools of `npm run package`': hasPackaging,
  etcd: () => hasProgram('etcd'),
  NATS: () => hasProgram('nats-server'),
  OVSDB: () => hasProgram('ovsdb-server'),
  'redis-server': hasRedis,
  pandas: () => pythonWithPandas() !== undefined,
  R: () => hasProgram('Rscript'),
  bash: () => hasProgram('bash'),
  zsh: () => hasProgram('zsh'),
  fish: () => hasProgram('fish'),
};

/** @throws Error for a name that is not in `REQUIREMENTS` */
function has(name: string): boolean {
  const isMet = REQUIREMENTS[name];
  if (isMet === undefined) throw new Error(`test/needs.ts does not know the requirement "${name}".`);
  return isMet();
}

/** Options for `it` or `describe` that skip the tests if a requirement is missing, and name it for the report. */
export function needs(...names: string[]) {
  const [missing] = names.filter((name) => !has(name));
  return missing === undefined ? {} : { skip: true, meta: { missing } };
}
