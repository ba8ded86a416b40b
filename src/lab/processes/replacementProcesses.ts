import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import { setFineTimeout } from '../../node/fineTimeout';
import { sleepUntil } from '../basics/wait';
import type { Cluster } from '../cluster/cluster';

/** Time allowed for all followers to receive a heartbeat after it is due, excluding link latency, ms. */
const HEARD_MS = 3;
/** Number of recent forks whose maximum duration is the estimate for the next fork. */
const RECENT_FORKS = 8;

/**
 * Pre-forks the process that will restart a crashed node. Forking is CPU-heavy, so it is timed to end before an
 * election timer can fire: within the minimum election timeout of the last heartbeat before the crash.
 */
export class ReplacementProcesses {
  readonly #cluster: Cluster;
  readonly #recentForksMs: number[] = [];

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Starts the fork now if it would outlast the minimum election timeout. Call before the leader's last heartbeat. */
  async forkEarly(node: NodeId, shortestTimeoutMs: number): Promise<void> {
    const expectedMs = Math.max(0, ...this.#recentForksMs);
    if (HEARD_MS + expectedMs <= shortestTimeoutMs) return;
    const latestHeartbeatMs = monotonicMs() + expectedMs - shortestTimeoutMs;
    await Promise.race([this.#fork(node), sleepUntil(latestHeartbeatMs)]);
  }

  /** Schedules the fork for just after the followers receive the last heartbeat. Returns a cancel function. */
  forkAfterHeartbeat(node: NodeId, heartbeatMs: number): () => void {
    return setFineTimeout(() => void this.#fork(node), heartbeatMs + HEARD_MS - monotonicMs());
  }

  /** Forks a node's replacement process and waits until it is ready. Does nothing if one already exists. */
  async #fork(node: NodeId): Promise<void> {
    const fromMs = monotonicMs();
    const ready = this.#cluster.members.require(node).prepare();
    if (ready === null) return;
    await ready;
    this.#recentForksMs.push(monotonicMs() - fromMs);
    if (this.#recentForksMs.length > RECENT_FORKS) this.#recentForksMs.shift();
  }
}
