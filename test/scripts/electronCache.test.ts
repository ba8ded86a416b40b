import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { userCacheFolder } from '../../scripts/lib/electronCache.mjs';

it.each([
  ['linux', { XDG_CACHE_HOME: '/given' }, '/given'],
  ['linux', { XDG_CACHE_HOME: 'relative' }, resolve(homedir(), '.cache')],
  ['darwin', {}, resolve(homedir(), 'Library/Caches')],
  ['win32', { LOCALAPPDATA: 'D:\\Local' }, 'D:\\Local'],
  ['win32', {}, resolve(homedir(), 'AppData/Local')],
] as const)('Electron is cached in the usual folder of %s, given %j', (platform, env, folder) => {
  expect(userCacheFolder(platform, env)).toBe(folder);
});
