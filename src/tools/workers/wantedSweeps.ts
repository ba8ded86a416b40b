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

/** A sweep is wanted for so long after its machine was last heard of, s; what is done of it is kept by then. */
export const SWEEP_KEPT_S = 30;
/** A stop is noticed after this time, ms. */
const LOOK_MS = 1000;

/** A sweep that a worker works on. */
export interface WantedSweep {
  readonly sweep: Sweep;
  /** The machine that has its folder. */
  readonly host: string;
  /** @throws LabError `bad-argument` when it has no such cell */
  readonly experimentOf: (cell: number) => Experiment;
  /** When this machine first had work on it, monotonic ms: 0 on its records' axis. */
  readonly originMs: number;
  /** Aborts when its trials are not wanted any more: it was stopped, or its machine is gone. */
  readonly signal: AbortSignal;
}

/** The sweeps of which a worker has jobs. */
export class WantedSweeps {
  readonly #board: NoticeBoard;
  readonly #known = new Map<string, WantedSweep & { readonly stop: AbortController }>();
  readonly #say: (text: string) => void;
  readonly #stopLooking: () => void;

  /** @param say told of each sweep when its first job comes, and when it is over */
  constructor(redis: Redis, say: (text: string) => void) {
    this.#say = say;
    this.#board = new NoticeBoard(redis, 'sweeps', SWEEP_KEPT_S);
    this.#stopLooking = repeat(LOOK_MS, () => this.#look());
  }

  /** Null when it is not wanted any more. */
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
    // Another job may have asked for it meanwhile.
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
