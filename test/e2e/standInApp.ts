import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { OUT, type SharedChromium } from './support';

export interface StandInApp {
  readonly process: ChildProcess;
  /** Title and text of every dialog so far. */
  readonly dialogs: readonly string[];
  /** Every address that the app has opened in the user's browser. */
  readonly opened: readonly string[];
  readonly exitCode: Promise<number | null>;
  /** Kills it unless it has ended. */
  readonly kill: () => Promise<void>;
}

export interface StandInOptions {
  readonly userData: string;
  /** The folder of the build. */
  readonly out?: string;
  readonly args?: readonly string[];
  readonly env?: NodeJS.ProcessEnv;
}

/** Runs the built Electron app under Node, with the stand-in for `electron`. */
export function startStandInApp(
  browser: SharedChromium,
  { userData, out = OUT, args = [], env = {} }: StandInOptions,
): StandInApp {
  const child = fork(join(out, 'main/index.js'), args, {
    execArgv: ['--import', new URL('./standIn/register.mjs', import.meta.url).href],
    env: {
      ...process.env,
      RAFT_LAB_RUNS: undefined,
      STAND_IN_CDP: browser.address,
      STAND_IN_USER_DATA: userData,
      ...env,
    },
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  const dialogs: string[] = [];
  const opened: string[] = [];
  child.on('message', (message: { dialog?: string; opened?: string }) => {
    if (message.dialog !== undefined) dialogs.push(message.dialog);
    if (message.opened !== undefined) opened.push(message.opened);
  });
  const exitCode = once(child, 'close').then(() => child.exitCode);
  return {
    process: child,
    dialogs,
    opened,
    exitCode,
    async kill() {
      child.kill('SIGKILL');
      await exitCode;
    },
  };
}
