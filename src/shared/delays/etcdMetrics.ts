import { labelValues, metricValue, type Metrics } from './prometheus';

export const WAL_FSYNC = 'etcd_disk_wal_fsync_duration_seconds';
export const PEER_ROUND_TRIP = 'etcd_network_peer_round_trip_time_seconds';
export const LEADER_CHANGES = 'etcd_server_leader_changes_seen_total';
export const PROCESS_START = 'process_start_time_seconds';
const ACTIVE_PEERS = 'etcd_network_active_peers';

/** Two probers each record a healthy peer's round trip every 30 s (rafthttp/probing_status.go). */
const MS_PER_PROBE = 15_000;
const MIN_PROBES = 8;
/** Minimum uptime to estimate from the last GC time. Go collects at least every two minutes, which bounds the error. */
const MIN_GC_UPTIME_MS = 600_000;

/** Returns the leader changes since an etcd member started, excluding the first leader, which etcd counts. */
export function leaderChangesIn(metrics: Metrics): number | null {
  const seen = metricValue(metrics, LEADER_CHANGES);
  return seen === null ? null : Math.max(0, seen - 1);
}

/** Returns the process start time in Unix ms, or null on platforms where etcd does not report it. */
export function startTimeMsIn(metrics: Metrics): number | null {
  const seconds = metricValue(metrics, PROCESS_START);
  return seconds === null ? null : seconds * 1000;
}

/** Counts an etcd member's connected peers or, if that gauge is missing, all peers probed since startup. */
export function peerCountIn(metrics: Metrics): number {
  const peers = metrics.has(ACTIVE_PEERS)
    ? labelValues(metrics, ACTIVE_PEERS, 'Remote')
    : (metrics.get(`${PEER_ROUND_TRIP}_bucket`) ?? []).map(({ labels }) => labels['To']);
  return new Set(peers).size;
}

/** Estimates the process's uptime when its metrics were scraped. Null if unknown or if they cover several processes. */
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
  // Require similar probe counts: they differ if a peer joined later, or was down and probed more often.
  const isUsable = probes.length > 0 && fewest >= MIN_PROBES && Math.max(...probes) <= 1.5 * fewest;
  return isUsable ? { ms: fewest * MS_PER_PROBE, source: 'the number of peer probes' } : null;
}
