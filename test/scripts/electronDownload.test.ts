// @module-tag slow
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cp, mkdir, readdir, stat, symlink, writeFile } from 'node:fs/promises';
import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { fetchElectron } from '../../scripts/lib/electronDownload.mjs';
import { ROOT } from '../../scripts/lib/project.mjs';
import { needs } from '../needs';
import { folderForTest } from '../folders';

/** Electron's real installer downloads from a mirror on loopback. Only the unzipping is replaced. */
const PART = Buffer.alloc(10e6);
const ARCHIVE = Buffer.concat([PART, PART, PART]);
const UNZIP = `exports.extract = async (_archive, { dir }) => {
  require('node:fs').mkdirSync(dir);
  require('node:fs').writeFileSync(dir + '/electron', '');
};`;

let root: string;
let temporary: string;
let mirror: Server;
let printed: string;

beforeEach(async () => {
  root = folderForTest();
  const checksums = { 'electron-v45.0.0-linux-x64.zip': createHash('sha256').update(ARCHIVE).digest('hex') };
  for (const [name, text] of Object.entries({
    'electron/package.json': '{ "version": "45.0.0" }',
    'electron/checksums.json': JSON.stringify(checksums),
    '@electron-internal/extract-zip/index.js': UNZIP,
  })) {
    const path = join(root, 'node_modules', name);
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, text);
  }
  await cp(join(ROOT, 'node_modules/electron/install.js'), join(root, 'node_modules/electron/install.js'));
  await symlink(join(ROOT, 'node_modules/@electron'), join(root, 'node_modules/@electron'), 'junction');
  temporary = join(root, 'tmp');
  await mkdir(temporary);
  mirror = createServer().listen(0, '127.0.0.1');
  await once(mirror, 'listening');
  for (const [name, value] of Object.entries({
    npm_config_electron_mirror: `http://127.0.0.1:${(mirror.address() as AddressInfo).port}/`,
    electron_config_cache: join(root, 'cache'),
    ELECTRON_INSTALL_PLATFORM: 'linux',
    ELECTRON_INSTALL_ARCH: 'x64',
    ELECTRON_EXEC_PATH: undefined,
    ELECTRON_OVERRIDE_DIST_PATH: undefined,
    ELECTRON_GET_USE_PROXY: undefined,
    NODE_USE_ENV_PROXY: undefined,
    TMPDIR: temporary,
    TEMP: temporary,
  })) {
    vi.stubEnv(name, value);
  }
  printed = '';
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((printed += String(text))));
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  mirror.close().closeAllConnections();
});

async function nextRequest(): Promise<ServerResponse> {
  return (await once(mirror, 'request'))[1] as ServerResponse;
}

/** Not `expect.poll`, which advances the fake clock. */
async function untilDownloaded(bytes: number): Promise<void> {
  for (;;) {
    const archive = (await readdir(temporary, { recursive: true })).find((name) => name.endsWith('.zip'));
    if (archive !== undefined && (await stat(join(temporary, archive))).size === bytes) return;
    await delay(5);
  }
}

async function expectNextAttemptSucceeds(): Promise<void> {
  expect(await readdir(temporary)).toEqual([]);
  void nextRequest().then((response) => response.end(ARCHIVE));
  expect(await fetchElectron(root)).toEqual({ path: join(root, 'node_modules/electron/dist/electron') });
}

it('a slow download shows its progress and continues as long as it advances', async () => {
  const fetched = fetchElectron(root);
  const response = await nextRequest();
  for (const parts of [1, 2, 3]) {
    response.write(PART);
    await untilDownloaded(parts * PART.length);
    vi.advanceTimersByTime(59_000);
  }
  response.end();
  expect(await fetched).toEqual({ path: join(root, 'node_modules/electron/dist/electron') });
  expect(printed.match(/\d+(?= MB received)/g)).toEqual(['10', '20', '30']);
});

it('a stalled download ends, and the next start tries again', async () => {
  const fetched = fetchElectron(root);
  (await nextRequest()).write(PART);
  await untilDownloaded(PART.length);
  vi.advanceTimersByTime(61_000);
  expect(await fetched).toEqual({ path: null, why: 'could not be fetched (no progress for 60 s)' });
  await expectNextAttemptSucceeds();
});

it('a failed download is explained in one line', async () => {
  const fetched = fetchElectron(root);
  (await nextRequest()).writeHead(503).end();
  expect(await fetched).toEqual({
    path: null,
    why: expect.stringMatching(/^could not be fetched \(HTTPError: Response code 503 .*\)$/) as string,
  });
});

it('Ctrl+C ends the command, and the next start tries again', needs('POSIX'), async () => {
  const script = `
    import { fetchElectron } from './scripts/lib/electronDownload.mjs';
    import { main } from './scripts/lib/project.mjs';
    await main(() => fetchElectron(process.argv[1]));`;
  const command = spawn(process.execPath, ['--input-type=module', '-e', script, root], {
    cwd: ROOT,
    stdio: 'ignore',
    detached: true,
  });
  await nextRequest();
  process.kill(-command.pid!, 'SIGINT');
  expect(await once(command, 'exit')).toEqual([130, null]);
  await expectNextAttemptSucceeds();
});
