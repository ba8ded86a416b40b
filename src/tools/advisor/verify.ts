import { boundsInWords, count, duration, inSeries, interval } from '../../shared/basics/format';
import { goalVerdict, type GoalName, type Verification } from '../../shared/predict/advice';
import { FAILOVER_GOALS, type AdviceGoal } from '../../shared/predict/adviceRequest';
import { wilson } from '../../shared/basics/proportion';
import { quantile, quantileInterval } from '../../shared/basics/quantile';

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

/** Gives a verification the p99 downtime of the leader that decides the downtime goal. */
export function withDowntimeOf({ p99DowntimeMs, verdicts }: Verification, shown: Verification): Verification {
  return { ...shown, p99DowntimeMs, verdicts: { ...shown.verdicts, p99DowntimeMs: verdicts.p99DowntimeMs } };
}

/** Describes the check of the advised setting, the only part of the advice that follows the seed. */
export function checkInWords(check: Verification, advised: Verification, seed: number): string {
  const differing = FAILOVER_GOALS.filter((name) => {
    const [a, b] = [check[name], advised[name]];
    return (a.low ?? Infinity) > (b.high ?? Infinity) || (b.low ?? Infinity) > (a.high ?? Infinity);
  });
  const outcome =
    differing.length === 0 ? 'agree' : `give ${inSeries(differing.map((name) => intervalOf(name, check)))}`;
  return `All settings are simulated on the same fixed random numbers. The seed (${seed}) selects only ${count(check.elections)} further crashes, which check the result and ${outcome}.`;
}

export function intervalOf(name: GoalName, { p99DowntimeMs, splitVotes }: Verification): string {
  return name === 'splitVotes'
    ? `split votes ${interval(splitVotes)}`
    : `p99 downtime ${boundsInWords(p99DowntimeMs, duration) ?? 'beyond the time limit'}`;
}
