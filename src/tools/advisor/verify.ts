import {
  goalVerdict,
  timingAt,
  type AdviceGoal,
  type AdvicePoint,
  type AdviceRequest,
  type Verification,
} from '../../shared/predict/advice';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { simulateTrials } from '../../lab/simulation/simulateTrials';
import { wilson } from '../../shared/basics/proportion';
import { ascending, quantile, quantileInterval } from '../../shared/basics/quantile';
import { crashExperiment, WidthSample } from './crashes';

export interface VerifyBudget {
  /** The most crashes of a check. */
  readonly elections: number;
  /** No new crash after this long, ms, once there are enough to say something. */
  readonly budgetMs: number;
}

/** With fewer than these the 99th percentile has no upper bound worth showing. */
const FEWEST_ELECTIONS = 1000;

export interface Check {
  readonly verified: Verification;
  readonly crashes: WidthSample;
}

/**
 * Crashes the leader at just this setting, again and again in virtual time.
 *
 * @param seed another than the setting was chosen by
 */
export function verify(
  { goal, environment }: AdviceRequest,
  point: AdvicePoint,
  { elections, budgetMs }: VerifyBudget,
  seed: number,
): Check {
  const experiment = crashExperiment(timingAt(point, environment), environment, { trials: elections, seed });
  const startedMs = performance.now();
  const trials: TrialRecord[] = [];
  for (const { trial } of simulateTrials({ experiment })) {
    trials.push(trial);
    if (trials.length >= FEWEST_ELECTIONS && performance.now() - startedMs > budgetMs) break;
  }
  const crashes = new WidthSample(experiment, trials);
  const downtimesMs = trials.map(({ downtimeMs }) => downtimeMs).filter((ms) => ms !== null);
  const counts = {
    crashes: trials.length,
    split: crashes.withSplit,
    capped: trials.length - downtimesMs.length,
  };
  return { verified: verificationOf(goal, ascending(downtimesMs.sort((a, b) => a - b)), counts), crashes };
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
