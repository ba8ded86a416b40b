import type { ElectionRules } from '../../shared/systems/elections';
import { Failovers, type Failover } from '../simulation/failover';
import type { FailoverEnvironment } from '../simulation/failoverDelays';
import { SortedSamples } from '../statistics/sortedSamples';

export interface FailoverCounts {
  crashes: number;
  /** Crashes that lost a term or more. */
  split: number;
  lostTerms: number;
  /** Failovers that were given up. They are not in `downtimes`. */
  capped: number;
  readonly downtimes: SortedSamples;
}

/** Leader crashes of a system by its own rules, until `isDone`. Predictions and advice both come from here. */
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
