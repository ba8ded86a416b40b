import { parseArgs } from 'node:util';
import { hasDesktop } from './desktop.mjs';
import { fetchElectron, findElectron } from './electron.mjs';
import { messageOf, ROOT, say, SetupError } from './project.mjs';
import { setUp } from './setup.mjs';

/**
 * @typedef {object} Hosts
 * @property {(binary: string) => Promise<number>} electron runs the window to its end and gives the exit code
 * @property {(options: { port: string | undefined, open: boolean }) => Promise<void>} browser
 */

/** An Electron that ends this soon with a failure never showed a window (no sandbox, no display that works). */
const FAILED_START_MS = 10_000;
const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];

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
async function tryElectron(start) {
  if (!hasDesktop()) return 'No display is available';
  const found = await findElectron(ROOT);
  const fetched = found === null ? await fetchElectron(ROOT) : { path: found };
  if (fetched.path === null) return `Electron's binary ${fetched.why}`;
  const stopped = new AbortController();
  const stop = () => stopped.abort();
  for (const signal of STOP_SIGNALS) process.on(signal, stop);
  const startedAt = Date.now();
  const code = await start(fetched.path).finally(() => {
    for (const signal of STOP_SIGNALS) process.off(signal, stop);
  });
  if (code !== 0 && !stopped.signal.aborted && Date.now() - startedAt < FAILED_START_MS)
    return `Electron exited immediately (exit code ${code})`;
  process.exitCode = code;
  return undefined;
}
