import { count } from '../../../shared/basics/format';
import { restated } from '../../../shared/experiment/liveSettings';
import { goalsInForce, goalVerdict, type AdviceRequest } from '../../../shared/predict/advice';
import type { WantedCluster } from '../../../shared/cluster/wantedCluster';
import type { Measurement } from '../measurement/measurement';
import { NO_FAULTS, sameSetup, setupOf } from '../../../shared/pools/setup';
import { checkedFacts } from '../../../shared/blocks/adviceBlocks';
import type { Block } from '../../../shared/blocks/blocks';

/**
 * Returns the first of `runs` that measured leader crashes with these settings and system, and no node or link faults
 * at the start; null if none did.
 */
export function checkedOn<T extends Measurement>(
  { system, ...settings }: WantedCluster,
  runs: readonly (T | null)[],
): T | null {
  const setup = { settings, system, own: NO_FAULTS };
  return (
    runs.find(
      (run) =>
        run?.experiment.kind === 'leader-crash' &&
        sameSetup(setupOf(restated(run.experiment, settings)), setup),
    ) ?? null
  );
}

/** Compares a run with the p99 downtime and split-vote goals. Spurious elections are too rare to check this way. */
export function checkedGoals(request: AdviceRequest, summary: Measurement['summary']): Block | null {
  const { splitVoteRate: splitVotes, downtimeMs, downtimeIntervals } = summary;
  const p99DowntimeMs = { value: downtimeMs.p99, ...downtimeIntervals.p99 };
  const goal = goalsInForce(request);
  // Without a p99 there are too few trials to decide.
  const ofP99 = downtimeMs.p99 === null ? 'unclear' : goalVerdict(p99DowntimeMs, goal.p99DowntimeMs);
  return checkedFacts(
    { p99DowntimeMs, splitVotes },
    {
      ...(goal.p99DowntimeMs < Infinity && { p99DowntimeMs: ofP99 }),
      ...(goal.splitVotes < Infinity && { splitVotes: goalVerdict(splitVotes, goal.splitVotes) }),
    },
  );
}

/** Formats a live check's progress: "100 real crashes" or "38 of 100 real crashes so far". */
export function crashesInWords({
  state,
  done,
  total,
}: Pick<Measurement, 'state' | 'done' | 'total'>): string {
  return state === 'running'
    ? `${count(done)} of ${count(total)} real crashes so far`
    : `${count(done)} real crashes`;
}
