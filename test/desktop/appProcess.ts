import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { electronEnvironment, findElectron } from '../../scripts/lib/electron.mjs';
import { ROOT } from '../../scripts/lib/project.mjs';
import type { AppFolder } from './appFolder';

/** vitest.config.ts leaves this folder out if there is no binary. */
const ELECTRON = (await findElectron(ROOT))!;

/** Chromium refuses its sandbox to root. */
export const IS_ROOT = process.getuid?.() === 0;

export interface AppOptions {
  /** The app's folder, as from `AppFolder.buildWith`. Absent: the clone. */
  readonly root?: string;
  /** The executable of a packaged app, which runs without systemProbe.cjs. */
  readonly packaged?: string;
  readonly args?: readonly string[];
  readonly env?: Record<string, string>;
  /** The button to press in a message box. Absent: the box is cancelled. */
  readonly button?: string;
  /** Any entry of the app's log that is neither progress nor matched by this fails the test. */
  readonly expectedErrors?: RegExp;
}

export function appCommand(folder: AppFolder, { root = ROOT, packaged, args = [], env, button }: AppOptions) {
  const inherited = electronEnvironment();
  delete inherited['RAFT_LAB_RUNS'];
  return {
    executablePath: packaged ?? ELECTRON,
    args: [
      ...(packaged === undefined ? ['--require', join(import.meta.dirname, 'systemProbe.cjs'), root] : []),
      ...(IS_ROOT ? ['--no-sandbox'] : []),
      `--user-data-dir=${folder.profile}`,
      ...args,
    ],
    env: {
      ...inherited,
      TMPDIR: folder.path,
      RAFT_LAB_TEST_PROBE: JSON.stringify({ folder: folder.path, button }),
      ...env,
    },
  };
}

export function expectNoErrors(errors: readonly string[], { expectedErrors }: AppOptions): void {
  expect(errors.filter((error) => expectedErrors?.test(error) !== true)).toEqual([]);
}

/**
 * Runs the app without Playwright, which cannot attach to one that exits early or is packaged. When the current test
 * ends, kills the app and checks its log.
 */
export function startApp(folder: AppFolder, options: AppOptions = {}) {
  const { executablePath, args, env } = appCommand(folder, options);
  const child = spawn(executablePath, args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const exitCode = once(child, 'close').then(() => child.exitCode);
  onTestFinished(async ({ task }) => {
    child.kill('SIGKILL');
    await exitCode;
    if (task.result?.state === 'fail') process.stderr.write(stderr);
    expectNoErrors(folder.errors(), options);
  });
  return { process: child, exitCode };
}
