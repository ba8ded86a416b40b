import { setTimeout as sleep } from 'node:timers/promises';
import { isHeldOpen } from './fileCalls';

/** Pause between tries to write a held file, ms. */
const RETRY_MS = 500;
/** Time that a job waits for a held file if it could also end without, or if nobody is told of the wait, ms. */
const PATIENCE_MS = 15_000;

export interface Attendant {
  /** Aborting this signal ends every wait. */
  readonly signal: AbortSignal;
  readonly warn: (text: string) => void;
}

type Write = () => Promise<void>;

/** Writes a running job's files, which another program may hold open. On Windows, Excel does so with any CSV it shows. */
export class HeldFiles {
  #attendant: Attendant | null = null;
  /** The writes that would bring derived files up to date, by path. */
  readonly #outdated = new Map<string, Write>();

  attend(attendant: Attendant): void {
    this.#attendant = attendant;
  }

  /**
   * Writes data that exists nowhere else, and waits while its file is held.
   *
   * @throws any error of `write`; that of a held file only once the job is stopped
   */
  async store(path: string, write: Write): Promise<void> {
    const signal = this.#attendant?.signal ?? AbortSignal.timeout(PATIENCE_MS);
    for (let tries = 0; ; tries++) {
      try {
        await write();
        return;
      } catch (error) {
        if (!isHeldOpen(error) || signal.aborted) throw error;
      }
      if (tries === 0)
        this.#attendant?.warn(`${path} is open in another program. Close it there: new results wait for it.`);
      await sleep(RETRY_MS);
    }
  }

  /**
   * Writes a file that is derived from the stored trials. A held file stays as it is until the next `update` or
   * `catchUp`.
   *
   * @throws any other error of `write`
   */
  async update(path: string, write: Write): Promise<void> {
    try {
      await write();
      this.#outdated.delete(path);
    } catch (error) {
      if (!isHeldOpen(error)) throw error;
      if (!this.#outdated.has(path))
        this.#attendant?.warn(
          `${path} is open in another program, and is updated once you close it there. No trial is lost.`,
        );
      this.#outdated.set(path, write);
    }
  }

  /**
   * Tries for a while to write the derived files that are still held, and warns of those that remain so.
   *
   * @param remedy a sentence on how to update such a file later
   */
  async catchUp(remedy: string): Promise<void> {
    const patience = AbortSignal.timeout(PATIENCE_MS);
    while (this.#outdated.size > 0 && !patience.aborted && this.#attendant?.signal.aborted !== true) {
      await sleep(RETRY_MS);
      for (const [path, write] of [...this.#outdated]) await this.update(path, write);
    }
    for (const path of this.#outdated.keys())
      this.#attendant?.warn(`${path} is out of date, because another program has it open. ${remedy}`);
  }
}
