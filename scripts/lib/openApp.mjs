import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hasDesktop } from './desktop.mjs';
import { findOrFetchCachedElectron } from './electronCache.mjs';
import { findOrFetchElectron } from './electronDownload.mjs';
import { diagnoseSandbox } from './electronSandbox.mjs';
import { HANG_LIMIT_S, watchElectron } from './electronWatch.mjs';
import { messageOf, ROOT, say } from './project.mjs';
import { describeExit } from './run.mjs';

/**
 * @typedef {(binary: string) => import('./electronWatch.mjs').ElectronCommand} ElectronHost
 * @typedef {{ port: string | undefined, open: boolean }} BrowserOptions
 * @typedef {BrowserOptions & { browser: boolean }} Wish `browser` skips Electron
 */

const OWN_ELECTRON_HINT = 'To use an Electron that you have, set ELECTRON_EXEC_PATH to its binary.';

/** The npm package has no build script. */
const IS_CLONE = existsSync(join(ROOT, 'scripts/build.mjs'));

/** The app runs in the user's folder, where a relative RAFT_LAB_RUNS begins. @type {ElectronHost} */
export const builtApp = (binary) => ({ command: binary, args: [ROOT], cwd: process.cwd() });

/** The flags of `raft-lab serve`. @param {BrowserOptions} options */
export function serveFlags({ port, open }) {
  return [...(port === undefined ? [] : ['--port', port]), ...(open ? ['--open'] : [])];
}

/**
 * Runs the desktop app to its end and returns null, or returns how to open the lab in the browser instead. The npm
 * package includes this file and its imports (`files` in package.json).
 *
 * @param {string} browserCommand what the user types to get the browser
 * @param {Wish} wish
 * @param {ElectronHost} electron
 * @returns {Promise<BrowserOptions | null>}
 */
export async function openApp(browserCommand, { browser, port, open }, electron) {
  const why = browser ? null : await tryElectron(browserCommand, electron);
  if (why === undefined) return null;
  if (why !== null) say(`${why}: the lab opens in your browser instead.`);
  return { port, open: open && hasDesktop() };
}

/** @returns {Promise<{ path: string } | { path: null, why: string }>} Electron's binary, or why no window can open */
export async function obtainElectron() {
  if (!hasDesktop()) return { path: null, why: 'No display is available' };
  const fetched = await (IS_CLONE ? findOrFetchElectron(ROOT) : findOrFetchCachedElectron());
  return fetched.path === null ? { path: null, why: `Electron's binary ${fetched.why}` } : fetched;
}

/**
 * Runs the Electron window to its end, or returns why there is none. Only the app's own report counts as a start,
 * because Electron can also exit with 0, or keep running, without a window.
 *
 * @param {string} browserCommand what the user types to get the browser
 * @param {ElectronHost} electron
 * @returns {Promise<string | undefined>}
 */
export async function tryElectron(browserCommand, electron) {
  const fetched = await obtainElectron();
  if (fetched.path === null) {
    if (hasDesktop()) say(`To skip Electron, run \`${browserCommand}\`. ${OWN_ELECTRON_HINT}`);
    return fetched.why;
  }
  const ended = await watchElectron(electron(fetched.path)).catch(messageOf);
  if (typeof ended === 'string') return `Electron could not be started (${ended})`;
  const why = ended.isStopped ? undefined : await whyNoWindow(ended, fetched.path);
  const { code, isStopped, report } = ended;
  if (why === undefined) process.exitCode = code;
  if (isStopped) return undefined;
  const hint = `To use your browser instead, run \`${browserCommand}\`.`;
  const ending = why === undefined ? endingInWords(ended) : null;
  if (ending !== null) say(`${ending} ${hint}`);
  if (report?.logPath && (why !== undefined || code !== 0)) say(`Details are in ${report.logPath}`);
  return why;
}

/** Null if a working app was closed. @param {Awaited<ReturnType<typeof watchElectron>>} ended */
function endingInWords({ code, report }) {
  if (report?.stage === 'second-instance') return 'Raft Lab is already running in another window.';
  if (report?.stage === 'closed') return 'Raft Lab was closed before it was ready.';
  return code === 0 ? null : `Raft Lab ended unexpectedly (${describeExit(code)}).`;
}

/**
 * Undefined if the app became ready, was closed by the user, or found itself already running.
 *
 * @param {Awaited<ReturnType<typeof watchElectron>>} ended
 * @param {string} binary
 */
async function whyNoWindow({ code, isHung, report }, binary) {
  if (isHung) return `The desktop app made no progress for ${HANG_LIMIT_S} s and was ended`;
  switch (report?.stage) {
    case 'ready':
    case 'closed':
    case 'second-instance':
      return undefined;
    case 'failed':
      return `The desktop app could not start (${report.problem?.replace(/\.$/, '')})`;
    case 'started':
    case 'window':
    case undefined: {
      const sandbox = report === undefined ? await diagnoseSandbox(binary) : null;
      if (sandbox !== null) say(sandbox.remedy);
      // Under `npm run dev`, electron-vite turns every signal into exit code 1.
      return `Electron exited before Raft Lab was ready (${sandbox?.exit ?? describeExit(code)})`;
    }
  }
}
