import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import { setFineTimeout } from '../../node/fineTimeout';
import { sleepUntil } from '../basics/wait';
import type { Cluster } from '../cluster/cluster';

/** All followers have received a heartbeat this long after it was due, not counting the links' latency, ms. */
const HEARD_MS = 3;
/** The slowest of this many recent forks is the estimate for the next one. */
const RECENT_FORKS = 8;

/**
 * Forks the process with which a crashed node will be restarted. That keeps a processor busy, so it must happen while no
 * election timer can be due: between the last heartbeat before the crash and the shortest election timeout.
 */
export class ReplacementProcesses {
  readonly #cluster: Cluster;
  readonly #recentForksMs: number[] = [];

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Call before the last heartbeat. Where forking takes longer than the shortest timeout, it begins now. */
  async forkEarly(node: NodeId, shortestTimeoutMs: number): Promise<void> {
    const expectedMs = Math.max(0, ...this.#recentForksMs);
    if (HEARD_MS + expectedMs <= shortestTimeoutMs) return;
    const latestHeartbeatMs = monotonicMs() + expectedMs - shortestTimeoutMs;
    await Promise.race([this.#fork(node), sleepUntil(latestHeartbeatMs)]);
  }

  /** Forks as soon as all followers have received the last heartbeat. @returns a function that cancels it */
  forkAfterHeartbeat(node: NodeId, heartbeatMs: number): () => void {
    return setFineTimeout(() => void this.#fork(node), heartbeatMs + HEARD_MS - monotonicMs());
  }

  /** Resolves when the process is ready. Does nothing where there is one already. */
  async #fork(node: NodeId): Promise<void> {
    const fromMs = monotonicMs();
    const ready = this.#cluster.members.require(node).prepare();
    if (ready === null) return;
    await ready;
    this.#recentForksMs.push(monotonicMs() - fromMs);
    if (this.#recentForksMs.length > RECENT_FORKS) this.#recentForksMs.shift();
  }
}
