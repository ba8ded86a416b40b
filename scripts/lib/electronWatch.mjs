import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { electronEnvironment } from './electron.mjs';
import { say } from './project.mjs';
import { run } from './run.mjs';
import { noticingStopSignal } from './stopSignal.mjs';

/**
 * @typedef {import('../../src/main/electron/launcher').LaunchReport} LaunchReport
 * @typedef {import('node:child_process').ChildProcess} ChildProcess
 * @typedef {{ command: string, args: readonly string[], env?: NodeJS.ProcessEnv, cwd?: string }} ElectronCommand
 *   Electron, or a program that starts Electron and exits with it. `env` adds to the inherited environment.
 */

/** A start hangs if the app reports no new stage for this long. */
export const HANG_LIMIT_S = 60;
const NOTICE_AFTER_S = 15;
/** Time for a process to exit after a failed start or a signal. */
const EXIT_LIMIT_S = 5;

/**
 * Runs the desktop app to its end, and ends the app if its start hangs.
 *
 * @param {ElectronCommand} electron
 * @returns {Promise<{ code: number, isStopped: boolean, isHung: boolean, report: LaunchReport | undefined }>} `isStopped`
 *   if this process got a signal such as Ctrl+C; `report` is the app's last
 * @throws {Error} if the program cannot be started
 */
export async function watchElectron({ command, args, env, cwd }) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-launch-'));
  const file = join(folder, 'stages.jsonl');
  /** @type {ReturnType<typeof watchStart> | undefined} */
  let watch;
  try {
    const { code, stopSignal } = await noticingStopSignal((stopped) =>
      run(command, args, {
        cwd,
        env: { ...electronEnvironment(), ...env, RAFT_LAB_LAUNCH_FILE: file },
        onSpawn: (child) => (watch = watchStart(child, file, stopped)),
      }),
    );
    return {
      code,
      isStopped: stopSignal !== undefined,
      isHung: watch?.isHung() === true,
      report: lastReport(file),
    };
  } finally {
    watch?.end();
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

/**
 * Follows the app's reports until it is ready. Seconds are counted in timer ticks, so that a suspended computer does
 * not look like a hang.
 *
 * @param {ChildProcess} child
 * @param {string} file
 * @param {AbortSignal} stopped
 */
function watchStart(child, file, stopped) {
  /** @type {LaunchReport['stage'] | undefined} */
  let stage;
  let idleS = 0;
  /** Seconds since the app was told to end. @type {number | null} */
  let endingS = null;
  let isHung = false;
  const timer = setInterval(() => {
    const report = lastReport(file);
    idleS = report?.stage === stage ? idleS + 1 : 0;
    stage = report?.stage;
    if (endingS !== null) {
      endingS += 1;
      if (endingS >= EXIT_LIMIT_S) kill(child, report);
    } else if (stage === 'ready') {
      clearInterval(timer);
      say('Raft Lab is ready in its own window.');
    } else if (stopped.aborted || stage === 'failed') {
      endingS = 0;
    } else if (idleS >= HANG_LIMIT_S) {
      isHung = stage !== 'closed' && stage !== 'second-instance';
      endingS = 0;
      // Without a report Electron's pid is unknown, but electron-vite passes SIGTERM on.
      if (report === undefined) child.kill('SIGTERM');
      else kill(child, report);
    } else if (idleS === NOTICE_AFTER_S && stage !== 'closed') {
      say(`Still waiting for the desktop app. The browser opens in ${HANG_LIMIT_S - idleS} s if it hangs.`);
    }
  }, 1000);
  return { isHung: () => isHung, end: () => clearInterval(timer) };
}

/**
 * Kills the child and, under `npm run dev`, the Electron that the child started.
 *
 * @param {ChildProcess} child
 * @param {LaunchReport | undefined} report
 */
function kill(child, report) {
  try {
    if (report !== undefined && report.parentPid === child.pid) process.kill(report.pid, 'SIGKILL');
  } catch {
    // Electron has exited meanwhile.
  }
  child.kill('SIGKILL');
}

/** Undefined before the first complete line. @param {string} file @returns {LaunchReport | undefined} */
function lastReport(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8').split('\n').at(-2) ?? '');
  } catch {
    return undefined;
  }
}
