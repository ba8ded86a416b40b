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
  readonly #tuning: Pick<Tuning, 'settings' | 'slowdown'>;
  readonly #whyNoDelay: string | undefined;
  readonly #own = new Map<NodeId, Distribution>();

  /** @param whyNoDelay the reason why these nodes' writes cannot be delayed, if they cannot */
  constructor(folder: string, tuning: Pick<Tuning, 'settings' | 'slowdown'>, whyNoDelay?: string) {
    this.#folder = folder;
    this.#tuning = tuning;
    this.#whyNoDelay = whyNoDelay;
  }

  /** @throws LabError `unsupported` if the nodes' writes cannot be delayed */
  requireDelayable(): void {
    if (this.#whyNoDelay !== undefined) throw new LabError('unsupported', this.#whyNoDelay);
  }

  get folder(): string {
    return this.#folder;
  }

  /** The minimum duration of a durable write, for every node without its own delay. */
  get delay(): Distribution {
    return this.#tuning.settings.persist ?? NO_DELAY;
  }

  /** Returns the minimum write time in effect for a node, scaled for slow motion. */
  delayOf(id: NodeId): Distribution {
    return scaledDelay(this.#own.get(id) ?? this.delay, this.#tuning.slowdown);
  }

  /** Returns a node's own write delay, or null if it uses the cluster's. */
  ownDelay(id: NodeId): Distribution | null {
    return this.#own.get(id) ?? null;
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
