import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { findOrFetchElectron, firstError } from './electronDownload.mjs';
import { npm } from './install.mjs';
import { exclusively } from './lock.mjs';
import { messageOf, ROOT, say, SetupError } from './project.mjs';
import { describeExit, exitCodeOf } from './run.mjs';
import { noticingStopSignal } from './stopSignal.mjs';

const INSTALL = [
  'install',
  '--no-global',
  '--ignore-scripts',
  '--include=optional',
  '--no-audit',
  '--no-fund',
  // npm's own limits would delay the browser by minutes on a machine without a network.
  '--fetch-retries=0',
  '--fetch-timeout=60000',
];

/**
 * Finds or fetches Electron for an installed npm package. That package does not depend on Electron and its folder may
 * be read-only, so Electron goes into the user's cache, in the version that the package was built with.
 *
 * @returns {ReturnType<typeof findOrFetchElectron>}
 * @throws {SetupError} when a signal such as Ctrl+C interrupts the download
 */
export async function findOrFetchCachedElectron() {
  const { devDependencies } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'));
  const version = String(devDependencies.electron).replace(/^\D+/, '');
  // A home folder can be shared between machines.
  const folder = join(userCacheFolder(), 'raft-lab', `electron-${version}-${process.arch}`);
  return findOrFetchElectron(folder, () =>
    exclusively(folder, async () => {
      const problem = await installPackage(folder, version);
      if (problem === null) return findOrFetchElectron(folder);
      return { path: null, why: `could not be fetched (${problem})` };
    }),
  );
}

/** @param {NodeJS.Platform} [platform] @param {NodeJS.ProcessEnv} [env] */
export function userCacheFolder(platform = process.platform, env = process.env) {
  if (platform === 'darwin') return join(homedir(), 'Library/Caches');
  if (platform === 'win32') return env['LOCALAPPDATA'] || join(homedir(), 'AppData/Local');
  const given = env['XDG_CACHE_HOME'] ?? '';
  return isAbsolute(given) ? given : join(homedir(), '.cache');
}

/**
 * Installs Electron's npm package, which has the binary's installer and checksums. Returns what went wrong, or null.
 *
 * @param {string} folder
 * @param {string} version
 */
async function installPackage(folder, version) {
  say(`Setting up Electron ${version} in ${folder}…`);
  let log = '';
  const ended = await noticingStopSignal(async () => {
    await mkdir(folder, { recursive: true });
    const manifest = { private: true, dependencies: { electron: version } };
    await writeFile(join(folder, 'package.json'), JSON.stringify(manifest));
    return npm([...INSTALL, `--prefix=${folder}`], { cwd: folder, onOutput: (text) => (log += text) });
  }).catch(messageOf);
  if (typeof ended === 'string') return ended;
  if (ended.stopSignal !== undefined) {
    throw new SetupError("Electron's download was interrupted.", exitCodeOf(ended.stopSignal));
  }
  // Without a network, npm can exit with 0.
  if (ended.code === 0 && existsSync(join(folder, 'node_modules/electron/install.js'))) return null;
  return firstError(log) ?? `npm installed nothing, ${describeExit(ended.code)}`;
}
