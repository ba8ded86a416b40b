import type { ElectionRules } from '../../shared/systems/elections';
import { Failovers, type Failover } from '../simulation/failover';
import type { FailoverEnvironment } from '../simulation/failoverDelays';
import { SortedSamples } from '../statistics/sortedSamples';

export interface FailoverCounts {
  crashes: number;
  /** Number of crashes followed by at least one term without a leader. */
  split: number;
  lostTerms: number;
  /** Number of failovers that hit the time cap. They are excluded from `downtimes`. */
  capped: number;
  readonly downtimes: SortedSamples;
}

/** Simulates leader crashes under a system's election rules until `isDone`. Used for both predictions and advice. */
export function simulateFailovers(
  rules: ElectionRules,
  environment: FailoverEnvironment,
  seed: number,
  isDone: (counts: Readonly<FailoverCounts>, last: Failover) => boolean,
): Readonly<FailoverCounts> {
  const failovers = new Failovers(rules, environment, seed);
  const counts = { crashes: 0, split: 0, lostTerms: 0, capped: 0, downtimes: new SortedSamples() };
  for (;;) {
    const failover = failovers.next();
    counts.crashes += 1;
    counts.lostTerms += failover.lostTerms;
    if (failover.lostTerms > 0) counts.split += 1;
    if (failover.downtimeMs === Infinity) counts.capped += 1;
    else counts.downtimes.add(failover.downtimeMs);
    if (isDone(counts, failover)) return counts;
  }
}
