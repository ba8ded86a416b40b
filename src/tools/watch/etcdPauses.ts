import { monotonicMs } from '../../shared/basics/time';
import { LONGEST_DELAY_MS } from '../../shared/delays/distribution';
import type { Bucket } from '../../shared/delays/histogram';
import type { HttpConnection } from './httpConnection';

/** Shortest delay reported as a pause. Exceeds one TCP retransmission, so a lost packet does not count. */
export const MIN_PAUSE_MS = 300;
const TICK_MS = 25;
const LONGEST_TICK_MS = 100;

export interface Pause {
  /** Start of the pause, in Unix ms. */
  readonly startMs: number;
  readonly ms: number;
}

/**
 * Detects periods in which an etcd member's whole process is unresponsive. Requests /version, which needs neither a
 * token nor the disk; a status request would wait for backend commits, during which Raft keeps running. The 404 from a
 * metrics URL works equally well.
 */
export class PauseProbe {
  readonly pauses: Pause[] = [];
  readonly #connection: Pick<HttpConnection, 'send'>;
  readonly #onPause: ((pause: Pause) => void) | undefined;
  #fastestMs = Infinity;

  constructor(connection: Pick<HttpConnection, 'send'>, onPause?: (pause: Pause) => void) {
    this.#connection = connection;
    this.#onPause = onPause;
  }

  async probe(signal: AbortSignal): Promise<void> {
    const startMs = Date.now();
    const stop = startStopwatch();
    const response = await this.#connection
      .send('/version', { timeoutMs: LONGEST_DELAY_MS, signal })
      .catch(() => null);
    const tookMs = stop();
    // A 5xx status comes from a proxy in front of a member that is down.
    if (response === null || response.status >= 500) return;
    this.#fastestMs = Math.min(this.#fastestMs, tookMs);
    const ms = Math.round(tookMs - this.#fastestMs);
    // Only a reused connection proves a pause: no connection survives a crash or restart of the member.
    if (!response.isReused || ms < MIN_PAUSE_MS) return;
    this.pauses.push({ startMs, ms });
    this.#onPause?.({ startMs, ms });
  }
}

/** Starts a stopwatch. The returned function stops it and returns the elapsed ms, excluding this process's stalls. */
function startStopwatch(): () => number {
  let lastMs = monotonicMs();
  let elapsedMs = 0;
  const tick = (): void => {
    const nowMs = monotonicMs();
    elapsedMs += Math.min(nowMs - lastMs, LONGEST_TICK_MS);
    lastMs = nowMs;
  };
  const timer = setInterval(tick, TICK_MS);
  return () => {
    clearInterval(timer);
    tick();
    return elapsedMs;
  };
}

export interface MemberPauses {
  readonly name: string;
  readonly pauses: readonly Pause[];
  /** The member's cumulative WAL sync histogram at the start and at the end of the watch. */
  readonly syncs: { readonly before: readonly Bucket[]; readonly after: readonly Bucket[] };
}

export interface MemberPause {
  readonly member: string;
  readonly at: string;
  readonly ms: number;
  /**
   * Reason why the pause is not passed to the advisor, or null if it is. `all-members`: every member paused, so the
   * watcher's own network is the likely cause. `slow-sync`: the pause may be a slow WAL sync, which the advisor already
   * counts.
   */
  readonly excluded: 'all-members' | 'slow-sync' | null;
}

/** Lists all members' pauses in time order, marking those that the advisor should ignore. */
export function classifyPauses(members: readonly MemberPauses[]): MemberPause[] {
  const isShared = (pause: Pause): boolean =>
    members.length > 1 && members.every(({ pauses }) => pauses.some((other) => overlap(pause, other)));
  return members
    .flatMap(({ name, pauses, syncs }) => {
      let matchedSyncs = 0;
      return pauses
        .toSorted((a, b) => b.ms - a.ms)
        .map((pause): MemberPause => {
          const { startMs, ms } = pause;
          const seen = { member: name, at: new Date(startMs).toISOString(), ms };
          if (isShared(pause)) return { ...seen, excluded: 'all-members' };
          if (countFrom(ms, syncs.after) - countFrom(ms, syncs.before) <= matchedSyncs)
            return { ...seen, excluded: null };
          matchedSyncs++;
          return { ...seen, excluded: 'slow-sync' };
        });
    })
    .sort((a, b) => a.at.localeCompare(b.at));
}

function overlap(a: Pause, b: Pause): boolean {
  return a.startMs < b.startMs + b.ms && b.startMs < a.startMs + a.ms;
}

/** Counts the samples in the histogram buckets whose upper bound is at least `ms`. */
function countFrom(ms: number, buckets: readonly Bucket[]): number {
  return buckets.reduce((sum, { toMs, count }) => (toMs >= ms ? sum + count : sum), 0);
}
