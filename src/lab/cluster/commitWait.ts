import type { CommitWait } from '../../shared/cluster/clusterSnapshot';
import { SlidingHistogram } from './slidingHistogram';

/** Time before the newest acknowledgement in which others count too, ms. The backlog of an outage shows for this long. */
const SPAN_MS = 100;
/** Time without an acknowledgement, and by which a command is overdue, from which the last median is outdated, ms. */
const OUTAGE_MS = 250;
/** Time for which the newest acknowledgements stand for a light load, ms. */
const HELD_MS = 5_000;

/** Measures how long clients wait at the moment, including those whose commands are not acknowledged yet. */
export class CommitWaitGauge {
  readonly #latencyMs = new SlidingHistogram(SPAN_MS, 5);
  #newestMs = -Infinity;

  acknowledged(atMs: number, latencyMs: number): void {
    this.#latencyMs.add(atMs, latencyMs);
    this.#newestMs = Math.max(this.#newestMs, atMs);
  }

  /** @param waitingSinceMs when the oldest unanswered command was issued, or null if there is none */
  read(nowMs: number, waitingSinceMs: number | null): CommitWait | null {
    const silentMs = nowMs - this.#newestMs;
    const quantile = (q: number) => (silentMs > HELD_MS ? null : this.#latencyMs.quantile(q, this.#newestMs));
    const [medianMs, slowestMs] = [quantile(0.5), quantile(1)];
    const waitedMs = waitingSinceMs === null ? null : Math.max(0, nowMs - waitingSinceMs);
    if (slowestMs === null) return waitedMs === null ? null : { medianMs: null, longestMs: waitedMs };
    const longestMs = Math.max(slowestMs, waitedMs ?? 0);
    const isOutage = silentMs > OUTAGE_MS && longestMs > slowestMs + OUTAGE_MS;
    return { medianMs: isOutage ? null : medianMs, longestMs };
  }
}
