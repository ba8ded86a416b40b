import { duration } from '../../shared/basics/format';
import { medianOf, p99Of } from '../../shared/delays/delayTail';
import type { AdviceRequest } from '../../shared/predict/advice';
import { sourceOf } from '../../shared/predict/evidence';

/** etcd's FAQ asks for a p99 of `wal_fsync_duration_seconds` below 10 ms. The same limit is used for every system. */
const GUIDELINE_MS = 10;
/** p99 sync latency above which a disk counts as slow. Set well above etcd's 10 ms, which healthy clusters exceed. */
const SLOW_P99_MS = 50;

export function slowDiskWarning({ evidence, environment }: AdviceRequest): string | null {
  const p99Ms = p99Of(environment.persist);
  const isSlow = p99Ms > SLOW_P99_MS || medianOf(environment.persist) > GUIDELINE_MS;
  if (sourceOf(evidence, 'persist') === 'assumed' || !isSlow) return null;
  return `The disk is slow: its syncs take ${duration(p99Ms)} at p99, and etcd’s guideline for a Raft log is under ${GUIDELINE_MS} ms. No timeout makes writes faster: put the log on a faster or dedicated disk.`;
}
