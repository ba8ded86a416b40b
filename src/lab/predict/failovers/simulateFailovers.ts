import { wilson } from '../../../shared/basics/proportion';
import type { SimulatedCrashes } from '../../../shared/predict/prediction';
import type { FailedTermClass } from '../../../shared/results/trialRecord';
import { WinTally } from '../../../shared/results/wins';
import type { ElectionRules } from '../../../shared/systems/elections';
import { Failovers, type Failover } from './failover';
import type { FailoverEnvironment } from './failoverDelays';
import { SortedSamples } from '../../statistics/sortedSamples';
import { downtimeIntervals, downtimeQuantiles } from '../../trial/downtimeQuantiles';
import { throwIfCancelled } from '../cancellation';
import { LONGEST_IN_TIMEOUTS, stopRule, type SampleSize } from './sampleSize';

/** In larger clusters an event counts as more work, because many events visit every server. */
const CHEAP_EVENT_NODES = 10;

export interface FailoverCounts {
  crashes: number;
  /** Number of crashes followed by a split vote. See `Failover.hasSplit`. */
  split: number;
  firstTermSplit: number;
  /** Number of crashes followed by a term without a leader, whether through a split vote or another cause. */
  withLostTerm: number;
  /** Lost terms of the failovers that ended, in total and at most. */
  lostTerms: number;
  mostLostTerms: number;
  readonly failedTerms: Record<FailedTermClass, number>;
  /** Number of failovers that hit the time cap. They are excluded from `downtimes`. */
  capped: number;
  events: number;
  readonly downtimes: SortedSamples;
  readonly wins: WinTally;
}

/**
 * Simulates leader crashes under a system's election rules until `isDone`. Used for both predictions and advice. The
 * n-th crash of a seed gets the same random numbers under any rules, so that settings differ less by chance.
 */
export function simulateFailovers(
  rules: ElectionRules,
  environment: FailoverEnvironment,
  seed: number,
  isDone: (counts: Readonly<FailoverCounts>, last: Failover) => boolean,
  longestInTimeouts?: number,
): Readonly<FailoverCounts> {
  const failovers = new Failovers(rules, environment, seed, longestInTimeouts);
  const counts: FailoverCounts = {
    crashes: 0,
    split: 0,
    firstTermSplit: 0,
    withLostTerm: 0,
    lostTerms: 0,
    mostLostTerms: 0,
    failedTerms: { split: 0, preempted: 0, refused: 0, noQuorum: 0, lost: 0 },
    capped: 0,
    events: 0,
    downtimes: new SortedSamples(),
    wins: new WinTally(),
  };
  for (;;) {
    throwIfCancelled();
    const failover = failovers.next(counts.crashes);
    add(counts, failover);
    counts.wins.add(environment.nodes, failover.oldLeader, failover.newLeader);
    if (isDone(counts, failover)) return counts;
  }
}

function add(counts: FailoverCounts, { downtimeMs, lostTerms, outcomes, hasSplit, events }: Failover): void {
  counts.crashes += 1;
  counts.events += events;
  if (hasSplit) counts.split += 1;
  if (outcomes[0] === 'split') counts.firstTermSplit += 1;
  if (lostTerms > 0) counts.withLostTerm += 1;
  for (const outcome of outcomes) if (outcome !== 'won') counts.failedTerms[outcome] += 1;
  if (downtimeMs === Infinity) {
    counts.capped += 1;
    return;
  }
  counts.downtimes.add(downtimeMs);
  counts.lostTerms += lostTerms;
  counts.mostLostTerms = Math.max(counts.mostLostTerms, lostTerms);
}

/** Simulates leader crashes with the failover model, and summarises them like a measured run. */
export function modelledCrashes(
  rules: ElectionRules,
  environment: FailoverEnvironment,
  size: SampleSize,
): SimulatedCrashes {
  const isEnough = stopRule(size);
  const eventCost = Math.max(1, environment.nodes / CHEAP_EVENT_NODES);
  const isDone = ({ crashes, capped, events }: FailoverCounts): boolean =>
    isEnough({ crashes, capped, events: eventCost * events });
  const counts = simulateFailovers(rules, environment, size.seed, isDone, LONGEST_IN_TIMEOUTS);
  const { crashes, failedTerms, capped, downtimes } = counts;
  const statistics = {
    trials: crashes,
    splitVoteRate: wilson(counts.split, crashes),
    firstTermSplitRate: wilson(counts.firstTermSplit, crashes),
    downtimeMs: downtimeQuantiles(downtimes, capped),
    downtimeIntervals: downtimeIntervals(downtimes, capped),
    termsUsed:
      downtimes.size === 0
        ? { mean: null, max: null }
        : { mean: 1 + counts.lostTerms / downtimes.size, max: 1 + counts.mostLostTerms },
    failedTerms,
    capped,
  };
  return {
    summary: {
      ...statistics,
      clean: crashes,
      cleanOnly: statistics,
      ...counts.wins.statistics(),
      runFolder: null,
    },
    lostTermRate: wilson(counts.withLostTerm, crashes),
    downtimesMs: [...downtimes.toArray()],
  };
}
