import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { delayInWords } from '../../shared/delays/delayWords';
import { isNone, NO_DELAY, type Distribution } from '../../shared/delays/distribution';
import { LabError, messageOf } from '../../shared/basics/errors';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { scaledDelay } from '../../shared/delays/scaledDelay';
import { allPaths } from '../../node/storage/paths';
import type { Change } from './settingsChange';
import type { Tuning } from './tuning';

export class Disks {
  readonly #folder: string;
  readonly #tuning: Pick<Tuning, 'slowdown'>;
  #delay: Distribution;
  readonly #own = new Map<NodeId, Distribution>();

  /** @param delay minimum duration of a durable write, for every node without its own delay */
  constructor(folder: string, tuning: Pick<Tuning, 'slowdown'>, delay: Distribution = NO_DELAY) {
    this.#folder = folder;
    this.#tuning = tuning;
    this.#delay = delay;
  }

  get folder(): string {
    return this.#folder;
  }

  get delay(): Distribution {
    return this.#delay;
  }

  /** Returns the minimum write time in effect for a node, scaled for slow motion. */
  delayOf(id: NodeId): Distribution {
    return scaledDelay(this.#own.get(id) ?? this.#delay, this.#tuning.slowdown);
  }

  /** Returns a node's own write delay, or null if it uses the cluster's. */
  ownDelay(id: NodeId): Distribution | null {
    return this.#own.get(id) ?? null;
  }

  setDelay(delay: Distribution): Change {
    this.#delay = delay;
    if (isNone(delay)) return { text: 'Writes run at the disk’s own speed', marker: 'no slow disk' };
    const words = delayInWords(delay);
    return { text: `A durable write takes ${words} on every node`, marker: `writes ${words}` };
  }

  /** Sets one node's write delay; null restores the cluster's. Returns a description of the change. */
  setOwnDelay(id: NodeId, delay: Distribution | null): Change {
    const who = nodeLetter(id);
    if (delay === null) {
      this.#own.delete(id);
      return { text: `${who}'s disk matches the other nodes' again`, marker: `disk ${who}` };
    }
    this.#own.set(id, delay);
    if (isNone(delay)) return { text: `${who}'s writes run at its disk's own speed`, marker: `disk ${who}` };
    const words = delayInWords(delay);
    return { text: `${who}'s disk is slow: a durable write takes ${words}`, marker: `slow disk ${who}` };
  }

  logPath(id: NodeId): string {
    return logPathIn(this.#folder, id);
  }

  /**
   * Deletes a node's log and snapshot. The node must not be running. Synchronous, so that nothing can start it
   * meanwhile.
   * @throws LabError `io`
   */
  wipe(id: NodeId): void {
    try {
      // Node.js retries deleting a busy file only if `recursive` is set.
      for (const path of allPaths(this.logPath(id)))
        rmSync(path, { force: true, recursive: true, maxRetries: 5 });
    } catch (error) {
      throw new LabError('io', `${nodeLetter(id)}'s disk cannot be wiped (${messageOf(error)}).`, {
        cause: error,
      });
    }
  }
}

export function logPathIn(folder: string, id: NodeId): string {
  return join(folder, `node-${nodeLetter(id)}.wal`);
}
