import type { Cluster } from '../cluster/cluster';
import { TracedClusters, type Tracing } from '../processes/trialTracing';
import { TraceRecorder } from '../runs/traces';
import type { SweepLog } from './sweepLog';

/** What the traces of a whole sweep may take: every cell has the same part of it, and no more than a run has. */
const MOST_BYTES = 256 * 2 ** 20;
const MOST_BYTES_A_CELL = 64 * 2 ** 20;

/** Keeps the traces of a sweep's trials, each cell's in its folder. */
export class CellTraces {
  readonly #log: SweepLog;
  readonly #mostBytes: number;
  /** Several clusters may be at one cell. */
  readonly #recorders = new Map<number, Promise<TracedClusters>>();

  constructor(log: SweepLog) {
    this.#log = log;
    this.#mostBytes = Math.min(MOST_BYTES_A_CELL, MOST_BYTES / log.size);
  }

  /**
   * Listens to a cluster on its visit to a cell; null if the visit is not traced.
   *
   * @throws LabError `io`
   */
  async follow(cluster: Cluster, cell: number): Promise<Tracing | null> {
    let opened = this.#recorders.get(cell);
    if (opened === undefined) {
      opened = TraceRecorder.open(this.#log.cellFolder(cell), this.#mostBytes).then(
        (recorder) => new TracedClusters(recorder, this.#log.originMs),
      );
      this.#recorders.set(cell, opened);
    }
    return (await opened).follow(cluster);
  }
}
