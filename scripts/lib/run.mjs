import { spawn } from 'node:child_process';
import { constants, getPriority, setPriority } from 'node:os';
import { ROOT } from './project.mjs';

/**
 * Runs a program to its end and gives its exit code (128 + n for signal n, as a shell has it).
 * Ctrl+C reaches the child through the terminal; a SIGTERM or SIGHUP to us is passed on, so that nothing outlives us.
 *
 * @param {string} command
 * @param {readonly string[]} args
 * @param {{ cwd?: string, env?: NodeJS.ProcessEnv, stdio?: import('node:child_process').StdioOptions, timeoutMs?: number,
 *   onOutput?: (text: string) => void, stop?: AbortSignal, lowPriority?: boolean,
 *   onSpawn?: (child: import('node:child_process').ChildProcess) => void }} [options] `onOutput` receives the
 *   piped streams, by default both; `stop` sends SIGTERM; `lowPriority` applies to the program and its children
 * @returns {Promise<number>}
 */
export function run(command, args, options = {}) {
  return new Promise((resolve, reject) => {
    // Node starts a .cmd file only through a shell, and does not quote arguments for one.
    const shell = command.endsWith('.cmd');
    const line = shell ? [command, ...args.map((word) => `"${word}"`)].join(' ') : command;
    const child = spawn(line, shell ? [] : args, {
      cwd: options.cwd ?? ROOT,
      env: options.env ?? process.env,
      stdio: options.stdio ?? (options.onOutput ? ['ignore', 'pipe', 'pipe'] : 'inherit'),
      timeout: options.timeoutMs,
      killSignal: 'SIGKILL',
      shell,
    });
    // Raising a priority needs privileges, so a child never gets a higher one than this process.
    if (options.lowPriority && child.pid !== undefined)
      setPriority(child.pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
    options.onSpawn?.(child);
    options.stop?.addEventListener('abort', () => child.kill('SIGTERM'));
    // Windows reports a closed console as SIGHUP, but cannot send that signal.
    const passOn = (/** @type {NodeJS.Signals} */ signal) =>
      void child.kill(process.platform === 'win32' ? 'SIGTERM' : signal);
    const wait = () => undefined;
    process.on('SIGTERM', passOn).on('SIGHUP', passOn).on('SIGINT', wait);
    const settle = () => process.off('SIGTERM', passOn).off('SIGHUP', passOn).off('SIGINT', wait);
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text) => options.onOutput?.(text));
    }
    child.once('error', (error) => {
      settle();
      reject(error);
    });
    child.once('close', (code, signal) => {
      settle();
      resolve(code ?? exitCodeOf(signal ?? 'SIGTERM'));
    });
  });
}

/** The exit code that a shell reports for a program that `signal` ended. @param {NodeJS.Signals} signal */
export function exitCodeOf(signal) {
  return 128 + constants.signals[signal];
}

/** A result of `run` in words, such as "exit code 1" or "signal SIGTRAP". @param {number} code */
export function describeExit(code) {
  const signal = Object.entries(constants.signals).find(([, number]) => 128 + number === code)?.[0];
  return signal === undefined || process.platform === 'win32' ? `exit code ${code}` : `signal ${signal}`;
}

/** Our standard error for all that a set-up step prints, so that standard output stays the command's own. */
export const TO_STDERR = /** @type {const} */ (['ignore', 2, 2]);
