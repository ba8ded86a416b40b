import { parseArgs } from 'node:util';
import { obtainElectron, openApp } from './openApp.mjs';
import { messageOf, SetupError } from './project.mjs';
import { setUp } from './setup.mjs';

/**
 * @typedef {object} Hosts
 * @property {import('./openApp.mjs').ElectronHost} electron
 * @property {(electron: import('./electronWatch.mjs').ElectronCommand) => Promise<void>} [selfTest] if the command has
 *   `--self-test`
 * @property {(options: import('./openApp.mjs').BrowserOptions) => Promise<void>} browser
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
  const asked = { browser: wish.browser, port: wish.port, open: !wish['no-open'] };
  const browser = await openApp(`${command} -- --browser`, asked, hosts.electron);
  if (browser !== null) await hosts.browser(browser);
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
