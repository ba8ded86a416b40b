import { createHash } from 'node:crypto';
import { rename, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { folderForTest } from '../../folders';
import { endedPid } from '../locks';

const mac = vi.hoisted(() => ({ name: '', uuid: '' }));

vi.mock('node:os', async (original) => ({ ...(await original()), hostname: () => mac.name }));
vi.mock('node:child_process', async (original) => ({
  ...(await original()),
  execFile: (program, _words, _options, done) => {
    if (!program.endsWith('/ioreg') || mac.uuid === '') done(new Error(`${program} failed`));
    else done(null, { stdout: `+-o Mac\n    {\n      "IOPlatformUUID" = "${mac.uuid}"\n    }\n` });
  },
}));

const MINE = '0A1B2C3D-1111-5222-8333-444455556666';
const ANOTHER = '9F8E7D6C-1111-5222-8333-444455556666';
const PLATFORM = process.platform;
const hash = (text) => createHash('sha256').update(text).digest('hex').slice(0, 8);

let folder: string;

beforeEach(() => {
  folder = folderForTest();
  Object.defineProperty(process, 'platform', { value: 'darwin' });
});
afterEach(() => {
  Object.defineProperty(process, 'platform', { value: PLATFORM });
});

/** Loads the locks as a new process on a Mac would. Without a UUID, `ioreg` fails. */
function labOn(name: string, uuid = '') {
  Object.assign(mac, { name, uuid });
  vi.resetModules();
  return import('../../../src/lab/basics/folderLock');
}

async function lockOn(name: string, uuid = '') {
  const lock = await (await labOn(name, uuid)).lockFolder(folder);
  if (typeof lock !== 'string') throw new Error(`${lock.path} is held.`);
  return lock;
}

const kill = (lock: string) => rename(lock, join(folder, basename(lock).replace(/^\d+/, `${endedPid()}`)));

async function ownersSeenOn(name: string, uuid = '') {
  return (await (await labOn(name, uuid)).locksIn(folder)).map(({ owner }) => owner);
}

it('a Mac whose name has changed knows whether the owner of its lock still runs', async () => {
  const lock = await lockOn('book.local', MINE);
  expect(await ownersSeenOn('dhcp-17.example.net', MINE)).toEqual(['running']);
  await kill(lock);
  await lockOn('dhcp-17.example.net', MINE);
  expect(await ownersSeenOn('book.local', MINE)).toEqual(['running']);
});

it.each(['book.local', 'studio.local'])('another Mac called %s respects a lock', async (name) => {
  await kill(await lockOn('book.local', MINE));
  expect(await ownersSeenOn(name, ANOTHER)).toEqual(['unknown']);
});

it.each([
  ['owner', '', MINE],
  ['reader', MINE, ''],
])('the host name decides if the %s of a lock has no hardware UUID', async (_, owners, readers) => {
  await kill(await lockOn('book.local', owners));
  expect(await ownersSeenOn('book.local', readers)).toEqual(['ended']);
  expect(await ownersSeenOn('studio.local', readers)).toEqual(['unknown']);
});

const HOST_IN_0_8 = `${hash('book.local')}-${hash('book.local')}-${hash('')}`;

it('a lock of 0.8.0 is judged by its host name', async () => {
  await writeFile(join(folder, `${endedPid()}-1700000000-${HOST_IN_0_8}-0a1b2c3d.lock`), '');
  expect(await ownersSeenOn('book.local', MINE)).toEqual(['ended']);
  expect(await ownersSeenOn('studio.local', MINE)).toEqual(['unknown']);
});
