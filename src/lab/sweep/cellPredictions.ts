import { cached, LruCache } from '../../shared/basics/cache';
import { canonical } from '../../shared/basics/same';
import type { MeasuredStalls } from '../../shared/delays/measuredStalls';
import type { Experiment } from '../../shared/experiment/experiment';
import { statementOf } from '../../shared/experiment/liveSettings';
import { describeExperiment } from '../../shared/predict/description';
import { gridSize } from '../../shared/sweep/grid';
import { rangeAxis } from '../../shared/sweep/preferredCells';
import type { Sweep } from '../../shared/sweep/sweep';
import type { SweepCell } from '../../shared/sweep/sweepData';
import { measuredStallsPerDay } from '../predict/spurious/stallModel';
import type { CellPrediction } from '../predict/forecast';
import { calculate } from '../predict/predict';

/** A sweep is read again for each export, and when it is opened or resumed. */
const kept = new LruCache<CellPredictions>(16);

/** The predictions for a sweep's cells. Each is made once, in another thread. */
export class CellPredictions {
  readonly #rivals: number | null;
  readonly #asked = new Map<number, Promise<CellPrediction>>();
  readonly #known = new Map<number, CellPrediction>();

  private constructor(sweep: Sweep) {
    this.#rivals = rangeAxis(sweep) === null ? null : gridSize(sweep.axes);
  }

  static of(sweep: Sweep): CellPredictions {
    return cached(kept, canonical(sweep), () => new CellPredictions(sweep));
  }

  has(cell: number): boolean {
    return this.#known.has(cell);
  }

  async obtain(cell: number, experiment: Experiment): Promise<void> {
    if (this.has(cell)) return;
    try {
      this.#known.set(
        cell,
        await cached(this.#asked, cell, () => calculate('cellPrediction', [experiment, this.#rivals])),
      );
    } finally {
      this.#asked.delete(cell);
    }
  }

  /**
   * Adds the stability and the calculated rate of spurious elections to a cell that has trials. Call `obtain` first.
   *
   * @param stalls the stalls measured over the whole sweep, or undefined if not measured
   */
  addTo(counted: SweepCell, experiment: Experiment, stalls: MeasuredStalls | undefined): SweepCell {
    const { cell, summary } = counted;
    if (summary.trials === 0) return counted;
    const predicted = this.#known.get(cell);
    if (predicted === undefined) throw new Error(`cell ${cell} has trials but no prediction`);
    const { spuriousPerDay: assumed, stability } = predicted;
    const calculated =
      assumed === null || stalls === undefined
        ? { calculatedSpuriousPerDay: assumed }
        : {
            calculatedSpuriousPerDay: assumed + measuredStallsPerDay(describeExperiment(experiment), stalls),
            stallsObservedMs: stalls.observedMs,
          };
    const stated = statementOf(experiment).stalls && ({ areStallsStated: true } as const);
    return { ...counted, summary: { ...summary, ...calculated, ...stated }, stability };
  }
}
