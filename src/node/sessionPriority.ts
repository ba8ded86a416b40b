import { readFileSync, writeFileSync } from 'node:fs';

/** A session with this nice value has about a tenth of the usual weight. */
const YIELDING = 10;
/** Linux lets ordinary users change one session's value per 100 ms, over the whole system. */
const RETRY_MS = 50;

/** The files of /proc. Tests substitute a fake. */
export interface ProcFiles {
  read(path: string): string;
  write(path: string, text: string): void;
}

const SYSTEM_FILES: ProcFiles = { read: (path) => readFileSync(path, 'utf8'), write: writeFileSync };

/**
 * Lets a node give way to the window. With autogroups (see sched(7)), Linux shares the processors between sessions, so
 * that nine busy nodes leave the whole app a tenth, whatever their own nice values. Unlike those values, a session's can
 * be restored without privileges.
 */
export class SessionPriority {
  #retry: NodeJS.Timeout | undefined;

  constructor(private readonly files = SYSTEM_FILES) {}

  /** Does nothing on other systems, or if the node shares its session, as in the packaged app. */
  setYielding(isYielding: boolean): void {
    clearTimeout(this.#retry);
    try {
      const [, pid, session] =
        /^(\d+) \(.*\) \S+ \d+ \d+ (\d+)/s.exec(this.files.read('/proc/self/stat')) ?? [];
      if (pid !== undefined && pid === session)
        this.files.write('/proc/self/autogroup', String(isYielding ? YIELDING : 0));
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'EAGAIN')) return;
      this.#retry = setTimeout(() => {
        this.setYielding(isYielding);
      }, RETRY_MS).unref();
    }
  }
}
