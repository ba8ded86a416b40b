import { medianOf, p99Of } from './delayTail';
import type { Distribution } from './distribution';

/** etcd's FAQ asks for a p99 of `wal_fsync_duration_seconds` below 10 ms. The same limit is used for every system. */
export const DISK_GUIDELINE_MS = 10;
/** p99 sync latency above which a disk counts as slow. Set well above etcd's 10 ms, which healthy clusters exceed. */
const SLOW_P99_MS = 50;

export function isSlowDisk(write: Distribution): boolean {
  return p99Of(write) > SLOW_P99_MS || medianOf(write) > DISK_GUIDELINE_MS;
}
