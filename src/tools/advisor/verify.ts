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
  /** The most crashes of a check. */
  readonly elections: number;
  /** No new crash after this long, ms, once there are enough to say something. */
  readonly budgetMs: number;
}

/** With fewer than these the 99th percentile has no upper bound worth showing. */
const FEWEST_ELECTIONS = 1000;
/** A check ends at this many capped crashes, because its p99 is then beyond the time cap. */
const MOST_CAPPED = 200;

/** Checks timeouts on the built-in Raft core, a simulator that took no part in choosing them. */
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

/** @param samples the downtimes of the crashes that were not capped */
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
