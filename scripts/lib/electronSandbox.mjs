import { electronEnvironment } from './electron.mjs';
import { describeExit, run } from './run.mjs';

const PROBE_LIMIT_MS = 10_000;
/** Chromium's fatal message when it may not create a user namespace and its setuid helper is an ordinary file. */
const UNUSABLE_HELPER = /make sure that (.+) is owned by root and has mode 4755/;

/**
 * Finds out whether Chromium's sandbox is why Electron did not start on Linux. Chromium sets the sandbox up even for
 * `--version`, so a second start repeats the abort. The first start's output cannot be captured instead: a browser
 * opened from the app would inherit the pipe and keep this process waiting.
 *
 * @param {string} binary
 * @returns {Promise<{ exit: string, remedy: string } | null>} null if the sandbox is not the cause
 */
export async function diagnoseSandbox(binary) {
  if (process.platform !== 'linux') return null;
  let log = '';
  const code = await run(binary, ['--version'], {
    env: electronEnvironment(),
    timeoutMs: PROBE_LIMIT_MS,
    onOutput: (text) => (log += text),
  }).catch(() => 1);
  const helper = UNUSABLE_HELPER.exec(log)?.[1];
  if (helper === undefined) return null;
  const quoted = `'${helper.replaceAll("'", String.raw`'\''`)}'`;
  return {
    exit: describeExit(code),
    remedy: `Electron's sandbox cannot start, because this system restricts user namespaces, as Ubuntu 24.04 does.
To use the desktop app, enable the sandbox's setuid helper and start again:
  sudo chown root ${quoted}
  sudo chmod 4755 ${quoted}`,
  };
}
