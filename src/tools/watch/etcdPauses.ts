import { monotonicMs } from '../../shared/basics/time';
import { LONGEST_DELAY_MS } from '../../shared/delays/distribution';
import type { Bucket } from '../../shared/delays/histogram';
import type { HttpConnection } from './httpConnection';

/** Longer than one TCP retransmission on the way to the member. */
export const MIN_PAUSE_MS = 300;
const TICK_MS = 25;
const LONGEST_TICK_MS = 100;

export interface Pause {
  /** Unix time. */
  readonly startMs: number;
  readonly ms: number;
}

/**
 * Finds the times in which a member's whole process does not respond. It requests /version, which needs neither a token
 * nor the disk; a status waits for backend commits, during which Raft keeps running. On a metrics URL, the 404 serves as
 * well.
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
    // Errors from 500 on are a proxy's, for a member that is down.
    if (response === null || response.status >= 500) return;
    this.#fastestMs = Math.min(this.#fastestMs, tookMs);
    const ms = Math.round(tookMs - this.#fastestMs);
    // No connection survives a crash or restart, so a late response on an old one comes from the same process.
    if (!response.isReused || ms < MIN_PAUSE_MS) return;
    this.pauses.push({ startMs, ms });
    this.#onPause?.({ startMs, ms });
  }
}

/** Returns a function that stops it and gives the elapsed ms, without the time in which this process did not run. */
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
  /** Its WAL syncs since startup, at the start and at the end of the watch. */
  readonly syncs: { readonly before: readonly Bucket[]; readonly after: readonly Bucket[] };
}

export interface MemberPause {
  readonly member: string;
  readonly at: string;
  readonly ms: number;
  /**
   * Why the advisor does not get it. `all-members`: the cause is more likely the watcher's own network. `slow-sync`: it
   * may be the same event as a slow WAL sync, which the advisor counts already.
   */
  readonly excluded: 'all-members' | 'slow-sync' | null;
}

/** In order of time. */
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

/** How many values may have been as long as `ms`. */
function countFrom(ms: number, buckets: readonly Bucket[]): number {
  return buckets.reduce((sum, { toMs, count }) => (toMs >= ms ? sum + count : sum), 0);
}
