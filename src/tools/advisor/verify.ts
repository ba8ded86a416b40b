import {
  goalsInForce,
  goalVerdict,
  timingAt,
  type AdviceGoal,
  type AdviceRequest,
  type Timeouts,
  type Verification,
} from '../../shared/predict/advice';
import { MAX_SEED } from '../../shared/experiment/experiment';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { simulateTrials } from '../../lab/simulation/simulateTrials';
import { wilson } from '../../shared/basics/proportion';
import { ascending, quantile, quantileInterval } from '../../shared/basics/quantile';
import { crashExperiment } from './crashes';

export interface VerifyBudget {
  readonly elections: number;
  /** Wall-clock limit, ms. Applies only after the minimum number of crashes has been simulated. */
  readonly budgetMs: number;
}

/** Minimum sample size: with fewer elections, the p99 has no useful upper confidence bound. */
const FEWEST_ELECTIONS = 1000;
/** Verification stops after this many crashes reach the time cap, because the p99 is then beyond the cap. */
const MOST_CAPPED = 200;

/** Verifies timeouts by simulating crashes on the built-in Raft core, which took no part in choosing them. */
export function verify(
  request: AdviceRequest,
  timeouts: Timeouts,
  { elections, budgetMs }: VerifyBudget,
): Verification {
  const { environment } = request;
  const run = { trials: elections, seed: (request.seed + 1) % (MAX_SEED + 1) };
  const experiment = crashExperiment(timingAt(timeouts, environment), environment, run);
  const startedMs = performance.now();
  const trials: TrialRecord[] = [];
  let capped = 0;
  for (const { trial } of simulateTrials({ experiment })) {
    trials.push(trial);
    if (trial.downtimeMs === null && ++capped >= MOST_CAPPED) break;
    if (trials.length >= FEWEST_ELECTIONS && performance.now() - startedMs > budgetMs) break;
  }
  const downtimesMs = trials.map(({ downtimeMs }) => downtimeMs).filter((ms) => ms !== null);
  const counts = {
    crashes: trials.length,
    split: trials.filter(({ splitTerms }) => splitTerms > 0).length,
    capped,
  };
  return verificationOf(goalsInForce(request), ascending(downtimesMs.sort((a, b) => a - b)), counts);
}

/**
 * Summarizes simulated crashes and checks the downtime and split-vote goals.
 *
 * @param samples downtimes of the crashes that were not capped, ms, ascending
 */
export function verificationOf(
  goal: AdviceGoal,
  samples: Parameters<typeof quantile>[0],
  { crashes, split, capped }: Readonly<Record<'crashes' | 'split' | 'capped', number>>,
): Verification {
  const p99DowntimeMs = {
    value: quantile(samples, 0.99, capped),
    ...quantileInterval(samples, 0.99, capped),
  };
  const splitVotes = wilson(split, crashes);
  return {
    elections: crashes,
    p50DowntimeMs: quantile(samples, 0.5, capped),
    p99DowntimeMs,
    splitVotes,
    verdicts: {
      p99DowntimeMs: goalVerdict(p99DowntimeMs, goal.p99DowntimeMs),
      splitVotes: goalVerdict(splitVotes, goal.splitVotes),
    },
  };
}
