import { duration } from '../../shared/basics/format';
import { p99Of } from '../../shared/delays/delayTail';
import type { AdviceRequest } from '../../shared/predict/advice';
import { sourceOf } from '../../shared/predict/evidence';

/** etcd's FAQ asks for a p99 of `wal_fsync_duration_seconds` below 10 ms. The same limit is used for every system. */
const SLOW_SYNC_P99_MS = 10;

/** Null unless the user entered or measured sync times, and they are slow. */
export function slowDiskWarning({ evidence, environment }: AdviceRequest): string | null {
  const p99Ms = p99Of(environment.persist);
  if (sourceOf(evidence, 'persist') === 'assumed' || p99Ms <= SLOW_SYNC_P99_MS) return null;
  return `The disk is slow: its syncs take ${duration(p99Ms)} at p99, and etcd’s guideline for a Raft log is under ${SLOW_SYNC_P99_MS} ms. No timeout makes writes faster: put the log on a faster or dedicated disk.`;
}
