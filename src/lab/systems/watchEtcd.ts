import { setTimeout as pause } from 'node:timers/promises';
import { delayWithTail } from '../../shared/delays/delayTail';
import type { Distribution } from '../../shared/delays/distribution';
import { monotonicMs } from '../../shared/basics/time';
import type { EtcdEndpoint } from './etcdEndpoint';
import { LeadershipWatch, type MemberAnswer, type WatchEvent } from './leadershipWatch';
import { histogramIn, histogramQuantile, together, type Histogram } from './promHistogram';

export interface WatchOptions {
  readonly endpoints: readonly EtcdEndpoint[];
  /** How often each is asked, ms: outages are known that well. */
  readonly everyMs: number;
  /** How long to watch, ms; absent: until the signal aborts. */
  readonly forMs?: number | undefined;
  readonly signal: AbortSignal;
  readonly onEvent: (event: WatchEvent) => void;
}

/**
 * Asks all endpoints again and again who leads.
 *
 * @returns how long nobody has led at the end, ms; null when somebody leads
 */
export async function watchEtcd({
  endpoints,
  everyMs,
  forMs = Infinity,
  signal,
  onEvent,
}: WatchOptions): Promise<number | null> {
  const startedMs = monotonicMs();
  const endMs = startedMs + forMs;
  const watch = new LeadershipWatch();
  await Promise.all(
    endpoints.map(async (endpoint) => {
      do {
        const askedMs = monotonicMs();
        const answer = await endpoint.status().catch((): MemberAnswer => null);
        const event = watch.observe(endpoint.url.href, answer, monotonicMs());
        if (event !== null) onEvent(event);
        const leftMs = Math.min(askedMs + everyMs, endMs) - monotonicMs();
        await pause(Math.max(0, Math.ceil(leftMs)), null, { signal }).catch(() => null);
      } while (!signal.aborted && monotonicMs() < endMs);
    }),
  );
  const sinceMs = watch.leaderlessSinceMs;
  return sinceMs === null ? null : monotonicMs() - Math.max(startedMs, sinceMs);
}

/** What the members have measured since they started: medians and 99th percentiles, ms; null where there are none. */
export interface EtcdEnvironment {
  readonly members: number;
  readonly roundTripMs: number | null;
  readonly roundTripP99Ms: number | null;
  readonly fsyncMs: number | null;
  readonly fsyncP99Ms: number | null;
  /** As the advisor takes it. */
  readonly persist: Distribution | null;
}

const FSYNC = 'etcd_disk_wal_fsync_duration_seconds';
const ROUND_TRIP = 'etcd_network_peer_round_trip_time_seconds';

/** Reads the members' own metrics. Those that do not answer are left out. */
export async function etcdEnvironment(endpoints: readonly EtcdEndpoint[]): Promise<EtcdEnvironment> {
  const answers = await Promise.all(endpoints.map((endpoint) => endpoint.metrics().catch(() => '')));
  return environmentIn(answers, endpoints.length);
}

/** @param metrics of each member @param watched how many are known, at least */
export function environmentIn(metrics: readonly string[], watched: number): EtcdEnvironment {
  const all = (name: string): Histogram => together(metrics.map((text) => histogramIn(text, name)));
  const peers = metrics.map(
    (text) =>
      new Set([...text.matchAll(/^etcd_network_peer_round_trip\w+\{To="(\w+)"/gm)].map(([, to]) => to)).size,
  );
  const ms = (histogram: Histogram, share: number): number | null => {
    const seconds = histogramQuantile(histogram, share);
    return seconds === null ? null : Number((seconds * 1000).toPrecision(3));
  };
  const [fsync, roundTrip] = [all(FSYNC), all(ROUND_TRIP)];
  const [fsyncMs, fsyncP99Ms] = [ms(fsync, 0.5), ms(fsync, 0.99)];
  return {
    members: Math.max(watched, ...peers.map((others) => others + 1)),
    roundTripMs: ms(roundTrip, 0.5),
    roundTripP99Ms: ms(roundTrip, 0.99),
    fsyncMs,
    fsyncP99Ms,
    persist: fsyncMs === null || fsyncP99Ms === null ? null : delayWithTail(fsyncMs, fsyncP99Ms),
  };
}
