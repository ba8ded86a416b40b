import { labelValues, metricValue, type Metrics } from './prometheus';

export const WAL_FSYNC = 'etcd_disk_wal_fsync_duration_seconds';
export const PEER_ROUND_TRIP = 'etcd_network_peer_round_trip_time_seconds';
export const LEADER_CHANGES = 'etcd_server_leader_changes_seen_total';
export const PROCESS_START = 'process_start_time_seconds';
const ACTIVE_PEERS = 'etcd_network_active_peers';

/** Two probers each record a healthy peer's round trip every 30 s (rafthttp/probing_status.go). */
const MS_PER_PROBE = 15_000;
const MIN_PROBES = 8;
/** Go collects garbage at least every two minutes, which is a small error in an uptime of this length. */
const MIN_GC_UPTIME_MS = 600_000;

/** Since the member started. etcd counts the first leader as a change; this does not. */
export function leaderChangesIn(metrics: Metrics): number | null {
  const seen = metricValue(metrics, LEADER_CHANGES);
  return seen === null ? null : Math.max(0, seen - 1);
}

/** Unix time. Null on platforms where etcd does not report it. */
export function startTimeMsIn(metrics: Metrics): number | null {
  const seconds = metricValue(metrics, PROCESS_START);
  return seconds === null ? null : seconds * 1000;
}

/** The number of connected peers or, without that gauge, of all that were probed since startup. */
export function peerCountIn(metrics: Metrics): number {
  const peers = metrics.has(ACTIVE_PEERS)
    ? labelValues(metrics, ACTIVE_PEERS, 'Remote')
    : (metrics.get(`${PEER_ROUND_TRIP}_bucket`) ?? []).map(({ labels }) => labels['To']);
  return new Set(peers).size;
}

/** How long a process had run when its metrics were saved. Null if they do not show it, or are of several processes. */
export function uptimeIn(metrics: Metrics): { readonly ms: number; readonly source: string } | null {
  const oncePerProcess = [PROCESS_START, LEADER_CHANGES, `${WAL_FSYNC}_count`];
  if (oncePerProcess.some((name) => (metrics.get(name)?.length ?? 0) > 1)) return null;
  const [start] = metrics.get(PROCESS_START) ?? [];
  if (start !== undefined) {
    const untilScrapeMs = Math.round((start.atMs ?? 0) - start.value * 1000);
    if (untilScrapeMs > 0) return { ms: untilScrapeMs, source: 'the scrape timestamp' };
    const lastGc = metricValue(metrics, 'go_memstats_last_gc_time_seconds') ?? 0;
    const untilGcMs = Math.round((lastGc - start.value) * 1000);
    if (untilGcMs >= MIN_GC_UPTIME_MS) return { ms: untilGcMs, source: 'the last garbage collection' };
  }
  const probes = (metrics.get(`${PEER_ROUND_TRIP}_count`) ?? []).map(({ value }) => value);
  const fewest = probes.reduce((least, count) => Math.min(least, count), Infinity);
  // Counts differ if a peer joined later, or was down and probed more often.
  const isUsable = probes.length > 0 && fewest >= MIN_PROBES && Math.max(...probes) <= 1.5 * fewest;
  return isUsable ? { ms: fewest * MS_PER_PROBE, source: 'the number of peer probes' } : null;
}
