import { parseArgs } from 'node:util';
import { hasDesktop } from './desktop.mjs';
import { findElectron } from './electron.mjs';
import { fetchElectron } from './electronDownload.mjs';
import { diagnoseSandbox } from './electronSandbox.mjs';
import { messageOf, ROOT, say, SetupError } from './project.mjs';
import { describeExit } from './run.mjs';
import { setUp } from './setup.mjs';
import { noticingStopSignal } from './stopSignal.mjs';

/**
 * @typedef {object} Hosts
 * @property {(binary: string) => Promise<number>} electron runs the window to its end and gives the exit code
 * @property {(options: { port: string | undefined, open: boolean }) => Promise<void>} browser
 */

/** An Electron that ends this soon with a failure never showed a window (no sandbox, no display that works). */
const FAILED_START_MS = 10_000;

/**
 * Reads the command line, builds, and runs the lab in Electron or, failing that, in the browser.
 *
 * @param {string} command as the user types it
 * @param {Hosts} hosts
 */
export async function launch(command, hosts) {
  const wish = readArguments(command);
  if (wish.help) return void process.stdout.write(usage(command));
  await setUp();
  const why = wish.browser ? null : await tryElectron(hosts.electron);
  if (why === undefined) return;
  if (why !== null) say(`${why}: the lab opens in your browser instead.`);
  await hosts.browser({ port: wish.port, open: !wish['no-open'] && hasDesktop() });
}

/** @param {string} command */
function usage(command) {
  return `${command.padEnd(36)} Raft Lab in its own window, or in your browser if that is not possible
${command} -- --browser [--port N] [--no-open]
${''.padEnd(36)} in your browser; --no-open only prints the address
`;
}

/** @param {string} command */
function readArguments(command) {
  try {
    const { values } = parseArgs({
      options: {
        browser: { type: 'boolean', default: false },
        port: { type: 'string' },
        'no-open': { type: 'boolean', default: false },
        help: { type: 'boolean', default: false },
      },
    });
    return { ...values, browser: values.browser || values.port !== undefined || values['no-open'] };
  } catch (error) {
    const [sentence] = messageOf(error).split('. ');
    throw new SetupError(`${sentence}: ${command} takes --browser, --port N and --no-open, after \`--\`.`, 2);
  }
}

/**
 * Runs the Electron window to its end; otherwise says why there is none.
 *
 * @param {Hosts['electron']} start
 * @returns {Promise<string | undefined>}
 */
export async function tryElectron(start) {
  if (!hasDesktop()) return 'No display is available';
  const found = await findElectron(ROOT);
  const fetched = found === null ? await fetchElectron(ROOT) : { path: found };
  if (fetched.path === null) return `Electron's binary ${fetched.why}`;
  const startedAt = Date.now();
  const { code, stopSignal } = await noticingStopSignal(() => start(fetched.path));
  if (code === 0 || stopSignal !== undefined || Date.now() - startedAt >= FAILED_START_MS) {
    process.exitCode = code;
    return undefined;
  }
  const sandbox = await diagnoseSandbox(fetched.path);
  if (sandbox !== null) say(sandbox.remedy);
  // Under `npm run dev`, electron-vite turns every signal into exit code 1.
  return `Electron exited immediately (${sandbox?.exit ?? describeExit(code)})`;
}
