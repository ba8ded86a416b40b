import { cached, LruCache } from '../../shared/basics/cache';
import { canonical, same } from '../../shared/basics/same';
import type { MeasuredStalls } from '../../shared/delays/measuredStalls';
import type { Experiment } from '../../shared/experiment/experiment';
import { statementOf } from '../../shared/experiment/liveSettings';
import { isAdvisedOnLive } from '../../shared/pools/setup';
import { timeoutsOf, withTimeouts, type Timeouts } from '../../shared/predict/timeouts';
import { describeExperiment } from '../../shared/predict/description';
import { gridSize } from '../../shared/sweep/grid';
import { rangeAxis } from '../../shared/sweep/preferredCells';
import type { Sweep } from '../../shared/sweep/sweep';
import type { SweepCell } from '../../shared/sweep/sweepData';
import { measuredStallsPerDay } from '../predict/spurious/stallModel';
import type { Advised } from '../predict/advisedOnLive';
import type { CellPrediction } from '../predict/forecast';
import { calculate } from '../predict/predict';

type Predicted = CellPrediction & Pick<SweepCell, 'advised'>;

/** A sweep is read again for each export, and when it is opened or resumed. */
const kept = new LruCache<CellPredictions>(16);

/** The predictions for a sweep's cells. Each is made once, in another thread. */
export class CellPredictions {
  readonly #rivals: number | null;
  readonly #asked = new Map<number, Promise<Predicted>>();
  readonly #known = new Map<number, Predicted>();
  readonly #base: Timeouts;
  /** Live's recommendations, by the cluster that they are for. */
  readonly #advised = new Map<string, Advised | null>();

  private constructor(sweep: Sweep) {
    this.#rivals = rangeAxis(sweep) === null ? null : gridSize(sweep.axes);
    this.#base = timeoutsOf(sweep.base.cluster);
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
      this.#known.set(cell, await cached(this.#asked, cell, () => this.#predict(experiment)));
    } finally {
      this.#asked.delete(cell);
    }
  }

  async #predict(experiment: Experiment): Promise<Predicted> {
    const predicted = await calculate('cellPrediction', [experiment, this.#rivals]);
    if (this.#rivals === null || !isAdvisedOnLive(experiment)) return predicted;
    const current = { ...experiment, cluster: withTimeouts(experiment.cluster, this.#base) };
    const key = canonical(statementOf(current));
    if (!this.#advised.has(key)) this.#advised.set(key, await calculate('advisedOnLive', [current]));
    const advised = this.#advised.get(key);
    return advised && same(advised.timeouts, timeoutsOf(experiment.cluster))
      ? { ...predicted, advised: { p50Ms: advised.p50Ms } }
      : predicted;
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
    const { spuriousPerDay: assumed, ...ofRange } = predicted;
    const calculated =
      assumed === null || stalls === undefined
        ? { calculatedSpuriousPerDay: assumed }
        : {
            calculatedSpuriousPerDay: assumed + measuredStallsPerDay(describeExperiment(experiment), stalls),
            stallsObservedMs: stalls.observedMs,
          };
    const stated = statementOf(experiment).stalls && ({ areStallsStated: true } as const);
    return { ...counted, summary: { ...summary, ...calculated, ...stated }, ...ofRange };
  }
}
