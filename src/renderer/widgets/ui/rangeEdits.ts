import { MAX_TIMEOUT_MS, type TimeoutRange } from '../../../shared/cluster/settings';
import { useToastStore } from '../../state/view/toastStore';

/** This file holds the rules for the two fields of an election timeout range, wherever they are. */

/** Returns why a maximum is refused, or null. To lower the minimum in its place would let a slip start a storm. */
export function whyNotMaximum(minMs: number, maxMs: number): string | null {
  return maxMs < minMs
    ? `The maximum cannot be below the minimum of ${minMs} ms. Lower the minimum first.`
    : null;
}

/** A minimum that reaches the maximum moves it in proportion, because a range without width splits every vote. */
export function withMinimum(range: TimeoutRange, minMs: number): TimeoutRange {
  if (minMs < range.maxMs) return { minMs, maxMs: range.maxMs };
  const scaledMs = Math.min(MAX_TIMEOUT_MS, Math.round((minMs * range.maxMs) / range.minMs));
  return { minMs, maxMs: Math.max(minMs, scaledMs) };
}

/** Like `withMinimum`, and tells the user if the maximum moves. */
export function enterMinimum(range: TimeoutRange, minMs: number): TimeoutRange {
  const next = withMinimum(range, minMs);
  if (next.maxMs !== range.maxMs)
    useToastStore().done(`The maximum moved with the minimum, from ${range.maxMs} to ${next.maxMs} ms.`);
  return next;
}
