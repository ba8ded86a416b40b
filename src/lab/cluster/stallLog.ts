import type { NodeId } from '../../shared/basics/ids';
import type { Telemetry } from '../../shared/cluster/control/toLab';
import { STALL_FROM_MS, StallTally, type MeasuredStalls } from '../../shared/delays/measuredStalls';

const MINUTE_MS = 60_000;
/** Stalls are rare, so they count for longer than other delays, in minutes. */
const RECENT_MINUTES = 10;

/** The circumstances of a node's report. */
export interface HeartbeatTiming {
  readonly id: NodeId;
  /** Heartbeats that were due earlier do not count: the node was starting, paused or suspended. */
  readonly fromMs: number;
  /** Null while lateness says nothing about the machine, as in an idle or slowed cluster. */
  readonly heartbeatMs: number | null;
}

/** Measures the stalls of a cluster's leaders by the lateness of their heartbeats. */
export class StallLog {
  /** When each leader's next heartbeat is due, monotonic ms. */
  readonly #dueMs = new Map<NodeId, number>();
  readonly #byMinute = new Map<number, StallTally>();
  #untaken = new StallTally();
  #observedMs = 0;

  /** How long heartbeats have been timed since the cluster's start, ms. */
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
        // After a stall a node reads its messages first. A leader that the stall deposed therefore steps down before
        // its overdue timer fires, and reports no lateness for the very stalls that matter.
        const dueMs = this.#dueMs.get(id) ?? -Infinity;
        const wasOverdue = this.#dueMs.delete(id) && dueMs >= fromMs && dueMs < atMs;
        if (wasOverdue && fact.role === 'follower') this.#add(atMs, atMs - dueMs, heartbeatMs);
      }
    }
  }

  /** The stalls of the last ten minutes; undefined if no heartbeat was timed in them. */
  recent(nowMs: number): MeasuredStalls | undefined {
    this.#forgetOld(nowMs);
    const sum = new StallTally();
    for (const { total } of this.#byMinute.values()) if (total !== undefined) sum.add(total);
    return sum.total;
  }

  /** The stalls since the last call. */
  take(): MeasuredStalls | undefined {
    const { total } = this.#untaken;
    this.#untaken = new StallTally();
    return total;
  }

  #add(atMs: number, lateMs: number, intervalMs: number): void {
    const stalls = {
      // A leader skips the heartbeats that a long stall made it miss.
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
