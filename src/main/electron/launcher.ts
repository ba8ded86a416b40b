import { appendFileSync } from 'node:fs';
import { messageOf } from '../../shared/basics/errors';
import type { AppLog } from './appLog';

/** The stages of a start. `started` and `window` are progress, and each of the others is an outcome. */
export type LaunchStage = 'started' | 'window' | 'ready' | 'failed' | 'closed' | 'second-instance';

/** One JSON line of the file that RAFT_LAB_LAUNCH_FILE names. scripts/lib/electronWatch.mjs reads the file. */
export interface LaunchReport {
  readonly stage: LaunchStage;
  readonly pid: number;
  readonly parentPid: number;
  readonly logPath: string | null;
  /** The error message, if the stage is `failed`. */
  readonly problem?: string;
}

/**
 * Reports the start to `npm start` or `npm run dev`, which open the browser if the start fails. A file is the channel
 * because electron-vite passes on no extra descriptor, and a pipe would be inherited by a browser that the app opens.
 */
export class Launcher {
  #path: string | undefined;

  /** @param path undefined if no launcher started the app */
  constructor(
    path: string | undefined,
    private readonly log: Pick<AppLog, 'path' | 'write'>,
  ) {
    this.#path = path;
  }

  /** Whether a launcher still waits for the outcome of the start. */
  get isWaiting(): boolean {
    return this.#path !== undefined;
  }

  /** Does nothing after the first outcome. Writes synchronously, because the process may exit right afterwards. */
  tell(stage: LaunchStage, problem?: string): void {
    const path = this.#path;
    if (path === undefined) return;
    if (stage !== 'started' && stage !== 'window') this.#path = undefined;
    const { pid, ppid: parentPid } = process;
    const report: LaunchReport = { stage, pid, parentPid, logPath: this.log.path, problem };
    try {
      appendFileSync(path, `${JSON.stringify(report)}\n`);
    } catch (error) {
      this.#path = undefined;
      this.log.write(`The start cannot be reported to the launcher: ${messageOf(error)}`);
    }
  }
}
