import type { NodeId } from '../../shared/basics/ids';
import type { Telemetry } from '../../shared/cluster/control/toLab';
import { STALL_FROM_MS, StallTally, type MeasuredStalls } from '../../shared/delays/measuredStalls';

const MINUTE_MS = 60_000;
/** Length of the sliding window for stalls. Longer than for other delays, because stalls are rare. */
const RECENT_MINUTES = 10;

/** The context needed to interpret the heartbeat lateness in a node's report. */
export interface HeartbeatTiming {
  readonly id: NodeId;
  /** Heartbeats due before this time are ignored, because the node was starting, paused or suspended. */
  readonly fromMs: number;
  /** The heartbeat interval, or null while lateness does not reflect the machine, as in an idle or slowed cluster. */
  readonly heartbeatMs: number | null;
}

/** Measures the stalls of a cluster's leaders by the lateness of their heartbeats. */
export class StallLog {
  /** When each leader's next heartbeat is due, cluster ms. */
  readonly #dueMs = new Map<NodeId, number>();
  readonly #byMinute = new Map<number, StallTally>();
  #untaken = new StallTally();
  #observedMs = 0;

  /** Total time over which heartbeat lateness has been measured since the cluster started, ms. */
  get observedMs(): number {
    return this.#observedMs;
  }

  observe(facts: Telemetry['facts'], { id, fromMs, heartbeatMs }: HeartbeatTiming): void {
    if (heartbeatMs === null) {
      this.#dueMs.clear();
      return;
    }
    for (const { atMs, fact } of facts) {
      if (fact.type === 'timerFired' && fact.timer === 'heartbeat') {
        this.#dueMs.set(id, atMs + heartbeatMs);
        if (fact.deadlineMs >= fromMs) this.#add(atMs, fact.lateMs, heartbeatMs);
      } else if (fact.type === 'roleChanged') {
        // Count an overdue heartbeat at step-down. After a stall a node reads its messages first, so a leader deposed
        // by the stall steps down before its timer fires and would never report that lateness.
        const dueMs = this.#dueMs.get(id) ?? -Infinity;
        const wasOverdue = this.#dueMs.delete(id) && dueMs >= fromMs && dueMs < atMs;
        if (wasOverdue && fact.role === 'follower') this.#add(atMs, atMs - dueMs, heartbeatMs);
      }
    }
  }

  /** Returns the stalls of the last ten minutes, or undefined if no heartbeat was measured in that time. */
  recent(nowMs: number): MeasuredStalls | undefined {
    this.#forgetOld(nowMs);
    const sum = new StallTally();
    for (const { total } of this.#byMinute.values()) if (total !== undefined) sum.add(total);
    return sum.total;
  }

  forgetRecent(): void {
    this.#byMinute.clear();
  }

  /** Returns the stalls measured since the last call, or undefined if no heartbeat was measured. */
  take(): MeasuredStalls | undefined {
    const { total } = this.#untaken;
    this.#untaken = new StallTally();
    return total;
  }

  #add(atMs: number, lateMs: number, intervalMs: number): void {
    const stalls = {
      // A leader skips the heartbeats that it missed in a long stall, so add the stall to the observed time.
      observedMs: lateMs < intervalMs ? intervalMs : intervalMs + lateMs,
      lateHeartbeats: lateMs < STALL_FROM_MS ? [] : [{ lateMs: Math.round(lateMs), intervalMs, count: 1 }],
    };
    const minute = Math.floor(atMs / MINUTE_MS);
    const tally = this.#byMinute.get(minute) ?? new StallTally();
    this.#byMinute.set(minute, tally);
    this.#forgetOld(atMs);
    tally.add(stalls);
    this.#untaken.add(stalls);
    this.#observedMs += stalls.observedMs;
  }

  #forgetOld(nowMs: number): void {
    const oldest = Math.floor(nowMs / MINUTE_MS) - RECENT_MINUTES;
    for (const minute of this.#byMinute.keys()) if (minute <= oldest) this.#byMinute.delete(minute);
  }
}
