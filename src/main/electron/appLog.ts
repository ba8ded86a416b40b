import { appendFileSync, mkdirSync, mkdtempSync, renameSync, statSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';

const MAX_BYTES = 2 ** 20;
const STDERR = 2;

/**
 * The desktop app's log file, copied to stderr if there is one. Writes are synchronous because the process may exit
 * right after them, and they never throw.
 */
export class AppLog {
  #path: string | null;
  #isFallback = false;
  #firstError: string | null = null;

  constructor(path: string) {
    this.#path = path;
  }

  /** Path of the log file. Falls back to a temporary folder if unwritable, and is null if that fails too. */
  get path(): string | null {
    return this.#path;
  }

  /** The first text that was passed to `write`. */
  get firstError(): string | null {
    return this.#firstError;
  }

  /** Logs an error, which fails the self-test. */
  write(text: string): void {
    this.#firstError ??= text.trim();
    this.info(text);
  }

  /** Logs an event of normal operation. */
  info(text: string): void {
    const entry = `${new Date().toISOString()} ${text.trimEnd()}\n`;
    this.#append(entry);
    // Avoid process.stderr: it reports a closed pipe as an uncaught error, which would be logged in turn.
    succeeds(() => writeSync(STDERR, entry));
  }

  #append(entry: string): void {
    const path = this.#path;
    if (path === null) return;
    succeeds(() => {
      if (statSync(path).size > MAX_BYTES) renameSync(path, `${path}.old`);
    });
    const written = succeeds(() => {
      mkdirSync(dirname(path), { recursive: true });
      appendFileSync(path, entry);
    });
    if (written) return;
    this.#path = null;
    if (this.#isFallback) return;
    this.#isFallback = true;
    succeeds(() => (this.#path = join(mkdtempSync(join(tmpdir(), 'raft-lab-log-')), basename(path))));
    this.#append(entry);
  }
}

function succeeds(work: () => unknown): boolean {
  try {
    work();
    return true;
  } catch {
    return false;
  }
}
