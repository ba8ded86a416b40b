import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf, SetupError, say } from './project.mjs';
import { describeExit, run, TO_STDERR } from './run.mjs';

/** @typedef {{ version?: string, optional?: boolean, peer?: boolean, link?: boolean, os?: string[], cpu?: string[],
 *   optionalDependencies?: Record<string, string> }} LockedPackage */

/** Whether node_modules holds what the lock file says for this platform. @param {string} root */
export async function isInstalled(root) {
  return (await missingPackages(root))?.length === 0;
}

/**
 * The lock file's packages that node_modules lacks, or null without a lock file. npm writes what it installed into
 * node_modules/.package-lock.json; an optional package may be absent there (it is for another platform).
 *
 * @param {string} root
 */
async function missingPackages(root) {
  const wanted = await lockedPackages(join(root, 'package-lock.json'));
  if (!wanted) return null;
  const listed = (await lockedPackages(join(root, 'node_modules/.package-lock.json'))) ?? {};
  const needed = skippedBindings(wanted, listed);
  return Object.entries(wanted).filter(([path, { version, optional }]) => {
    if (path === '' || (optional === true && !listed[path] && !needed.includes(path))) return false;
    return listed[path]?.version !== version || !existsSync(join(root, path, 'package.json'));
  });
}

/**
 * Returns the native bindings for this platform of every package that has none of them installed. npm skips a binding
 * in silence if it runs on another platform, or on a Node that the binding does not support.
 *
 * @param {Record<string, LockedPackage>} wanted
 * @param {Record<string, LockedPackage>} listed
 */
function skippedBindings(wanted, listed) {
  const isMusl =
    process.platform === 'linux' &&
    !JSON.stringify(process.report.getReport()).includes('glibcVersionRuntime');
  const fits = (/** @type {string} */ path) => {
    const { os, cpu } = wanted[path] ?? {};
    const hasLibc = !/-(gnu|musl)/.test(path) || path.includes('-musl') === isMusl;
    return os?.includes(process.platform) === true && cpu?.includes(process.arch) === true && hasLibc;
  };
  return Object.values(wanted).flatMap(({ optionalDependencies = {} }) => {
    const bindings = Object.keys(optionalDependencies)
      .map((name) => `node_modules/${name}`)
      .filter(fits);
    return bindings.some((path) => listed[path]) ? [] : bindings;
  });
}

/** Without `--ignore-scripts`, `prepare` would run, and wait for the very set-up that runs npm here. */
const CI = ['ci', '--ignore-scripts', '--include=dev', '--include=optional', '--no-global'];

const NETWORK_HINT =
  'Check your network connection and `npm config get registry`, then run the command again.';

/**
 * Runs `npm ci` unless node_modules is already as the lock file says.
 *
 * @param {string} root the folder of both
 * @throws {SetupError} if packages are still missing
 */
export async function ensureInstalled(root) {
  if (await isInstalled(root)) return;
  say('Installing packages (npm ci)…');
  const code = await npm(CI, { cwd: root }).catch((/** @type {unknown} */ error) => {
    throw new SetupError(
      `npm could not be started (${messageOf(error)}): install npm, which comes with Node.`,
    );
  });
  if (code !== 0) {
    throw new SetupError(
      `npm ci failed (${describeExit(code)}): the packages could not be installed. npm's output is above.`,
    );
  }
  // Without a network, npm can exit with 0 ("Exit handler never called"). `legacy-peer-deps` leaves out only peers.
  const missing = (await missingPackages(root))?.filter(([, { peer }]) => peer !== true) ?? [];
  const [first] = missing;
  if (first === undefined) return;
  const name = first[0].replace(/^.*node_modules\//, '');
  const which = missing.length === 1 ? name : `${name} and ${missing.length - 1} more`;
  throw new SetupError(`npm ci reported success, but packages are missing (${which}). ${NETWORK_HINT}`);
}

/**
 * Runs the npm that started this program, or else the one on the PATH; gives its exit code.
 *
 * @param {readonly string[]} words
 * @param {{ cwd?: string, lowPriority?: boolean, onOutput?: (text: string) => void }} [options] as for `run`
 */
export function npm(words, options = {}) {
  const started = process.env['npm_execpath'] ?? '';
  const more = {
    ...options,
    ...(options.onOutput === undefined && { stdio: [...TO_STDERR] }),
    env: { ...process.env, npm_config_loglevel: 'error' },
  };
  return started.endsWith('npm-cli.js')
    ? run(process.execPath, [started, ...words], more)
    : run(process.platform === 'win32' ? 'npm.cmd' : 'npm', words, more);
}

/** @param {string} path @returns {Promise<Record<string, LockedPackage> | null>} */
async function lockedPackages(path) {
  try {
    return JSON.parse(await readFile(path, 'utf8')).packages ?? null;
  } catch {
    return null;
  }
}
