import { spawn, type ChildProcess } from 'node:child_process';
import { LabError } from '../../shared/basics/errors';
import type { MeasuredSystem } from '../../shared/cluster/wantedCluster';

/** Returns why external systems' nodes cannot be paused here, or null if they can. Built-in nodes always can. */
export function pauseUnavailable(platform: NodeJS.Platform = process.platform): string | null {
  return platform === 'win32' ? 'Only built-in nodes can be paused on Windows, which has no SIGSTOP.' : null;
}

/**
 * Checks that the system's nodes can be paused on this platform.
 * @param system undefined for the built-in nodes
 * @throws LabError `unsupported`
 */
export function requirePausable(system: MeasuredSystem | undefined, platform = process.platform): void {
  const reason = system === undefined ? null : pauseUnavailable(platform);
  if (reason !== null) throw new LabError('unsupported', reason);
}

/**
 * Shell script that reads lines of pids, each line listing the currently stopped processes. When the lab exits and the
 * input ends, the script kills those on the last line, as a stopped process cannot notice the exit itself.
 */
const GUARD = 'while read -r line; do pids=$line; done; [ -z "$pids" ] || kill -KILL $pids';

/** Makes sure that no paused process outlives the lab. */
export class PauseGuard {
  readonly #paused = new Set<number>();
  #shell: ChildProcess | null = null;

  add(pid: number): void {
    this.#paused.add(pid);
    this.#update();
  }

  /** Stops guarding a process. Call when it has resumed or been killed. */
  remove(pid: number): void {
    if (this.#paused.delete(pid)) this.#update();
  }

  #update(): void {
    this.#shell ??= startGuard(GUARD);
    this.#shell.stdin?.write(`${[...this.#paused].join(' ')}\n`);
  }
}

/**
 * Shell script that deletes a folder when the lab exits and closes its input. Deletes twice, as exiting nodes may
 * write.
 */
const FOLDER_GUARD =
  'read -r line; for again in 1 0; do rm -rf -- "$1"; [ -z "$2" ] || rmdir -- "$2"; sleep $again; done';

/**
 * Starts a guard process that deletes the folder when the lab exits, even if it is killed. Does nothing on Windows.
 *
 * @param parent a folder to delete as well, if it is then empty
 * @returns a function that cancels the deletion
 */
export function guardFolder(folder: string, parent = ''): () => void {
  const shell = process.platform === 'win32' ? null : startGuard(FOLDER_GUARD, 'sh', folder, parent);
  return () => shell?.kill('SIGKILL');
}

function startGuard(script: string, ...words: readonly string[]): ChildProcess {
  const shell: ChildProcess = spawn('sh', ['-c', script, ...words], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  shell.on('error', ignore);
  shell.stdin?.on('error', ignore);
  shell.unref();
  return shell;
}

/** Ignores errors of the guard's shell: without a shell there is no clean-up, but everything else works. */
function ignore(): void {
  return;
}
