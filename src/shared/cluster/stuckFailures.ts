import { FAILURES } from './failures';
import type { ClusterSettings } from './settings';

/** This file says which designs of the built-in nodes stop committing until a failure is repaired (docs/failures.md). */

export type ElectionDesign = Pick<ClusterSettings, 'nodes' | 'preVote' | 'checkQuorum' | 'leaseReads'>;

/**
 * Whether the failure `one-hub` stops all commits. The hub still hears the old leader, so it stands only once that
 * leader is deposed. Without CheckQuorum, that takes a higher term, which no node starts with PreVote, and which the hub
 * ignores with lease reads.
 */
export function isStuckWithOneHub({ nodes, preVote, checkQuorum, leaseReads }: ElectionDesign): boolean {
  return nodes >= FAILURES['one-hub'].fewestNodes && !checkQuorum && (preVote || leaseReads === true);
}

export function addsStuckFailure(from: ElectionDesign, to: ElectionDesign): boolean {
  return isStuckWithOneHub(to) && !isStuckWithOneHub(from);
}

/** Follows the advice for a design that is stuck with one hub unless it has CheckQuorum. */
export const NEEDS_CHECK_QUORUM = 'Without CheckQuorum, a partial partition could then stop all commits.';
