import { Stretch } from '../../shared/basics/stretch';
import { monotonicMs } from '../../shared/basics/time';
import { sleepUntil } from './wait';

/**
 * The clock that the lab shares with one cluster's nodes. Every time that a cluster reports or is told is on this
 * clock, which shows monotonic time unless fast mode has slowed the cluster.
 */
export class ClusterClock extends Stretch {
  nowMs(): number {
    return this.clusterMs(monotonicMs());
  }

  /** Resolves at `atMs` or up to a few ms later. Too inaccurate for measurements. */
  sleepUntil(atMs: number): Promise<void> {
    return sleepUntil(this.realMs(atMs));
  }
}
