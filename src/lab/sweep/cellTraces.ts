import type { Cluster } from '../cluster/cluster';
import { TracedClusters, type Tracing } from '../processes/trialTracing';
import { TraceRecorder } from '../runs/traces';
import type { SweepLog } from './sweepLog';

/** Size limit for all traces of a sweep. Each cell gets an equal share, up to `MOST_BYTES_A_CELL`. */
const MOST_BYTES = 256 * 2 ** 20;
const MOST_BYTES_A_CELL = 64 * 2 ** 20;

export class CellTraces {
  readonly #log: SweepLog;
  readonly #mostBytes: number;
  /** One trace recorder per cell, shared because several clusters may measure a cell concurrently. */
  readonly #recorders = new Map<number, Promise<TracedClusters>>();

  constructor(log: SweepLog) {
    this.#log = log;
    this.#mostBytes = Math.min(MOST_BYTES_A_CELL, MOST_BYTES / log.size);
  }

  /** Traces a cluster while it runs a cell's trials. Returns null if they are not traced. @throws LabError `io` */
  async follow(cluster: Cluster, cell: number): Promise<Tracing | null> {
    let opened = this.#recorders.get(cell);
    if (opened === undefined) {
      opened = TraceRecorder.open(this.#log.cellFolder(cell), this.#log.held, this.#mostBytes).then(
        (recorder) => new TracedClusters(recorder, this.#log.originMs),
      );
      this.#recorders.set(cell, opened);
    }
    return (await opened).follow(cluster);
  }
}
