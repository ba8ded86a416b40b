import { Grace } from '../runs/grace';
import { leastTimeMs, StartOrder } from '../runs/startOrder';
import { cutTraces } from '../runs/traces';
import type { FinishedTrial } from '../trial/finishedTrial';
import type { SweepLog } from './sweepLog';
import type { RunTrial } from './visits';

interface CellOrder {
  readonly order: StartOrder;
  /** Number of the next trial to start. */
  started: number;
  /** Number of the next trial to store. */
  stored: number;
  /** The lowest number under which a trial was stored that ran with a higher one, or null if there is none. */
  firstMoved: number | null;
}

/**
 * Records the trials of a sweep on this machine's real nodes. After a stop, they count by the same rule as those of a
 * single run. A cell's trials are therefore numbered as they start, whichever cluster runs them.
 */
export class CountedTrials {
  readonly #log: SweepLog;
  readonly #grace = new Grace();
  readonly #cells = new Map<number, CellOrder>();

  constructor(log: SweepLog) {
    this.#log = log;
  }

  /** Number of trials that were cut off, whether or not they count. */
  get unfinished(): number {
    return [...this.#cells.values()].reduce((sum, { order }) => sum + order.unfinished, 0);
  }

  /** Number of counted trials without a downtime, such as those that were cut off. */
  get capped(): number {
    return [...this.#cells.keys()].reduce((sum, cell) => sum + this.#log.cell(cell).summary.capped, 0);
  }

  /**
   * Runs a cell's next trial, and records the trials that are then certain to count.
   *
   * @param stop aborting it begins the grace period
   * @throws any error of `run`, or LabError `io`
   */
  async run(cell: number, run: RunTrial, stop: AbortSignal): Promise<void> {
    this.#grace.beginOn(stop);
    const ofCell = this.#orderOf(cell);
    await ofCell.order.track(() => run(ofCell.started++, this.#grace.cutOff));
    await this.#release(this.#grace.earliestEndMs);
  }

  /** Records the last trials that count. Call it when no trial is running or being traced. @throws LabError `io` */
  async close(): Promise<void> {
    await this.#release(this.#grace.close());
    for (const [cell, { firstMoved }] of this.#cells) {
      // Timelines are found by trial number, so those of renumbered trials would show other trials.
      if (firstMoved !== null) await cutTraces(this.#log.cellFolder(cell), firstMoved);
    }
  }

  #orderOf(cell: number): CellOrder {
    const known = this.#cells.get(cell);
    if (known !== undefined) return known;
    const { trials } = this.#log.cell(cell).summary;
    const order = new StartOrder(leastTimeMs(this.#log.experimentOf(cell)));
    const begun = { order, started: trials, stored: trials, firstMoved: null };
    this.#cells.set(cell, begun);
    return begun;
  }

  async #release(cutOffMs: number): Promise<void> {
    const written = [...this.#cells].flatMap(([cell, ofCell]) => {
      const from = ofCell.stored;
      const counted = ofCell.order.release(cutOffMs).map((finished) => numberedNext(ofCell, finished));
      return counted.length === 0 ? [] : [this.#log.record(cell, from, counted)];
    });
    await Promise.all(written);
  }
}

/** Gives a trial its cell's next number. A trial that is cut off may leave no record, and a cell must have no gaps. */
function numberedNext(cell: CellOrder, finished: FinishedTrial): FinishedTrial {
  const trial = cell.stored++;
  if (finished.trial.trial === trial) return finished;
  cell.firstMoved ??= trial;
  return { trial: { ...finished.trial, trial }, terms: finished.terms.map((term) => ({ ...term, trial })) };
}
