import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SetupError, say } from './project.mjs';
import { run, TO_STDERR } from './run.mjs';

/** @typedef {{ version?: string, optional?: boolean, link?: boolean }} LockedPackage */

/**
 * Whether node_modules holds just what the lock file says. npm writes what it installed into
 * node_modules/.package-lock.json; an optional package may be absent there (it is for another platform).
 *
 * @param {string} root
 */
export async function isInstalled(root) {
  const wanted = await lockedPackages(join(root, 'package-lock.json'));
  const present = await lockedPackages(join(root, 'node_modules/.package-lock.json'));
  if (!wanted || !present) return false;
  return Object.entries(wanted).every(
    ([path, { version, optional }]) =>
      path === '' || present[path]?.version === version || (optional === true && !present[path]),
  );
}

/** Without `--ignore-scripts`, `prepare` would run, and wait for the very set-up that runs npm here. */
const CI = ['ci', '--ignore-scripts', '--include=dev', '--no-global'];

/** Runs `npm ci` unless node_modules is already as the lock file says. @param {string} root the folder of both */
export async function ensureInstalled(root) {
  if (await isInstalled(root)) return;
  say('Installing packages (npm ci)…');
  const code = await npm(CI, { cwd: root });
  if (code !== 0)
    throw new SetupError(`npm ci failed (exit code ${code}): the packages could not be installed.`);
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
