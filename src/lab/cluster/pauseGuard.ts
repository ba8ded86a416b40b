import { spawn, type ChildProcess } from 'node:child_process';
import { LabError } from '../../shared/basics/errors';
import type { MeasuredSystem } from '../../shared/cluster/wantedCluster';

/** Why members of other systems cannot be paused on this platform; null when they can. Built-in nodes always can. */
export function pauseUnavailable(platform: NodeJS.Platform = process.platform): string | null {
  return platform === 'win32' ? 'Only built-in nodes can be paused on Windows, which has no SIGSTOP.' : null;
}

/** @param system absent: the built-in nodes. @throws LabError `unsupported` */
export function requirePausable(system: MeasuredSystem | undefined, platform = process.platform): void {
  const reason = system === undefined ? null : pauseUnavailable(platform);
  if (reason !== null) throw new LabError('unsupported', reason);
}

/**
 * Reads lines of pids. The last line has the processes that are stopped now. When its input ends, because the lab has
 * ended, it kills them: a stopped process cannot notice that by itself.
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

  /** Call when the process runs again, or has been killed. */
  remove(pid: number): void {
    if (this.#paused.delete(pid)) this.#update();
  }

  #update(): void {
    this.#shell ??= startGuard(GUARD);
    this.#shell.stdin?.write(`${[...this.#paused].join(' ')}\n`);
  }
}

/** Waits for the end of its input, as `GUARD` does. Nodes may still write while they end, so it deletes twice. */
const FOLDER_GUARD =
  'read -r line; for again in 1 0; do rm -rf -- "$1"; [ -z "$2" ] || rmdir -- "$2"; sleep $again; done';

/**
 * Deletes a folder as soon as the lab ends, however it ends. Does nothing on Windows.
 *
 * @param parent is deleted too, if it is empty then
 * @returns a function that cancels this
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

/** Without a shell there is no guard, but everything else still works. */
function ignore(): void {
  return;
}
