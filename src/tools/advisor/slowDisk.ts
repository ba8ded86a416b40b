import { duration } from '../../shared/basics/format';
import { p99Of } from '../../shared/delays/delayTail';
import { DISK_GUIDELINE_MS, isSlowDisk } from '../../shared/delays/slowDisk';
import type { AdviceRequest } from '../../shared/predict/adviceRequest';
import { sourceOf } from '../../shared/predict/evidence';

export function slowDiskWarning({ evidence, environment }: AdviceRequest): string | null {
  const p99Ms = p99Of(environment.persist);
  if (sourceOf(evidence, 'persist') === 'assumed' || !isSlowDisk(environment.persist)) return null;
  return `The disk is slow: its syncs take ${duration(p99Ms)} at p99, and etcd’s guideline for a Raft log is under ${DISK_GUIDELINE_MS} ms. No timeout makes writes faster: put the log on a faster or dedicated disk.`;
}
