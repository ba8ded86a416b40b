import type { Redis } from 'ioredis';
import { LabError } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { monotonicMs } from '../../shared/basics/time';
import type { Experiment } from '../../shared/experiment/experiment';
import type { Sweep } from '../../shared/sweep/sweep';
import { planCells } from '../../lab/sweep/plan';
import { sharedSweepSchema } from './messages';
import { NoticeBoard } from './queueKeys';
import { repeat } from './repeat';

/** Time to live of a sweep's announcement in Redis, s. Workers drop the sweep if its coordinator stops renewing it. */
export const SWEEP_KEPT_S = 30;
/** Interval at which a worker checks whether its sweeps were stopped, ms. */
const LOOK_MS = 1000;

export interface WantedSweep {
  readonly sweep: Sweep;
  /** Name of the coordinating machine, which stores the sweep's folder. */
  readonly host: string;
  /** Returns a cell's experiment. @throws LabError `bad-argument` if the sweep has no such cell */
  readonly experimentOf: (cell: number) => Experiment;
  /** Monotonic time at which this worker first received a job of the sweep, ms. Trial timestamps are relative to it. */
  readonly originMs: number;
  /** Aborted when the sweep finishes or is stopped, or when its coordinator disappears. */
  readonly signal: AbortSignal;
}

/** Tracks the sweeps for which a worker has received jobs, and aborts each when it is withdrawn. */
export class WantedSweeps {
  readonly #board: NoticeBoard;
  readonly #known = new Map<string, WantedSweep & { readonly stop: AbortController }>();
  readonly #say: (text: string) => void;
  readonly #stopLooking: () => void;

  /** @param say called with a status message when a sweep's first job arrives and when the sweep ends */
  constructor(redis: Redis, say: (text: string) => void) {
    this.#say = say;
    this.#board = new NoticeBoard(redis, 'sweeps', SWEEP_KEPT_S);
    this.#stopLooking = repeat(LOOK_MS, () => this.#look());
  }

  /** Returns the sweep with this execution id, or null if it has been withdrawn. */
  async find(run: string): Promise<WantedSweep | null> {
    const known = this.#known.get(run);
    if (known !== undefined) return known;
    const shared = await this.#board.read(run, sharedSweepSchema);
    if (shared === null) return null;
    const stop = new AbortController();
    const { sweep, host } = shared;
    const cells = planCells(sweep);
    const experimentOf = (cell: number): Experiment => {
      const planned = cells[cell];
      if (planned === undefined) throw new LabError('bad-argument', `This sweep has no cell ${cell}.`);
      return planned.experiment;
    };
    const found = { sweep, host, experimentOf, originMs: monotonicMs(), stop, signal: stop.signal };
    // A concurrent job may have registered the same sweep during the await.
    const first = this.#known.get(run);
    if (first !== undefined) return first;
    this.#known.set(run, found);
    this.#say(`Working on “${plainLine(sweep.name)}”, a sweep from ${host}.`);
    return found;
  }

  close(): void {
    this.#stopLooking();
    for (const { stop } of this.#known.values()) stop.abort();
  }

  async #look(): Promise<void> {
    for (const [run, { stop, sweep }] of this.#known) {
      if (await this.#board.has(run)) continue;
      stop.abort();
      this.#known.delete(run);
      this.#say(`“${plainLine(sweep.name)}” has finished or was stopped.`);
    }
  }
}
