import { parseArgs } from 'node:util';
import { hasDesktop } from './desktop.mjs';
import { findOrFetchElectron } from './electronDownload.mjs';
import { diagnoseSandbox } from './electronSandbox.mjs';
import { HANG_LIMIT_S, watchElectron } from './electronWatch.mjs';
import { messageOf, ROOT, say, SetupError } from './project.mjs';
import { describeExit } from './run.mjs';
import { setUp } from './setup.mjs';

/**
 * @typedef {object} Hosts
 * @property {(binary: string) => import('./electronWatch.mjs').ElectronCommand} electron
 * @property {(electron: import('./electronWatch.mjs').ElectronCommand) => Promise<void>} [selfTest] if the command has
 *   `--self-test`
 * @property {(options: { port: string | undefined, open: boolean }) => Promise<void>} browser
 */

/**
 * Reads the command line, builds, and runs the lab in Electron or, failing that, in the browser.
 *
 * @param {string} command as the user types it
 * @param {Hosts} hosts
 */
export async function launch(command, hosts) {
  const { selfTest } = hosts;
  const wish = readArguments(command, selfTest !== undefined);
  if (wish.help) return void process.stdout.write(usage(command, selfTest !== undefined));
  await setUp();
  if (wish['self-test'] === true) {
    const binary = await obtainElectron();
    if (binary.path === null) throw new SetupError(`${binary.why}: the desktop app cannot be tested.`);
    return selfTest?.(hosts.electron(binary.path));
  }
  const why = wish.browser ? null : await tryElectron(command, hosts.electron);
  if (why === undefined) return;
  if (why !== null) say(`${why}: the lab opens in your browser instead.`);
  await hosts.browser({ port: wish.port, open: !wish['no-open'] && hasDesktop() });
}

/** @param {string} command @param {boolean} hasSelfTest */
function usage(command, hasSelfTest) {
  const selfTest = `${`${command} -- --self-test`.padEnd(36)} checks the desktop app on this machine, and exits\n`;
  return `${command.padEnd(36)} Raft Lab in its own window, or in your browser if that is not possible
${command} -- --browser [--port N] [--no-open]
${''.padEnd(36)} in your browser; --no-open only prints the address
${hasSelfTest ? selfTest : ''}`;
}

/** @param {string} command @param {boolean} hasSelfTest */
function readArguments(command, hasSelfTest) {
  try {
    const { values } = parseArgs({
      options: {
        browser: { type: 'boolean', default: false },
        port: { type: 'string' },
        'no-open': { type: 'boolean', default: false },
        ...(hasSelfTest && { 'self-test': { type: 'boolean' } }),
        help: { type: 'boolean', default: false },
      },
    });
    const browser = values.browser || values.port !== undefined || values['no-open'];
    if (browser && values['self-test'] === true) throw new Error('--self-test tests no browser');
    return { ...values, browser };
  } catch (error) {
    const [sentence] = messageOf(error).split('. ');
    const flags = `--browser, --port N and --no-open${hasSelfTest ? ', or --self-test' : ''}`;
    throw new SetupError(`${sentence}: ${command} takes ${flags}, after \`--\`.`, 2);
  }
}

/** @returns {Promise<{ path: string } | { path: null, why: string }>} Electron's binary, or why no window can open */
async function obtainElectron() {
  if (!hasDesktop()) return { path: null, why: 'No display is available' };
  const fetched = await findOrFetchElectron(ROOT);
  return fetched.path === null ? { path: null, why: `Electron's binary ${fetched.why}` } : fetched;
}

/**
 * Runs the Electron window to its end, or returns why there is none. Only the app's own report counts as a start,
 * because Electron can also exit with 0, or keep running, without a window.
 *
 * @param {string} command as the user types it
 * @param {Hosts['electron']} electron
 * @returns {Promise<string | undefined>}
 */
export async function tryElectron(command, electron) {
  const fetched = await obtainElectron();
  if (fetched.path === null) return fetched.why;
  const ended = await watchElectron(electron(fetched.path)).catch(messageOf);
  if (typeof ended === 'string') return `Electron could not be started (${ended})`;
  const why = ended.isStopped ? undefined : await whyNoWindow(ended, fetched.path);
  const { code, isStopped, report } = ended;
  if (why === undefined) process.exitCode = code;
  if (isStopped) return undefined;
  const hint = `To use your browser instead, run \`${command} -- --browser\`.`;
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
