import { access, constants, readdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { SetupError } from './project.mjs';
import { run } from './run.mjs';

/** In order of preference. The headless shell draws no browser interface, which saves processor time. */
const NAMES = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
  'microsoft-edge',
];
const MAC_APPS = ['Google Chrome', 'Chromium', 'Microsoft Edge'];
/** Where Playwright's own Chromium has its binary, by platform. */
const PLAYWRIGHT_BINARIES = [
  'chrome-linux/chrome',
  'chrome-linux64/chrome',
  'chrome-mac/Chromium.app/Contents/MacOS/Chromium',
  'chrome-mac-arm64/Google Chrome for Testing.app/Contents/MacOS/Google Chrome for Testing',
  'chrome-mac-x64/Google Chrome for Testing.app/Contents/MacOS/Google Chrome for Testing',
  'chrome-win/chrome.exe',
  'chrome-win64/chrome.exe',
];

/**
 * A Chromium or Chrome to drive: `CHROMIUM_PATH`, one on the PATH, Playwright's, or one where the system keeps
 * its applications. Null when there is none.
 *
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {Promise<string | null>}
 */
export async function findChromium(env = process.env) {
  const given = env['CHROMIUM_PATH'];
  if (given) return (await runnable(given)) ? given : null;
  const candidates = [
    ...(env['PATH'] ?? '').split(delimiter).flatMap((folder) => NAMES.map((name) => join(folder, name))),
    ...(await playwrightBinaries(env)),
    ...MAC_APPS.map((app) => `/Applications/${app}.app/Contents/MacOS/${app}`),
    ...[env['PROGRAMFILES'], env['PROGRAMFILES(X86)'], env['LOCALAPPDATA']].flatMap((folder) =>
      folder
        ? [
            join(folder, 'Google/Chrome/Application/chrome.exe'),
            join(folder, 'Microsoft/Edge/Application/msedge.exe'),
          ]
        : [],
    ),
  ];
  for (const candidate of candidates) if (await runnable(candidate)) return candidate;
  return null;
}

export const NO_CHROMIUM =
  'No working Chromium or Chrome was found. Install one, for example with `npx playwright-core install chromium`, or set CHROMIUM_PATH.';

/**
 * As `findChromium`, but null also if the browser does not start.
 *
 * @throws {SetupError} if that browser is the one in `CHROMIUM_PATH`
 */
export async function workingChromium() {
  const found = await findChromium();
  if (found !== null && (await starts(found))) return found;
  const given = process.env['CHROMIUM_PATH'];
  if (given) throw new SetupError(`CHROMIUM_PATH points to ${given}, which cannot be run.`);
  return null;
}

/** @throws {SetupError} if there is no working browser */
export async function requireChromium() {
  const found = await workingChromium();
  if (found === null) throw new SetupError(NO_CHROMIUM);
  return found;
}

/**
 * Whether a browser has the libraries that it needs. Not asked on Windows, where Chrome has no `--version`: it opens a
 * window instead and keeps running.
 *
 * @param {string} path
 * @param {NodeJS.Platform} [platform]
 */
export async function starts(path, platform = process.platform) {
  if (platform === 'win32') return true;
  const code = await run(path, ['--version'], { timeoutMs: 60_000, onOutput: () => undefined }).catch(
    () => 1,
  );
  return code === 0;
}

/** @param {NodeJS.ProcessEnv} env */
async function playwrightBinaries(env) {
  const folder =
    env['PLAYWRIGHT_BROWSERS_PATH'] ??
    (process.platform === 'darwin'
      ? join(homedir(), 'Library/Caches/ms-playwright')
      : process.platform === 'win32'
        ? join(env['LOCALAPPDATA'] ?? homedir(), 'ms-playwright')
        : join(homedir(), '.cache/ms-playwright'));
  const versions = await readdir(folder).catch(() => []);
  return versions
    .filter((name) => name.startsWith('chromium-'))
    .sort()
    .reverse()
    .flatMap((name) => PLAYWRIGHT_BINARIES.map((binary) => join(folder, name, binary)));
}

/** @param {string} path */
async function runnable(path) {
  return access(path, constants.X_OK).then(
    () => true,
    () => false,
  );
}
